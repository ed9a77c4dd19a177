// Virtual time and large numbers as the page writes them.

export { countText, secondsText } from './richText.ts';

// Tells code that arrives at any time when the page has opened its first address.

let resolveOpened = (): void => {};

export const pageOpened: Promise<void> = new Promise((resolve) => {
  resolveOpened = resolve;
});

export const markPageOpened = (): void => resolveOpened();

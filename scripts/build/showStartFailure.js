// An inline script that shows a message of src/site/startFailure.ts, unless the page has started and removed them.
// It runs as it is in browsers that are too old for the page, so it uses only ES2015. It relies on no style sheet.

/** @type {() => void} */
function showStartFailure() {
  const STYLE = `position: fixed; left: 0; right: 0; top: 0; z-index: 1001; padding: 20px; border-bottom: 2px solid #b7791f;
    background: #fff4d6; color: #222; font: 15px/1.5 system-ui, sans-serif; text-align: center`;
  const BUTTON_STYLE =
    'margin-top: 12px; padding: 8px 24px; border: 0; border-radius: 8px; background: #222; color: #fff';
  const all = Array.from(document.querySelectorAll('[data-start-failure]'));
  const { language } = window.firstVisit || navigator;
  const message = all.find(({ lang }) => lang.slice(0, 2) === language.slice(0, 2)) || all[0];
  if (!message) return;
  message.hidden = false;
  message.style.cssText = STYLE;
  message.lastChild.style.cssText = BUTTON_STYLE;
  message.lastChild.onclick = () => location.reload();
}
// By this event, the page's code has run or failed.
document.addEventListener('DOMContentLoaded', showStartFailure);

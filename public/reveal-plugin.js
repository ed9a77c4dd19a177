// A plugin for reveal.js: the deck's keys go through the stops of an embedded lesson, and then on to the next slide.
// See docs/teach/embed.md.
globalThis.RaftPlayground = {
  id: 'raft-playground',
  init(deck) {
    const NEXT_KEYS = ['PageDown', 'ArrowRight', 'ArrowDown', ' ', 'n'];
    const BACK_KEYS = ['PageUp', 'ArrowLeft', 'ArrowUp', 'p'];
    // Only a frame that has answered gets the keys, so one that doesn't load can't hold up the deck.
    const joined = new WeakSet();
    const framesIn = (element) => [...(element?.querySelectorAll('iframe') ?? [])].map((frame) => frame.contentWindow);
    const shownLesson = () => framesIn(deck.getCurrentSlide()).find((frame) => joined.has(frame));
    const invite = (frame) => frame?.postMessage({ raft: 'deck' }, '*');

    /** Returns false if the key is for the deck. */
    function sendKey({ key, shiftKey, altKey, ctrlKey, metaKey }) {
      const lesson = shownLesson();
      if (!lesson || shiftKey || altKey || ctrlKey || metaKey || deck.isOverview() || deck.isPaused()) return false;
      if (!NEXT_KEYS.includes(key) && !BACK_KEYS.includes(key)) return false;
      lesson.postMessage({ raft: NEXT_KEYS.includes(key) ? 'next' : 'back' }, '*');
      return true;
    }

    function handleKey(press) {
      if (press.target.closest?.('input, textarea, [contenteditable]') || !sendKey(press)) return;
      press.preventDefault();
      press.stopPropagation();
    }

    function handleMessage({ source, data }) {
      if (!framesIn(deck.getSlidesElement()).includes(source)) return;
      if (data?.raft === 'ready') invite(source);
      if (data?.raft === 'deck') joined.add(source);
      if (data?.raft === 'key' && !sendKey(data)) deck.triggerKey(data.keyCode);
      if (data?.raft !== 'leave' || source !== shownLesson()) return;
      if (data.direction === 'next') deck.next();
      else deck.prev();
    }

    addEventListener('keydown', handleKey, true);
    addEventListener('message', handleMessage);
    for (const type of ['paused', 'resumed'])
      deck.on(type, () => {
        for (const frame of framesIn(deck.getSlidesElement()))
          if (joined.has(frame)) frame.postMessage({ raft: 'blank', isBlank: deck.isPaused() }, '*');
      });
    // A hidden frame would keep the keys.
    deck.on('slidechanged', () => {
      if (!joined.has(document.activeElement?.contentWindow)) return;
      document.activeElement.blur();
      window.focus();
    });
    for (const frame of framesIn(deck.getSlidesElement())) invite(frame);
  },
};

// Where a build has its licences.

/** The name of the file beside the page. In `offline.html`, it's the id of the element with the same text. */
export const NOTICES_FILE = 'THIRD-PARTY-NOTICES.txt';

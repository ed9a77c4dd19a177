// What people call a server's fields, in lower case. A breakpoint accepts these names, and a script gets a correction.

export const FIELD_ALIASES: ReadonlyMap<string, string> = new Map([
  ['term', 'currentTerm'],
  ['state', 'role'],
  ['vote', 'votedFor'],
  ['commit', 'commitIndex'],
  ['applied', 'lastApplied'],
  ['lastlogindex', 'lastIndex'],
  ['log.length', 'lastIndex'],
  ['lastincludedindex', 'snapshotIndex'],
]);

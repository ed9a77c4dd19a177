// Turns a sentence into a clause of another one.

/** First words that become lower case in a clause. Any other first word is a name and keeps its case. */
const LOWERCASE_FIRST_WORDS = /^(A|Both|Clients|Code|Entry|Group|Its?|No|One|Only|Shard|The|There|They|This)\b/;

export const clause = (sentence: string): string =>
  sentence.slice(0, -1).replace(LOWERCASE_FIRST_WORDS, (word) => word.toLowerCase());

// The keys and values of `workload words`. Links replay them, so the lists must never change.

/** The first four keys are in different shards of a store with four. */
const TOPICS = [
  { key: 'pet', values: ['cat', 'dog', 'fish', 'bird', 'frog', 'pony', 'duck', 'goat', 'hen', 'rat', 'crab', 'newt'] },
  {
    key: 'city',
    values: ['Oslo', 'Rome', 'Lima', 'Bern', 'Kyiv', 'Doha', 'Riga', 'Baku', 'Pune', 'Graz', 'Cork', 'Kobe'],
  },
  {
    key: 'color',
    values: ['red', 'blue', 'green', 'pink', 'gold', 'grey', 'teal', 'lime', 'plum', 'navy', 'tan', 'black'],
  },
  {
    key: 'drink',
    values: ['tea', 'milk', 'cola', 'soda', 'juice', 'water', 'cocoa', 'cider', 'mocha', 'latte', 'chai', 'mate'],
  },
];

/** Returns key number `n`, and the value that a random number picks for it. After `drink` comes `pet2`. */
export function wordPair(n: number, random: number): { readonly key: string; readonly value: string } {
  const { key, values } = TOPICS[n % TOPICS.length] as (typeof TOPICS)[number];
  const round = Math.floor(n / TOPICS.length);
  return { key: round === 0 ? key : `${key}${round + 1}`, value: values[random % values.length] as string };
}

// The keys and values of `workload words`. Links replay them, so the lists must never change.

/** The first four keys are in different shards of a store with four. */
const TOPICS = [
  ['pet', 'cat dog fish bird frog pony duck goat hen rat crab newt'],
  ['city', 'Oslo Rome Lima Bern Kyiv Doha Riga Baku Pune Graz Cork Kobe'],
  ['color', 'red blue green pink gold grey teal lime plum navy tan black'],
  ['drink', 'tea milk cola soda juice water cocoa cider mocha latte chai mate'],
].map(([key = '', values = '']) => ({ key, values: values.split(' ') }));

/** Returns key number `n`, and the value that a random number picks for it. After `drink` comes `pet2`. */
export function wordPair(n: number, random: number): { readonly key: string; readonly value: string } {
  const { key, values } = TOPICS[n % TOPICS.length] as (typeof TOPICS)[number];
  const round = Math.floor(n / TOPICS.length);
  return { key: round === 0 ? key : `${key}${round + 1}`, value: values[random % values.length] as string };
}

// Bans nondeterministic features, such as clocks and Math.random, in the code that computes worlds.
import { isTest, lineAt, type SourceFile, type SyntaxNode, walk } from './source.ts';

const CLOCK = 'Time is world.now, in virtual ms.';
const DRAW = 'Draw from rand(seed, purpose, coordinates).';
const ORDER = 'Compare by code unit, with < and >.';
const EXACT = 'Engines may round it differently; compute with integers.';
const AT_ONCE = 'Only the thread waits; return data, or write a generator.';

/** Names that may not be used, and what to do instead. */
const NAMES: Readonly<Record<string, string>> = {
  Date: CLOCK,
  performance: CLOCK,
  setTimeout: CLOCK,
  setInterval: CLOCK,
  queueMicrotask: AT_ONCE,
  requestAnimationFrame: CLOCK,
  crypto: DRAW,
  Intl: ORDER,
  Promise: AT_ONCE,
  globalThis: 'Hand in what is needed.',
};

/** The functions and constants of Math that are exact in every browser. */
const EXACT_MATH = /^(abs|ceil|clz32|floor|imul|max|min|round|sign|trunc)$/;

/** The banned names that the worker's entry point may still use. */
const THREAD = /^(Promise|performance|setTimeout|await|async)$/;

/** The folders that the ban holds for: everything from which a world, its text or its fingerprint is made. */
const FOLDERS =
  /^src\/(engine|planner|worker|model|scenario|content(?!\/books)|links|wording|wire|export|debug(?!\/(cli|maelstrom|wasm|page|site|(\w+\/)?views)\/))\//;

/** Whether this identifier is the name of a field or key, and so no use of the global. */
function isFieldName(parent: SyntaxNode | null, field: string): boolean {
  if (!parent || parent.computed === true) return false;
  return (
    field === 'key' || (field === 'property' && parent.type === 'MemberExpression') || parent.type === 'TSQualifiedName'
  );
}

/** Whether this is a power of two of whole constants, which is exact everywhere. */
function isPowerOfTwo({ left, right }: SyntaxNode): boolean {
  return (left as SyntaxNode).value === 2 && Number.isInteger((right as SyntaxNode).value);
}

/** What is banned about one node: its name and the remedy. */
function banOf(node: SyntaxNode, parent: SyntaxNode | null, field: string): [string, string] | null {
  if (node.type === 'Identifier') {
    const name = String(node.name);
    if (isFieldName(parent, field)) return /[lL]ocale/.test(name) ? [name, ORDER] : null;
    const member = parent?.type === 'MemberExpression' && field === 'object' ? (parent.property as SyntaxNode) : null;
    const what = member && !parent?.computed ? String(member.name) : '';
    // This reads neither the clock nor the time zone.
    if (name === 'Date' && what === 'UTC') return null;
    if (name === 'Math') {
      if (EXACT_MATH.test(what)) return null;
      return what === 'random' ? ['Math.random', DRAW] : [`Math.${what}`, EXACT];
    }
    return Object.hasOwn(NAMES, name) ? [name, NAMES[name] as string] : null;
  }
  if (node.operator === '**') return isPowerOfTwo(node) ? null : ['**', EXACT];
  if (node.operator === '**=') return ['**', EXACT];
  if (node.type === 'AwaitExpression') return ['await', AT_ONCE];
  return node.async === true ? ['async', AT_ONCE] : null;
}

/** Reports uses of clocks, randomness, locales, inexact arithmetic and promises in deterministic code. */
export function banRule(sources: readonly SourceFile[]): string[] {
  const complaints: string[] = [];
  for (const { path, text, tree } of sources) {
    if (!tree || !FOLDERS.test(path) || isTest(path)) continue;
    walk(tree, (node, parent, field) => {
      const ban = banOf(node, parent, field);
      if (!ban || (path === 'src/worker/thread.ts' && THREAD.test(ban[0]))) return;
      complaints.push(`${path}:${lineAt(text, node.start)}: uses ${ban[0]}. ${ban[1]}`);
    });
  }
  return complaints;
}

// For tests: the manual's pages about the scenario language, and the scenarios in all docs.
import { readdirSync, readFileSync } from 'node:fs';

const PAGES = ['scenario', 'lessons', 'members', 'shards', 'mapreduce', 'own-rules', 'etcd', 'bugs'];

const textOf = (files: readonly string[]): string =>
  files.map((file) => readFileSync(`docs/${file}`, 'utf8')).join('\n');

export const MANUAL_TEXT = textOf(PAGES.map((name) => `reference/${name}.md`));

const ALL_DOCS = readdirSync('docs', { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.md'));

/** Every code block of the docs that is a whole scenario. `nth` counts those of its page, from 1. */
export const MANUAL_SCRIPTS = ALL_DOCS.flatMap((file) =>
  [...textOf([file]).matchAll(/^```\w*\n(raft 1\n.*?)^```/gms)].map(([, text = ''], i) => ({
    page: file.replaceAll('\\', '/'),
    nth: i + 1,
    text,
  })),
);

export const MANUAL_EXAMPLES = MANUAL_SCRIPTS.map(({ text }) => text);

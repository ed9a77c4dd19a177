// The shape of the repository as a test. Each rule is tried on the repository, and on a small one that breaks it: a
// rule that cannot fail would be a paragraph.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { describe, expect, it } from 'vitest';
import { banRule } from '../scripts/tidy/bans.ts';
import { circleRule } from '../scripts/tidy/circles.ts';
import { docLinkRule } from '../scripts/tidy/docLinks.ts';
import { engineOrderRule, layerRule, pageThreadRule, reactRootRule, threadRule } from '../scripts/tidy/layers.ts';
import { proseRule } from '../scripts/tidy/prose.ts';
import { deadFileRule, hostRule, lengthRule, nameRule, purposeRule } from '../scripts/tidy/shape.ts';
import { readSource, type SourceFile } from '../scripts/tidy/source.ts';
import { styleSizeRule } from '../scripts/tidy/styleSizes.ts';
import { uiOrderRule } from '../scripts/tidy/uiOrder.ts';
import { unmarkedRule } from '../scripts/tidy/unmarked.ts';

const ROOT = join(import.meta.dirname, '..');
const NOT_OURS = /^(node_modules|dist|test-results|playwright-report|\.git|\.cache)$/;
const TEXT = /\.(tsx?|mjs|css|html|md|json|txt|raft|svg|webmanifest)$|\/\.ci\/run$|\.npmrc$/;

function filesOf(folder: string, wanted: RegExp): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (NOT_OURS.test(entry.name)) return [];
    const path = join(folder, entry.name);
    return entry.isDirectory() ? filesOf(path, wanted) : wanted.test(path) ? [path] : [];
  });
}

function readFiles(wanted: RegExp): SourceFile[] {
  return filesOf(ROOT, wanted).map((path) =>
    readSource(relative(ROOT, path).split(sep).join('/'), readFileSync(path, 'utf8')),
  );
}

const repository = readFiles(TEXT);

/** A repository of a few files. */
function small(files: Record<string, string>): SourceFile[] {
  return Object.entries(files).map(([path, text]) => readSource(path, text));
}

describe('layers', () => {
  it('import only what lies below them', () => expect(layerRule(repository)).toEqual([]));

  const thread = "new Worker(new URL('../../worker/thread.ts', import.meta.url));";

  it.each([
    ['src/ui/workers/remote.ts', thread, 0],
    ['src/ui/session/other.ts', thread, 1],
    ['src/ui/workers/remote.ts', "import '../../worker/thread.ts';", 1],
    ['src/engine/a.ts', "import '../wording/a.ts';", 1],
    ['src/model/a.ts', "import '../translations/a.ts';", 1],
    ['src/ui/debugParts.ts', "import('../debug/views/A.tsx');", 0],
    ['src/ui/frame/App.tsx', "import type { A } from '../../debug/recording/a.ts';", 1],
    ['src/ui/a.test.ts', "import '../debug/recording/a.ts';", 1],
    ['src/debug/clusterLogs/views/A.tsx', "import '../../../ui/a.ts';\nimport '../a.ts';", 0],
    ['src/debug/clusterLogs/a.ts', "import '../../ui/a.ts';\nimport './views/A.tsx';\nimport 'node:fs';", 3],
    ['src/debug/views/A.tsx', "import '../maelstrom/a.ts';\nimport '../../engine/a.ts';", 2],
  ])('judge %s with %j', (path, text, complaints) =>
    expect(layerRule(small({ [path]: text }))).toHaveLength(complaints),
  );

  it('are told apart by every form of import', () => {
    const complaints = layerRule(
      small({
        'src/model/a.ts': "import type { A } from '../ui/a.ts';",
        'src/wire/b.ts': "export { a } from '../scenario/a.ts';\nexport * from '../wording/a.ts';",
        'src/wording/c.ts': "const c = await import('../engine/world/step.ts'); let d: import('../ui/a.ts').A;",
        'src/links/d.ts': "import { deflateSync } from 'fflate';\nimport react from 'react';",
        'src/worker/run.ts': "import { a } from '../engine/a.ts';\nimport { b } from 'node:fs';",
        'src/cli/scenario.ts': "import { b } from 'node:fs';",
        'src/ui/e.ts': "import { a } from '../model/a.fixture.ts';\nimport { b } from './b.ts';",
        'src/worker/run.test.ts': "import { a } from '../ui/a.ts';",
        'src/stray/f.ts': '',
      }),
    );
    expect(complaints.map((text) => text.split(': ')[0])).toEqual([
      'src/model/a.ts:1',
      'src/wire/b.ts:1',
      'src/wire/b.ts:2',
      'src/wording/c.ts:1',
      'src/wording/c.ts:1',
      'src/links/d.ts:2',
      'src/worker/run.ts:2',
      'src/ui/e.ts:1',
      'src/stray/f.ts',
    ]);
  });
});

describe('what a reader sees', () => {
  it('is marked for translation', () => expect(unmarkedRule(repository)).toEqual([]));

  it('is found in strings, templates and JSX, and may not be translated before the language is known', () => {
    const lines = [
      "const a = () => 'Crash';",
      'const b = () => `it is already down`;',
      'const c = () => <p className="a long list">Nothing</p>;',
      'const d = t`Crash`;',
      "const e = () => [t`Crash`, later`Restart`, verbatim`await no leader`, 'vote-twice', new Error('Not for readers')];",
    ];
    const complaints = unmarkedRule(small({ 'src/ui/A.tsx': lines.join('\n') }));
    expect(complaints.map((text) => text.split(': ')[0])).toEqual([1, 2, 3, 4].map((line) => `src/ui/A.tsx:${line}`));
  });
});

describe('style sheets', () => {
  it('use only the named widths and font sizes', () => expect(styleSizeRule(repository)).toEqual([]));

  it('name only the line in text-decoration, because WebKit drops a shorthand that has more', () => {
    const shorthand = /text-?decoration: \S+[^,;\n] .*/gi;
    expect(repository.flatMap(({ path, text }) => (text.match(shorthand) ?? []).map((one) => [path, one]))).toEqual([]);
  });

  it.each([
    ['@media (max-width: 41rem), (height > 40rem) {', 2],
    ['@container tab (max-width: 40px) {', 1],
    ['  font: 500 13px / 1 serif;', 1],
    ['  font: 500 var(--text-sm) / 1.5rem serif;', 0],
  ])('judge %j', (text, complaints) => expect(styleSizeRule(small({ 'src/ui/a.css': text }))).toHaveLength(complaints));
});

describe('imports', () => {
  it('make no circle', () => expect(circleRule(repository)).toEqual([]));

  it('of types can close a circle, too', () => {
    const files = { 'src/a.ts': "import './b.ts';\nimport './c.ts';", 'src/b.ts': "import './c.ts';", 'src/c.ts': '' };
    expect(circleRule(small(files))).toEqual([]);
    expect(circleRule(small({ ...files, 'src/c.ts': "import type { B } from './b.ts';" }))).toEqual([
      expect.stringContaining('src/b.ts -> src/c.ts -> src/b.ts'),
    ]);
  });
});

describe('the parts of the engine', () => {
  it('import only what lies further in', () => expect(engineOrderRule(repository)).toEqual([]));

  it('may know neither what lies further out nor their neighbours', () => {
    const complaints = engineOrderRule(
      small({
        'src/engine/base/a.ts': "import '../raft/a.ts';",
        'src/engine/raft/a.ts': "import '../base/a.ts';\nimport '../sim/a.ts';\nimport './b.ts';",
        'src/engine/world/a.ts': "import '../process/a.ts';\nimport '../check/a.ts';",
        'src/engine/timeline/a.ts': "import '../check/a.ts';\nimport '../trials/a.ts';",
        'src/engine/odd/a.ts': '',
      }),
    );
    expect(complaints.map((text) => text.split(': ')[0])).toEqual([
      'src/engine/base/a.ts:1',
      'src/engine/raft/a.ts:2',
      'src/engine/world/a.ts:2',
      'src/engine/timeline/a.ts:2',
      'src/engine/odd/a.ts',
    ]);
  });
});

describe('sentences', () => {
  it('are not in the engine, its data or its replies', () => expect(proseRule(repository)).toEqual([]));

  it('are told from codes, keywords and errors for programmers', () => {
    const complaints = proseRule(
      small({
        'src/engine/a.ts': "const a = 'there is no leader';\nconst b = 'no leader';\nconst c = 'Not now.';",
        'src/model/b.ts': `const a = \`\${id} is not paused\`;\nconst b = \`\${a} \${b} \${c} \${d}\`;`,
        'src/engine/c.ts': "throw new Error('this can never happen');",
        'src/engine/d.test.ts': "it('says what it tests');",
        'src/wording/e.ts': "const a = 'There is no leader.';",
      }),
    );
    expect(complaints.map((text) => text.split(': ')[0])).toEqual([
      'src/engine/a.ts:1',
      'src/engine/a.ts:3',
      'src/model/b.ts:1',
    ]);
  });
});

describe('the page', () => {
  it('loads no file of the engine', () => expect(pageThreadRule(repository)).toEqual([]));

  it('may not do so through another layer either', () => {
    const files = {
      'src/main.tsx': "import './wording/a.ts';\nnew URL('./engine/a.ts', import.meta.url);",
      'src/wording/b.ts': "import '../engine/a.ts';",
    };
    expect(pageThreadRule(small(files))).toEqual([]);
    expect(pageThreadRule(small({ ...files, 'src/wording/a.ts': "import './b.ts';" }))).toHaveLength(1);
  });
});

describe('the folders of the web app', () => {
  it('import no higher layer, and no other view', () => expect(uiOrderRule(repository)).toEqual([]));

  it.each([
    ['store/a.ts', "import '../widgets/a.ts';\nexport * from '../session/a.ts';", 2],
    ['session/a.ts', "import type { A } from '../lessons/a.ts';\nimport('../app/history/a.ts');", 2],
    ['theme/a.css', '@import "../views/a/a.css";', 1],
    ['views/a/A.tsx', "import '../../frame/App.tsx';", 1],
    ['app/a.ts', "import '../lessons/a.ts';\nimport '../store/a.ts';\nimport '../debugParts.ts';", 0],
    ['store/a.test.ts', "import '../frame/App.tsx';", 0],
    ['lazy/a.ts', "import type { A } from '../frame/A.tsx';\nexport const a = () => import('../views/a/A.tsx');", 0],
    ['lazy/a.ts', "import { A } from '../views/a/A.tsx';", 1],
    ['loose.ts', '', 1],
    ['tests/a.ts', '', 1],
  ])('judge %s with %j', (path, text, complaints) =>
    expect(uiOrderRule(small({ [`src/ui/${path}`]: text }))).toHaveLength(complaints),
  );

  it('leave the views to the frame', () => {
    const complaints = uiOrderRule(
      small({
        'src/ui/frame/App.tsx': "import { A } from '../views/a/A.tsx';",
        'src/ui/views/a/A.tsx': "import './b.ts';\nimport '../b/b.ts';\nimport '../../widgets/c.ts';",
        'src/ui/views/b/B.tsx': "const A = lazy(() => import('../a/A.tsx'));",
        'src/ui/views/b/b.test.ts': "import '../a/A.tsx';",
        'src/ui/widgets/c.ts': "import type { B } from '../views/b/b.ts';",
      }),
    );
    expect(complaints.map((text) => text.split(': ')[0])).toEqual([
      'src/ui/views/a/A.tsx:2',
      'src/ui/views/b/B.tsx:1',
      'src/ui/widgets/c.ts:1',
    ]);
  });
});

describe('the React root', () => {
  it('is the only one', () => {
    expect(reactRootRule(repository)).toEqual([]);
    const second = "import { createRoot } from 'react-dom/client';";
    expect(reactRootRule(small({ 'src/main.tsx': second, 'src/ui/menu/openMenu.ts': second }))).toHaveLength(1);
  });
});

describe('a thread', () => {
  it('is imported by nobody', () => expect(threadRule(repository)).toEqual([]));

  it('that somebody imports is told', () => {
    const files = {
      'src/ui/a.ts': "import { SIZE } from './painter.ts'; new Worker(new URL('./painter.ts', import.meta.url));",
      'src/ui/painter.ts': 'export const SIZE = 1;',
    };
    expect(threadRule(small(files))).toHaveLength(1);
    expect(threadRule(small({ ...files, 'src/ui/a.ts': "new URL('./painter.ts', import.meta.url);" }))).toEqual([]);
  });
});

describe('what computes a world', () => {
  it('uses no clock, chance, locale, inexact arithmetic or promise', () => expect(banRule(repository)).toEqual([]));

  it.each([
    ['Date.now()', 'Date'],
    ['new Date()', 'Date'],
    ['Math.random()', 'Math.random'],
    ['Math.log2(8)', 'Math.log2'],
    ['const { random } = Math', 'Math.'],
    ["Math['pow'](2, 3)", 'Math.'],
    ['performance.now()', 'performance'],
    ['setTimeout(f, 1)', 'setTimeout'],
    ['crypto.getRandomValues(a)', 'crypto'],
    ["'a'.localeCompare('b')", 'localeCompare'],
    ['(1).toLocaleString()', 'toLocaleString'],
    ['new Intl.Collator()', 'Intl'],
    ['2 ** i', '**'],
    ['let n = 1; n **= i', '**'],
    ['async () => {}', 'async'],
    ['let p: Promise<void>', 'Promise'],
    ['await x', 'await'],
  ])('may not say %s', (code, name) => {
    expect(banRule(small({ 'src/engine/world/a.ts': code }))[0]).toContain(`uses ${name}.`);
    expect(banRule(small({ 'src/ui/a.ts': code, 'src/engine/a.test.ts': code }))).toEqual([]);
  });

  it('may say what only looks like it', () => {
    const code = "// Date\nconst a = { Date: 'Math.random()', b: c.performance }; Math.floor(1 / 2); a.async; 2 ** 50;";
    expect(banRule(small({ 'src/engine/world/a.ts': code }))).toEqual([]);
  });

  it('may wait for the real world in the thread alone', () => {
    const code = 'async () => { await performance.now(); }';
    expect(banRule(small({ 'src/worker/thread.ts': code }))).toEqual([]);
    expect(banRule(small({ 'src/worker/thread.ts': 'Math.random()' }))).toHaveLength(1);
  });
});

describe('files', () => {
  it('are short enough to be read', () => expect(lengthRule(repository)).toEqual([]));

  it('over 500 lines need a reason, and a reason needs a long file', () => {
    const files = small({ 'src/ui/a.ts': '//\n'.repeat(501), 'src/ui/b.ts': '//\n'.repeat(500) });
    expect(lengthRule(files, {})).toHaveLength(1);
    expect(lengthRule(files, { 'src/ui/a.ts': 'a table' })).toEqual([]);
    expect(lengthRule(files, { 'src/ui/a.ts': 'a table', 'src/ui/b.ts': 'no table' })).toHaveLength(1);
    expect(
      lengthRule(small({ 'src/a.test.ts': '//\n'.repeat(701), 'src/ui/a.css': '\n'.repeat(700) }), {}),
    ).toHaveLength(1);
  });

  it('are named after what they are about', () => expect(nameRule(repository)).toEqual([]));

  it.each(['src/ui/utils/a.ts', 'src/ui/linkHelper.ts', 'src/ui/index.ts', 'src/ui/app.tsx', 'src/ui/Store.ts'])(
    'are not named like %s',
    (path) => expect(nameRule(small({ [path]: '' }))).toHaveLength(1),
  );

  it('are all led to', () => expect(deadFileRule(repository)).toEqual([]));

  it('that nothing leads to are dead', () => {
    const files = small({
      'index.html': '<script type="module" src="/src/main.tsx"></script>',
      'src/main.tsx': "import './ui/frame/App.tsx'; import.meta.glob('./content/presets/*.txt', { query: '?raw' });",
      'src/ui/frame/App.tsx': "import '../a.css'; new Worker(new URL('../../worker/thread.ts', import.meta.url));",
      'src/ui/a.css': "@import './b.css';",
      'src/ui/b.css': '',
      'src/ui/dead.ts': "import './deader.ts';",
      'src/ui/deader.ts': '',
      'src/worker/thread.ts': '',
      'src/content/presets/a.txt': '',
      'src/content/presets/old/b.txt': '',
    });
    expect(deadFileRule(files).map((text) => text.split(': ')[0])).toEqual([
      'src/ui/dead.ts',
      'src/ui/deader.ts',
      'src/content/presets/old/b.txt',
    ]);
  });

  it('open with what they are for', () => expect(purposeRule(repository)).toEqual([]));

  it('that open without a word are refused', () => {
    const code = 'export const a = 1;\nexport const b = 1;';
    expect(purposeRule(small({ 'src/model/a.ts': code }))[0]).toMatch(/^src\/model\/a\.ts:1:/);
    for (const [path, text] of [
      ['src/model/a.ts', `// Sizes.\n${code}`],
      ['src/model/a.ts', 'export const a = 1;'],
      ['src/model/a.test.ts', code],
    ] as const)
      expect(purposeRule(small({ [path]: text }))).toEqual([]);
  });

  it('name no package registry', () => expect(hostRule(repository)).toEqual([]));

  it('that name one are told where', () => {
    const host = ['registry', 'example', 'org'].join('.');
    expect(hostRule(small({ 'README.md': `a\nhttps://${host}/a` }))[0]).toMatch(/^README\.md:2:/);
  });
});

describe('links to the manual', () => {
  it('lead to a page and a heading', () => {
    const files = [...repository, ...readFiles(/\.(go|py|js)$/)];
    expect(docLinkRule(files, (path) => existsSync(join(ROOT, path)))).toEqual([]);
  });

  it('are reported with their line if they lead nowhere', () => {
    const docs = 'docs';
    const files = {
      [`${docs}/a.md`]:
        '# Is `it` fixed?\n```\n# code\n[x](no.md)\n```\n[x](#is-it-fixed) [x](https://a.example)\n[x](#code)',
      'README.md': `[x](${docs}/a.md#is-it-fixed)\n[x](${docs}/a.md#no)\n<img src="no.png" />`,
      'src/a.ts': `// ${docs}/a.md, https://a.example/${docs}/b.md\n// ${docs}/b.md`,
    };
    const complaints = docLinkRule(small(files), (path) => path in files);
    expect(complaints.map((text) => text.split(': ')[0])).toEqual([
      `${docs}/a.md:7`,
      'README.md:2',
      'README.md:3',
      'src/a.ts:2',
    ]);
  });
});

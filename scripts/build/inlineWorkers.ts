// Puts each worker's code into the page's, for the single HTML file. Vite then starts the worker from a blob of that
// code. WebKit takes seconds to start a large one from a `data:` URL.
import type { Plugin } from 'vite';

/** Matches the start of a worker up to its options, without the option `type`. The group is the entry's path. */
const WORKER_START = /new Worker\(new URL\('([^']+)', import\.meta\.url\), \{\s*type: 'module',/g;

/** The workers must be built as classic scripts, because Chromium starts no module from a blob without an origin. */
export function inlineWorkers(): Plugin {
  return {
    name: 'inline-workers',
    enforce: 'pre',
    transform: {
      filter: { code: 'new Worker(' },
      handler(code) {
        const imports: string[] = [];
        const rewritten = code.replace(WORKER_START, (_, path) => {
          const name = `InlineWorker${imports.length}`;
          imports.push(`import ${name} from '${path}?worker&inline';`);
          return `new ${name}({`;
        });
        return imports.join('') + rewritten;
      },
    },
  };
}

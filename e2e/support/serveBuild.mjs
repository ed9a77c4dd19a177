// `node e2e/support/serveBuild.mjs PORT` is `vite preview` without compression. Every test starts with an empty cache, so compressing
// the same files again would take about a fifth of the processor time of each page load.
import { preview } from 'vite';

/** @type {import('vite').Plugin} */
const uncompressed = {
  name: 'uncompressed',
  configurePreviewServer({ middlewares }) {
    middlewares.use((request, _, next) => {
      request.headers['accept-encoding'] = 'identity';
      next();
    });
  },
};

const port = Number(process.argv[2]);
await preview({ plugins: [uncompressed], preview: { host: '127.0.0.1', port, strictPort: true } });

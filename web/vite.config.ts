import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';
import { noNodeModules } from './noNodeModules.ts';
import { UNUSED_MODULES, unusedGraphParts } from './unusedGraphParts.ts';

const here = (path: string) => fileURLToPath(new URL(path, import.meta.url));

const FIRST_REQUESTS = 'firstRequests';

/** Inserts the script before all others. If it were written in index.html, it would be bundled into the main script and wait for it. */
const firstRequests: Plugin = {
  name: 'ftl-first-requests',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler(_html, { bundle = {} }) {
      const chunk = Object.values(bundle).find((one) => one.type === 'chunk' && one.name === FIRST_REQUESTS);
      return chunk === undefined
        ? []
        : [
            {
              tag: 'script',
              attrs: { type: 'module', async: true, src: `/${chunk.fileName}` },
              injectTo: 'head-prepend',
            },
          ];
    },
  },
};

/**
 * The dashboard's build: `dist/web`, everything local, nothing inline, so that the server can send a strict content security
 * policy. In development (`npx vite --config web/vite.config.ts`) /api goes to a running server: FTL_API names another one.
 */
export default defineConfig({
  root: here('.'),
  plugins: [noNodeModules, react(), firstRequests, unusedGraphParts],
  experimental: {
    // Files refer to each other relatively, so that a base path changes only index.html, which the server rewrites.
    renderBuiltUrl: (file, { hostType }) => (hostType === 'html' ? `/${file}` : { relative: true }),
  },
  build: {
    outDir: here('../dist/web'),
    emptyOutDir: true,
    target: 'es2022',
    // No asset becomes a data: URL and no script is injected into the page.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    rolldownOptions: {
      input: { index: here('index.html'), [FIRST_REQUESTS]: here(`src/${FIRST_REQUESTS}.ts`) },
      treeshake: { moduleSideEffects: [{ test: UNUSED_MODULES, sideEffects: false }] },
      output: {
        // The first page is bundled into 3 files. By default it would be 30 small ones, because other pages share parts of them.
        codeSplitting: {
          groups: [
            { name: 'early', test: /[\\/]firstRequests\.ts$/, priority: 3 },
            { name: 'frame', tags: ['$initial'], priority: 2 },
            { name: 'overview', test: /[\\/]overviewPage\.tsx$/, priority: 1 },
          ],
        },
      },
    },
    chunkSizeWarningLimit: 1600,
    // The licences of the bundled packages are shipped with the bundle.
    license: { fileName: 'licenses.md' },
  },
  server: {
    host: '127.0.0.1',
    proxy: { '/api': { target: process.env['FTL_API'] ?? 'http://127.0.0.1:3850', changeOrigin: false } },
  },
});

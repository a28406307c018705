import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import express, { type Request, type RequestHandler, type Response, Router } from 'express';
import { readOnly, sendRevalidated } from '../http/mount.ts';
import { ApiProblem } from '../http/problems.ts';
import { compressedAssets } from './compressedAssets.ts';
import { escapeHtml, plainPage } from '../http/html.ts';

const YEAR_SECONDS = 365 * 24 * 3600;
/** File names of Vite's output contain a content hash: `assets/index-BdQ3k9xZ.js`. */
const HASHED = /[/\\]assets[/\\][^/\\]+-[\w-]{8,}\.\w+$/;
const FOR_A_YEAR = `public, max-age=${YEAR_SECONDS}, immutable`;

/**
 * The header `Refresh` cannot do this. If the address has a fragment, as the link for the first account does, a browser only scrolls to it.
 * The script is a file, because the content security policy forbids inline scripts.
 */
const RELOAD_SCRIPT = 'setTimeout(() => location.reload(), 2000);\n';
const RELOAD_PATH = '/reload.js';

/** Builds the web page if it is missing. */
export interface PageBuild {
  /** Where the page will be. */
  readonly folder: string;
  /** Starts the build, unless it has started before. Returns whether it is running. */
  start(): boolean;
}

/**
 * Serves the web page on all paths outside the API. Page paths (`/traces/…`) return `index.html`, whose script does the routing. Missing
 * files return 404, so that an outdated page fails visibly.
 *
 * @param webRoot folder of the bundle. Checked on each request, so that a later build is served without a restart.
 * @param basePath below which browsers reach this server
 */
export function webPage(webRoot: string | undefined, basePath: string, build?: PageBuild): RequestHandler {
  const router = Router();
  const root = webRoot === undefined ? null : resolve(webRoot);
  router.use((request, response, next) => {
    response.locals['route'] = 'page';
    if (request.method === 'GET' || request.method === 'HEAD') {
      next();
    } else {
      void readOnly(request, response, next);
    }
  });
  if (build !== undefined) {
    router.get(RELOAD_PATH, (request, response) => sendRevalidated(request, response.type('js'), RELOAD_SCRIPT));
  }
  if (root !== null) {
    router.use(compressedAssets(root, { 'Cache-Control': FOR_A_YEAR }));
    router.use(
      express.static(root, {
        index: false,
        redirect: false,
        setHeaders(response, path) {
          response.setHeader('Cache-Control', HASHED.test(path) ? FOR_A_YEAR : 'public, no-cache');
        },
      }),
    );
  }
  router.use((request, response, next) => {
    if (!isPageAddress(request)) {
      throw new ApiProblem('not_found');
    }
    if (root === null || !existsSync(join(root, 'index.html'))) {
      return notBuilt(response, basePath, build?.start() === true);
    }
    if (basePath !== '') {
      const html = readFileSync(join(root, 'index.html'), 'utf8');
      // Only the HTML needs the base path. The scripts load other files relative to themselves, and take it from their own address.
      const moved = html.replaceAll('="/assets/', () => `="${escapeHtml(basePath)}/assets/`);
      return sendRevalidated(request, response.type('html'), moved);
    }
    response.setHeader('Cache-Control', 'public, no-cache');
    response.sendFile('index.html', { root, cacheControl: false }, (error) => {
      if (error && !response.headersSent) {
        next(error);
      }
    });
  });
  return router;
}

/** Whether the path is a page and not a file. Node IDs contain dots, so a dot alone does not mean a file. */
function isPageAddress(request: Request): boolean {
  // Vite's files are directly in this folder. The pages of a ledger's assets have longer paths.
  if (/^\/assets\/[^/]+$/.test(request.path)) {
    return false;
  }
  const lastPart = request.path.slice(request.path.lastIndexOf('/') + 1);
  return (request.get('Accept') ?? '').includes('text/html') || !lastPart.includes('.');
}

function notBuilt(response: Response, basePath: string, isBuilding: boolean): void {
  const base = escapeHtml(basePath);
  const links = `<p>Available now: <a href="${base}/api/docs">API documentation</a>, <a href="${base}/healthz">server health</a>.</p>`;
  const text = isBuilding ? `${BUILDING}\n<script src="${base}${RELOAD_PATH}"></script>` : NOT_BUILT;
  response
    .status(503)
    .set({ 'Cache-Control': 'no-store', ...(isBuilding && { 'Retry-After': '2' }) })
    .type('html')
    .send(plainPage('FTL: web page not built', `<main>${text}\n${links}</main>`));
}

const BUILDING = `<h1>FTL is building the web page</h1>
<p>This takes about 20 seconds, and the page then opens by itself.</p>
<p lang="zh-CN">FTL 正在构建网页，大约需要 20 秒，完成后页面会自动打开。</p>`;

const NOT_BUILT = `<h1>The web page is not built yet</h1>
<p>The server and the API are running, but the files of the web page are missing. Build them in the project folder and reload this page.</p>
<p lang="zh-CN">服务器和 API 正在运行，但缺少网页文件。请在项目目录中构建这些文件，然后重新加载本页。</p>
<pre>npm ci
npm run build:web</pre>`;

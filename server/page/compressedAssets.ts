import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { RequestHandler } from 'express';

/** The file names of Vite's output contain a content hash. The pattern allows no other folder. */
const ASSET = /^\/assets\/[\w.-]+-[\w-]{8,}\.(js|css|svg)$/;

/**
 * Answers requests for assets with the Brotli file that the build wrote beside them, if the browser accepts it. Otherwise the next handler
 * sends the file itself, compressed for each request.
 */
export function compressedAssets(root: string, headers: Readonly<Record<string, string>>): RequestHandler {
  return (request, response, next) => {
    const [path = '', type = ''] = ASSET.exec(request.path) ?? [];
    if (path === '' || request.acceptsEncodings('br') !== 'br' || !existsSync(join(root, `${path}.br`))) {
      next();
      return;
    }
    response.type(type).set({ ...headers, 'Content-Encoding': 'br' });
    response.vary('Accept-Encoding');
    response.sendFile(`${path}.br`, { root, cacheControl: false }, (error) => {
      // An aborted request is not an error, because it only means that the browser has left the page.
      if (error && !response.headersSent && (error as NodeJS.ErrnoException).code !== 'ECONNABORTED') {
        next(error);
      }
    });
  };
}

/**
 * The path below which this page is served, without a slash at the end; empty at the root. The server puts it in front of the scripts'
 * addresses. A browser that bypasses the proxy can still open the page at the root.
 */
export function basePathOf(script: string, page: string): string {
  const base = /^(.*)\/assets\/[^/]+$/.exec(new URL(script).pathname)?.[1] ?? '';
  return `${page}/`.startsWith(`${base}/`) ? base : '';
}

export const BASE_PATH = basePathOf(import.meta.url, globalThis.location?.pathname ?? '');

/** Adds the base path to a server path, as the browser has to request it. The router's links do not need this. */
export const withBasePath = (path: string): string => BASE_PATH + path;

/** The path in the address bar, as the server knows it. */
export const currentPath = (): string => (globalThis.location?.pathname ?? '').slice(BASE_PATH.length);

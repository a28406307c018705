import { inject } from 'vitest';

/**
 * Sends a request directly to the suite's cluster, as an administrator would.
 * @param path or the whole URL, for a test's own cluster
 * @param body an array is sent as NDJSON
 * @throws Error with the cluster's response
 */
export async function askCluster<T>(method: string, path: string, body?: object): Promise<T> {
  const json = Array.isArray(body) ? body.map((line) => `${JSON.stringify(line)}\n`).join('') : JSON.stringify(body);
  const response = await fetch(path.startsWith('http://') ? path : `${inject('elasticsearchUrl')}/${path}`, {
    method,
    ...(body !== undefined && { body: json }),
    headers: { 'content-type': 'application/json' },
  });
  if (!response.ok) {
    throw new Error(await response.text());
  }
  return (await response.json()) as T;
}

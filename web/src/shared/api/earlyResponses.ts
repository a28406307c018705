/** Responses to requests that `firstRequests.ts` sent before the page's scripts had run. Each is used once, and only at the start. */
const responses = new Map<string, Promise<Response>>();
const USABLE_MS = 10_000;

/** Returns a copy of the response. */
export function requestEarly(path: string): Promise<Response> {
  const response = fetch(path, { headers: { accept: 'application/json' } });
  const copy = response.then((one) => one.clone());
  // The caller that takes the response handles the failure.
  copy.catch(() => {});
  responses.set(path, response);
  setTimeout(() => responses.delete(path), USABLE_MS);
  return copy;
}

export function takeEarlyResponse(path: string): Promise<Response> | undefined {
  const response = responses.get(path);
  responses.delete(path);
  return response;
}

import { Readable, type Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { untilReleased } from './transport/holdResponse.ts';
import { needsLength, wholeBody } from './transport/wholeBody.ts';

/** A format in which a list can be downloaded, with one line for each item. */
export interface ExportFormat<Item, Id extends string> {
  readonly id: Id;
  readonly extension: 'csv' | 'ndjson';
  readonly mediaType: string;
  readonly summary: string;
  readonly description: string;
  readonly heading: string;
  readonly line: (item: Item) => string;
}

/** What a file needs of a response. A worker thread has no more than this. */
export interface Download extends Writable {
  readonly req: { readonly method: string; readonly httpVersion?: string };
  status(status: number): this;
  attachment(fileName: string): this;
  set(headers: Readonly<Record<string, string>>): this;
}

type Parts = Iterable<string> | AsyncIterable<string>;

/** Streams a text file as a download. The parts are not read for a HEAD request. */
export async function sendExport(response: Download, fileName: string, mediaType: string, parts: Parts): Promise<void> {
  asDownload(response, fileName, mediaType);
  await sendParts(response, response.req.method === 'HEAD' ? [] : parts);
}

/** Streams the body of a response, and reads each part only when the client is ready for it. Over HTTP/1.0, it reads all parts first. */
export async function sendParts(response: Download, parts: Parts | AsyncIterable<Uint8Array>): Promise<void> {
  await untilReleased(response);
  const whole = needsLength(response.req) && response.req.method !== 'HEAD' ? await wholeBody(response, parts) : null;
  if (whole !== null) {
    response.set({ 'Content-Length': String(whole.reduce((sum, { length }) => sum + length, 0)) });
  }
  await pipeline(Readable.from(whole ?? parts), response).catch((error: NodeJS.ErrnoException) => {
    // A premature close is not an error, because it only means that the client has cancelled the download.
    if (error.code !== 'ERR_STREAM_PREMATURE_CLOSE') {
      throw error;
    }
  });
}

export const asDownload = <Output extends Download>(response: Output, fileName: string, mediaType: string): Output =>
  response
    .status(200)
    .attachment(fileName)
    .set({ 'Content-Type': `${mediaType}; charset=utf-8`, 'Cache-Control': 'no-store' });

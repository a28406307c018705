import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { get as getSecurely, type RequestOptions } from 'node:https';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import type { StoredRecord } from '#trace/record/record.ts';
import { ledgerWithContents } from './ledgerWithContents.ts';

/** An export of `largeLedger` that does not fit into the buffers of a connection. */
export const LARGE_EXPORT = { path: '/api/v1/traces.ndjson?column=write.note', rows: 3100 } as const;

export const largeLedger = (): StoredRecord[] =>
  ledgerWithContents(
    Array.from({ length: LARGE_EXPORT.rows }, (_, n) => ({ writes: { [`car${n}`]: { note: 'x'.repeat(4000) } } })),
  );

export interface StalledDownload {
  readonly status: number | undefined;
  /** Reads the rest, and returns the number of lines. */
  readonly resume: () => Promise<number | 'cut off'>;
}

/** Reads the headers of a response, and then stops reading. The connection ends with the test. */
export async function stalledDownload(url: string, options: RequestOptions = {}): Promise<StalledDownload> {
  const request = (url.startsWith('https:') ? getSecurely : get)(url, { agent: false, ...options });
  onTestFinished(() => void request.destroy());
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  request.on('error', () => {});
  return {
    status: response.statusCode,
    resume: () =>
      text(response).then(
        (all) => all.split('\n').length - 1,
        () => 'cut off',
      ),
  };
}

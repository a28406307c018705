import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { LIVE_EVENTS } from '#server/live/eventNames.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { EvidenceFiles } from '../evidence/changedEvidence.ts';
import type { Call } from '../server/everyCall.ts';
import { isSqlite, sqliteText } from '../server/sqliteDownload.ts';
import { MARKERS, SECRET, STRANGER_MARKERS } from './markers.ts';

const WORDS = { ...MARKERS, ...STRANGER_MARKERS, secret: SECRET };

export interface Answer {
  readonly call: Call;
  readonly status: number;
  /** The response's headers and body. For an archive, the body is replaced by its files. */
  readonly text: string;
}

export const bodyOf = ({ text }: Answer) => JSON.parse(text.slice(text.indexOf('\n\n'))) as Record<string, unknown>;

/** Returns one location for each operation and marker. A response may repeat values from the request. */
export function placesOf(answers: readonly Answer[], markers: readonly (keyof typeof WORDS)[]): Record<string, string> {
  return Object.fromEntries(
    answers.flatMap(({ call, text }) =>
      markers.flatMap((marker) => {
        const at = JSON.stringify(call).includes(WORDS[marker]) ? -1 : text.indexOf(WORDS[marker]);
        return at < 0 ? [] : [[`${call.operation} ${marker}`, text.slice(Math.max(0, at - 130), at + 30)]];
      }),
    ),
  );
}

interface Asked {
  readonly url: string;
  readonly store: TraceStore;
  /** A folder for downloads. */
  readonly folder: string;
}

export async function answerTo(
  call: Call,
  headers: Record<string, string>,
  { url, store, folder }: Asked,
): Promise<Answer> {
  const { operation, method, path, body } = call;
  const response = await fetch(url + path + (operation === 'live' ? `&after=0&events=${LIVE_EVENTS.join()}` : ''), {
    method,
    headers: {
      ...headers,
      'content-type': 'application/json',
      'accept-encoding': 'identity',
      // The server may share the test's thread, so a long request can delay the timeout of an idle connection until it is used again.
      connection: 'close',
    },
    ...(body !== undefined && { body: JSON.stringify(body) }),
  });
  const text = await textOf(response, folder, await store.revision());
  return { call, status: response.status, text: `${[...response.headers].join('\n')}\n\n${text}` };
}

async function textOf(response: Response, folder: string, revision: number): Promise<string> {
  const type = response.headers.get('content-type') ?? '';
  if (type === 'application/zip') {
    const path = join(folder, 'evidence.zip');
    writeFileSync(path, await response.bytes());
    return [...(await EvidenceFiles.read(path))].join('\n');
  }
  if (isSqlite(response)) {
    return sqliteText(response);
  }
  if (!type.startsWith('text/event-stream')) {
    return response.text();
  }
  let text = '';
  for await (const part of response.body!.pipeThrough(new TextDecoderStream())) {
    text += part;
    // The replay of past events ends when it reaches the store's revision.
    if ([...text.matchAll(/^id: (\d+)\n/gm)].some(([, id]) => Number(id) >= revision)) {
      break;
    }
  }
  return text;
}

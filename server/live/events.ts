import type { z } from 'zod';
import { getOrMake } from '#base/getOrMake.ts';
import type { Notice } from './eventNames.ts';
import type { Changes } from '#trace/reader.ts';
import type { TraceSummary } from '#trace/trace.ts';
import type { LiveGap } from './schemas.ts';

export type GapReason = z.infer<typeof LiveGap>['reason'];

/** One `data:` line is enough: JSON holds no line breaks. */
function event(name: string, json: string, id?: number): string {
  return `event: ${name}\ndata: ${json}\n${id === undefined ? '' : `id: ${id}\n`}\n`;
}

/** The part of a batch of changes that goes to some listeners. */
export interface Selection {
  readonly blocks: Changes['blocks'];
  /** Each trace with the name of its event. */
  readonly traces: readonly (readonly ['trace' | 'unmatched', TraceSummary])[];
}

/** Changes as server-sent events; each trace is serialised once for all listeners. */
export class BatchEvents {
  readonly #revision: number;
  readonly #texts = new Map<TraceSummary, string>();

  constructor(revision: number) {
    this.#revision = revision;
  }

  /**
   * Only the last event carries the `id`. A listener that loses the stream within a batch resumes at the start of the batch, so it sees
   * some events twice and misses none.
   */
  write({ blocks, traces }: Selection): Buffer {
    const events: (readonly [string, string])[] = [
      ...blocks.map(({ channel, number }) => ['block', JSON.stringify({ channel, number })] as const),
      ...traces.map(([name, trace]) => [name, this.#textOf(trace)] as const),
    ];
    const last = events.length - 1;
    const text = events.map(([name, json], at) => event(name, json, at === last ? this.#revision : undefined));
    return Buffer.from(text.length === 0 ? positionMark(this.#revision) : text.join(''));
  }

  #textOf(trace: TraceSummary): string {
    return getOrMake(this.#texts, trace, () => JSON.stringify(trace));
  }
}

/** Moves the listener's position without an event: an `id` with no data is remembered but not dispatched. */
function positionMark(revision: number): string {
  return `id: ${revision}\n\n`;
}

export function greeting(retryMs: number, revision: number): string {
  return `retry: ${retryMs}\n${positionMark(revision)}`;
}

export function heartbeat(): string {
  return ': heartbeat\n\n';
}

export function noticeEvent(notice: Notice): string {
  return event(notice, '{}');
}

/** @param state a `LiveStoreState` as JSON */
export function storeEvent(state: string): string {
  return event('store', state);
}

export function gapEvent(from: number, to: number, reason: GapReason): string {
  return event('gap', JSON.stringify({ from, to, reason }), to);
}

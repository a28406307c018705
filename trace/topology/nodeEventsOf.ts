import type { Identity, PartialIdentity } from '../record/identity.ts';
import { COUNTED, eventKey, EXITS, type NodeEvent } from '../record/nodeEvents.ts';
import type { StoredRecord } from '../record/record.ts';
import { eventRecords, writerOf } from './eventRecords.ts';
import { Folds } from './folds.ts';
import { type ReleaseAt, releasesOf } from './releases.ts';

/** Continuing problems are reported every minute. After a longer pause, a new report begins a new event. */
export const SILENCE_MS = 5 * 60_000;

/** For long events, only the first and the latest reports are kept. */
const MAX_RECORDS = 20;
/** Only recent counts of log lines are needed, because incidents are stored with their clues. */
const MAX_COUNTS = 2000;

/**
 * Combines reports of problems into events. Reports with the same kind and channel, and for some kinds with the same other node, belong to one
 * event until the node reports its end.
 *
 * @param records sorted by time
 */
export function nodeEventsOf(records: readonly StoredRecord[], resolve: Resolve, folds = new Folds()): NodeEvent[] {
  const releaseAt = releasesOf(records, writerOf, folds);
  return folds.reduce(
    'events',
    records,
    (next, before?: Progress): Progress => follow(next, resolve, releaseAt, before),
  ).events;
}

/**
 * Finds reports that can be deleted without changing the events, because continuing problems are reported every minute.
 *
 * @param records sorted by time
 * @returns IDs of records
 */
export function redundantReports(records: readonly StoredRecord[], resolve: Resolve): string[] {
  const { events, passed } = follow(records, resolve);
  const named = new Set(events.flatMap((event) => event.records));
  const counts = records.filter(({ record }) => record.ftl.stage === COUNTED).map(({ id }) => id);
  return [...passed.filter((id) => !named.has(id)), ...counts.slice(0, -MAX_COUNTS)];
}

type Resolve = (partial: PartialIdentity) => Identity;

interface Followed {
  readonly event: NodeEvent;
  readonly position: number;
  /** Number of leading records that are always kept: the first record, and the record that named another node. */
  firm: number;
  /** The last report, if it only repeated the problem. */
  lasting: string | null;
}

interface Progress {
  readonly events: NodeEvent[];
  readonly open: ReadonlyMap<string, Followed>;
}

function follow(
  records: readonly StoredRecord[],
  resolve: Resolve,
  releaseAt?: ReleaseAt,
  before?: Progress,
): Progress & { readonly passed: readonly string[] } {
  const events = before?.events.slice() ?? [];
  const open = new Map(before?.open);
  /** Copies an event before it is changed, so that earlier networks keep their events unchanged. */
  const changeable = (key: string): Followed | undefined => {
    const found = open.get(key);
    if (found !== undefined && found === before?.open.get(key)) {
      const event = { ...found.event, records: [...found.event.records] };
      events[found.position] = event;
      open.set(key, { ...found, event });
    }
    return open.get(key);
  };
  /** Repeated reports that are followed by another report. */
  const passed: string[] = [];
  for (const { id, record, release } of eventRecords(records, releaseAt)) {
    const { event: kind, sender, receiver, channel, stage, error, duplicates = 0 } = record.ftl;
    const name = record['service.node.name'];
    if (kind === undefined) {
      continue;
    }
    const node = resolve({
      kind: record['service.type'] === 'fabric-orderer' ? 'orderer' : 'peer',
      ...(name !== undefined && { name }),
      ...sender,
    }).id;
    const other = receiver === undefined ? null : resolve(receiver).id;
    const at = record['@timestamp'];
    const key = `${node}\0${eventKey(kind, channel, other, error)}`;
    // Ignore records that end an exit. Older stores have them at the next start, which does not prove that the node works.
    const followed = EXITS.has(kind) ? undefined : changeable(key);
    const known = followed?.event;
    const again = stage === 'began' && known !== undefined && Date.parse(at) - Date.parse(known.to) > SILENCE_MS;
    if (followed === undefined || known === undefined || again) {
      // Ignores an end without a start.
      if (stage === 'ended') {
        continue;
      }
      const event = {
        node,
        kind,
        channel: channel ?? null,
        other,
        from: at,
        to: at,
        ended: false,
        message: error ?? '',
        ...(kind === 'unrecognised' && { count: duplicates + 1 }),
        ...(release !== undefined && { release }),
        records: [id],
      };
      events.push(event);
      open.set(key, { event, position: events.length - 1, firm: 1, lasting: null });
      continue;
    }
    known.to = at;
    if (release !== undefined) {
      known.release = release;
    }
    if (known.count !== undefined) {
      known.count = Math.max(known.count, duplicates + 1);
    }
    if (stage === 'lasts' && followed.lasting !== null) {
      passed.push(followed.lasting);
    }
    followed.lasting = stage === 'lasts' ? id : null;
    if (known.records.length === MAX_RECORDS) {
      known.records.splice(followed.firm, 1);
    }
    known.records.push(id);
    if (stage === 'ended') {
      known.ended = true;
      open.delete(key);
      continue;
    }
    if (error !== undefined) {
      known.message = error;
    }
    if (known.other !== null && known.other !== other) {
      known.other = null;
      known.records.splice(1, 0, ...known.records.splice(-1));
      followed.firm = 2;
    }
  }
  return { events, open, passed };
}

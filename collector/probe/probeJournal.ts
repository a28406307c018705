import { formatTime } from '#base/timestamps.ts';
import type { ProbeAnswer, ProbedNode, ProbeState } from '#trace/record/probe.ts';
import { type FtlFields, RECORD_VERSION, type StoredRecord } from '#trace/record/record.ts';
import { contentId } from '../pipeline/recordId.ts';

const REPEAT_MS = 60_000;
const MAX_PERIODS = 1000;
/** A longer time between two answers interrupts the coverage, as when FTL's machine sleeps. */
const MAX_GAP_MS = 120_000;

type Answer = ProbedNode['answers'][number];

/** Without a time, the record is a fact that is stored only once. */
export const probeRecord = (point: FtlFields['point'], fields: Partial<FtlFields>, at?: number): StoredRecord => ({
  id: contentId(point, JSON.stringify([fields, at])),
  record: {
    '@timestamp': formatTime((at ?? Date.now()) * 1000),
    'log.logger': 'ftl.probe',
    ftl: { ...fields, version: RECORD_VERSION, point },
  },
});

const keyOf = ({ id }: ProbedNode, { question, channel, chaincode }: Answer): string =>
  JSON.stringify([id, question, channel, chaincode]);

function eventRecord({ id, kind, msp }: ProbedNode, stage: string, answer: ProbeAnswer & Partial<Answer>, at: number) {
  const { at: _at, since: _since, ...probe } = answer;
  const sender = { id, kind, msp: msp ?? undefined };
  return probeRecord('probe.event', { sender, stage, channel: probe.channel, chaincode: probe.chaincode, probe }, at);
}

/** Records when failures begin and end, and when orderers delivered. It continues where an earlier run stopped. */
export class ProbeJournal {
  readonly covered: ProbeState['covered'];
  readonly ordered: ProbeState['covered'];
  #last = new Map<string, { readonly node: ProbedNode; readonly answer: Answer; readonly toldAt: number }>();

  constructor(saved: ProbeState | undefined) {
    this.covered = Object.assign(Object.create(null) as object, saved?.covered);
    this.ordered = Object.assign(Object.create(null) as object, saved?.ordered);
    for (const node of saved?.nodes ?? []) {
      for (const answer of node.answers.filter(({ outcome }) => outcome === 'failed')) {
        this.#last.set(keyOf(node, answer), { node, answer, toldAt: 0 });
      }
    }
  }

  /** Also sets `since` of the answers. @param isComplete whether a missing answer means that its question is no longer asked */
  observe(nodes: readonly ProbedNode[], now: number, isComplete: boolean): StoredRecord[] {
    const records: StoredRecord[] = [];
    const all = nodes.flatMap((node) => node.answers.map((answer) => ({ node, answer })));
    const current = Map.groupBy(all, ({ node, answer }) => keyOf(node, answer));
    for (const [key, same] of current) {
      // Two canaries may call one chaincode.
      const { node, answer } = same.find((one) => one.answer.outcome === 'failed') ?? same[0]!;
      const { answer: before, toldAt = 0 } = this.#last.get(key) ?? {};
      const isSame =
        before?.outcome === answer.outcome &&
        before.reason === answer.reason &&
        before.all_silent === answer.all_silent;
      const hasEnded = before?.outcome === 'failed' && !isSame;
      answer.since = isSame ? before.since : hasEnded ? now + 1 : answer.since;
      if (hasEnded) {
        records.push(eventRecord(node, 'ended', answer.outcome === 'failed' ? unknown(answer) : answer, now));
      }
      const isDue = !isSame || now - toldAt >= (answer.never_reached ? 60 : 1) * REPEAT_MS;
      if (answer.outcome === 'failed' && isDue) {
        records.push(eventRecord(node, isSame ? 'lasts' : 'began', answer, isSame ? now : answer.since));
      }
      if (node.kind === 'orderer' && answer.question === 'deliver' && answer.outcome === 'ok') {
        cover(this.covered, answer);
      } else if (answer.question === 'transaction' && answer.outcome === 'ok') {
        cover(this.ordered, answer);
      }
      const { certificate } = answer;
      if (certificate && certificate.fingerprint !== before?.certificate?.fingerprint) {
        records.push(probeRecord('certificate.seen', { certificate, sender: { id: node.id, kind: node.kind } }, now));
      }
      this.#last.set(key, { node, answer, toldAt: isDue ? now : toldAt });
    }
    for (const [key, { node, answer }] of this.#last.entries().filter(([one]) => isComplete && !current.has(one))) {
      this.#last.delete(key);
      records.push(...(answer.outcome === 'failed' ? [eventRecord(node, 'ended', unknown(answer), now)] : []));
    }
    return records;
  }
}

function cover(covered: ProbeState['covered'], { channel = '', since, at }: Answer): void {
  const periods = covered[channel] ?? [];
  const last = periods.at(-1);
  if (last !== undefined && since <= last[1] && at - last[1] < MAX_GAP_MS) {
    last[1] = Math.max(last[1], at);
  } else if (at > since) {
    covered[channel] = [...periods.slice(-MAX_PERIODS), [at - since < MAX_GAP_MS ? since : at, at]];
  }
}

const unknown = ({ question, channel, chaincode }: Answer) =>
  ({ question, channel, chaincode, outcome: 'unknown' }) as const;

import { formatTime } from '#base/timestamps.ts';
import type { ProbeAnswer, ProbedNode, ProbeState } from '#trace/record/probe.ts';
import { type FtlFields, RECORD_VERSION, type StoredRecord } from '#trace/record/record.ts';
import { contentId } from '../pipeline/recordId.ts';

const REPEAT_MS = 60_000;
const MAX_PERIODS = 1000;
/** A longer time between two answers interrupts the coverage, as when FTL's machine sleeps. */
const MAX_GAP_MS = 120_000;
/** By this time after a node fell silent, each other node has responded or failed too. */
const WITNESS_MS = 20_000;
const SAME_TICK_MS = 500;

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
      const isSame = before?.outcome === answer.outcome && before.reason === answer.reason;
      const others =
        isSilence(answer) && node.hasResponded ? nodes.filter((one) => one !== node && one.hasResponded) : [];
      if (others.length > 0 && !this.#hasWitness(node, answer)) {
        // The first node to be asked must not get the blame for a failure of FTL's own link.
        if (!isSame && now - answer.since < WITNESS_MS && others.some(({ answers }) => !answers.some(isSilence))) {
          continue;
        }
        answer.all_silent = true;
      }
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
        this.#cover(this.covered, answer);
      } else if (answer.question === 'transaction' && answer.outcome === 'ok') {
        this.#cover(this.ordered, answer);
      }
      this.#last.set(key, { node, answer, toldAt: isDue ? now : toldAt });
    }
    for (const [key, { node, answer }] of this.#last.entries().filter(([one]) => isComplete && !current.has(one))) {
      this.#last.delete(key);
      records.push(...(answer.outcome === 'failed' ? [eventRecord(node, 'ended', unknown(answer), now)] : []));
    }
    return records;
  }

  /** Whether another node responded between the start of this node's silence and its latest failure. */
  #hasWitness({ id }: ProbedNode, silence: Answer): boolean {
    const known = [...this.#last.values()];
    const earlier = known.filter(({ node, answer }) => node.id === id && isSilence(answer));
    const from = Math.min(silence.since, ...earlier.map(({ answer }) => answer.since));
    return known
      .filter(({ node, answer }) => !node.answers.some(isSilence) && ['tls', 'respond'].includes(answer.question))
      .some(
        ({ answer: { outcome, since, at } }) => outcome !== 'unknown' && since < silence.at && at > from + SAME_TICK_MS,
      );
  }

  #cover(all: ProbeState['covered'], { channel = '', since, at }: Answer): void {
    const periods = all[channel] ?? [];
    const last = periods.at(-1);
    if (last !== undefined && Math.min(since, at) <= last[1] && at - last[1] < MAX_GAP_MS) {
      last[1] = Math.max(last[1], at);
    } else if (at > since) {
      all[channel] = [...periods.slice(-MAX_PERIODS), [at - since < MAX_GAP_MS ? since : at, at]];
    }
  }
}

const isSilence = ({ outcome, channel, certificate }: Answer) => outcome === 'failed' && !channel && !certificate;

const unknown = ({ question, channel, chaincode }: Answer) =>
  ({ question, channel, chaincode, outcome: 'unknown' }) as const;

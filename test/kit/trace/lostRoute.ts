import { pino } from 'pino';
import { ProbeJournal } from '#collector/probe/probeJournal.ts';
import { Silences } from '#collector/probe/silences.ts';
import { ProbeRecords } from '#server/monitoring/probes/probeRecords.ts';
import { silenceOf } from '#server/monitoring/probes/silence.ts';
import { nameOf } from '#trace/findings/wording.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import type { ProbedNode } from '#trace/record/probe.ts';
import type { StoredRecord } from '#trace/record/record.ts';

export interface LostRoute {
  /** The IDs of the nodes that FTL asks. Those of orderers contain `orderer`. */
  readonly nodes: readonly string[];
  readonly from: number;
  readonly to: number;
}

const ROUND_MS = 3000;

const kindOf = (id: string) => (id.includes('orderer') ? ('orderer' as const) : ('peer' as const));

/** The rounds of requests, from one before the loss to one after it. Each takes as long as a timeout. */
function roundsOf({ from, to }: LostRoute) {
  const times = Array.from({ length: Math.ceil((to - from) / ROUND_MS) + 2 }, (_, n) => from + (n - 1) * ROUND_MS);
  return times.map((at) => ({ at, isLost: at >= from && at < to }));
}

/** What FTL records while its requests to the operations ports time out. */
export async function unansweredChecks(route: LostRoute): Promise<StoredRecord[]> {
  const nodes = route.nodes.map((id) => ({ id, kind: kindOf(id), node: nameOf(id), msp: mspIdOf(id) ?? '' }));
  const records: StoredRecord[] = [];
  const store = { append: async (more: StoredRecord[]) => void records.push(...more), nodes: async () => [] };
  let now = 0;
  const writer = new ProbeRecords({
    store: store as never,
    logger: pino({ level: 'silent' }),
    nodes: () => nodes,
    now: () => now,
  });
  for (const { at, isLost } of roundsOf(route)) {
    now = isLost ? at + ROUND_MS : at;
    for (const node of nodes) {
      await writer.add({ node, event: 'not_answering', at, error: isLost ? silenceOf(node, 'ETIMEDOUT', true) : null });
    }
  }
  return records;
}

/** What `--probe` records while its requests time out. */
export function unansweredProbes(route: LostRoute): StoredRecord[] {
  const [journal, silences] = [new ProbeJournal(undefined), new Silences()];
  return roundsOf(route).flatMap(({ at, isLost }) => {
    const outcome = isLost ? ({ outcome: 'failed', reason: 'timeout' } as const) : ({ outcome: 'ok' } as const);
    const nodes = route.nodes.map((id): ProbedNode => {
      const answers = [{ question: 'respond' as const, ...outcome, at, since: at }];
      return { id, kind: kindOf(id), msp: mspIdOf(id), address: id, channels: [], hasResponded: true, answers };
    });
    silences.weigh(nodes, at);
    return journal.observe(nodes, at, true);
  });
}

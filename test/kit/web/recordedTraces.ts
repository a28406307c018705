import { existsSync, globSync } from 'node:fs';
import type { TraceStore } from '#store/traceStore.ts';
import type { Trace, TraceSummary } from '#trace/trace.ts';
import { importedRecording, importedVectors } from '../collector/importedRecording.ts';
import { VECTORS, vectorPath } from '../setup/vectorPath.ts';

/** Folders that hold one recording each. */
const NETWORKS = [
  ...globSync('*/logs', { cwd: VECTORS }).map((path) => path.slice(0, -'/logs'.length)),
  'fabric-v3.1.5',
  'forged-lines',
  'idemix',
  'old-capabilities',
  'peer-cli',
];
/** Folders with a recording in each of their entries. */
const COLLECTIONS = ['broken-networks', 'dialects', 'field-cases', 'own-bft', 'reported-faults', 'user-reports'];
export const RECORDINGS = [...NETWORKS, ...COLLECTIONS];

/** Returns the traces of one of `RECORDINGS`: at most `most` of those with the same function, outcome and findings. */
export async function recordedTraces(name: string, most: number): Promise<Trace[]> {
  const traces: Trace[] = [];
  const parts = COLLECTIONS.includes(name) ? globSync([`${name}/*/`, `${name}/*.ndjson`], { cwd: VECTORS }) : [name];
  for (const part of parts) {
    const store = await imported(part);
    try {
      for (const alike of Map.groupBy(await summariesIn(store), kindOf).values()) {
        const stride = Math.max(1, Math.ceil(alike.length / most));
        for (const { channel, txId } of alike.filter((_, index) => index % stride === 0)) {
          traces.push((await store.trace({ channel, txId }))!);
        }
      }
    } finally {
      await store.close();
    }
  }
  return traces;
}

const kindOf = (one: TraceSummary) =>
  JSON.stringify([one.function, one.state, one.code, one.findings.map(({ code }) => code)]);

function imported(name: string): Promise<TraceStore> {
  const hasBlocks = globSync(['blocks', '*blocks.gz'].map((part) => vectorPath(name, part))).length > 0;
  const isNetwork = hasBlocks && existsSync(vectorPath(name, 'logs'));
  // Some vectors have blocks of Fabric-X, which FTL is meant to refuse.
  const refusals = NETWORKS.includes(name) ? [] : ['fabric_x'];
  return isNetwork ? importedRecording(name, refusals) : importedVectors([vectorPath(name)], refusals);
}

async function summariesIn(store: TraceStore): Promise<TraceSummary[]> {
  let page = await store.traces({ limit: 1000 });
  const all = [...page.items];
  while (page.next !== null) {
    page = await store.traces({ limit: 1000, cursor: page.next });
    all.push(...page.items);
  }
  return all;
}

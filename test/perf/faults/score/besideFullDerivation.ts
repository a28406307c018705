// Replays a recording for two readers of incidents, one of which derives everything at every step.
import { isDeepStrictEqual } from 'node:util';
import type { IncidentReport } from '#diagnosis/basics/incident.ts';
import { IncidentReader } from '#diagnosis/incidents/reading/incidentReader.ts';
import { IncidentTable } from '#diagnosis/incidents/stored/incidentTable.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { feed } from './replay.ts';

export interface ComparedStep {
  readonly at: number;
  readonly report: IncidentReport;
  readonly full: IncidentReport;
  readonly isSame: boolean;
  /** The reader has kept the incidents of the previous step instead of deriving them. */
  readonly isKept: boolean;
  readonly cpuMs: number;
  readonly fullCpuMs: number;
}

/** A store whose facts seem to be new at every read, which makes a reader derive everything. */
const withNewFacts = (store: TraceStore): TraceStore =>
  new Proxy(store, {
    get(target, name: keyof TraceStore) {
      const member: unknown = name === 'network' ? async () => ({ ...(await target.network()) }) : target[name];
      return typeof member === 'function' ? member.bind(target) : member;
    },
  });

async function timed(reader: IncidentReader): Promise<[IncidentReport, number]> {
  const before = process.cpuUsage();
  const report = await reader.read();
  const { user, system } = process.cpuUsage(before);
  return [report, (user + system) / 1000];
}

export async function* besideFullDerivation(...replayed: Parameters<typeof feed>): AsyncGenerator<ComparedStep> {
  // Each reader stores its own incidents, so that neither learns from the other.
  const apart = await openStore('sqlite::memory:');
  let readers: [IncidentReader, IncidentReader] | undefined;
  let previous: IncidentReport | undefined;
  try {
    for await (const { store, now } of feed(...replayed)) {
      readers ??= [
        new IncidentReader(store, now),
        new IncidentReader(withNewFacts(store), now, new IncidentTable(apart, now)),
      ];
      const [[report, cpuMs], [full, fullCpuMs]] = [await timed(readers[0]), await timed(readers[1])];
      const isKept = report.incidents === previous?.incidents;
      previous = report;
      yield { at: now(), report, full, isSame: isDeepStrictEqual(report, full), isKept, cpuMs, fullCpuMs };
    }
  } finally {
    await apart.close();
  }
}

// Runs what `npm start` runs, adds the failures of `ftl network load`, and compares each incident with these failures.
// node test/perf/demonstration.ts [--runs 1] [--seconds 180]
import { ok } from 'node:assert';
import { setTimeout } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { DEFAULT_MIX } from '#localnet/load/mix.ts';
import { waitUntil } from '#localnet/waitUntil.ts';
import { IncidentList } from '#server/incidents/schemas.ts';
import { TraceList } from '#server/traces/schemas.ts';
import { createDemonstration } from '#test/kit/processes/demonstration.ts';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import type { z } from 'zod';

type Incident = z.infer<typeof IncidentList>['items'][number];
type Call = z.infer<typeof TraceList>['items'][number];

interface Planted {
  readonly isCall: (call: Call) => boolean;
  readonly kinds: readonly Incident['kind'][];
  readonly stage: Incident['place']['stage'];
  /** What a message must say to be the first clue. */
  readonly clue: RegExp;
}

const OF_ERRORS = ['repeated_error', 'transactions_failing'] as const;

/** The failing operations of `localnet/load/mix.ts`. The users of both organisations take turns, and all nodes are healthy. */
const PLANTED: Readonly<Record<string, Planted>> = {
  disagree: {
    isCall: (call) => call.function === 'Disagree' && call.state === 'rejected',
    kinds: ['endorsements_differ', 'transactions_failing'],
    stage: 'endorse',
    clue: /mismatch|do not match|enough transaction endorsements/,
  },
  fail: { isCall: (call) => call.function === 'Fail', kinds: OF_ERRORS, stage: 'endorse', clue: /asked to fail/ },
  forged: {
    isCall: (call) => call.function === 'CreateAsset' && call.state === 'rejected',
    kinds: OF_ERRORS,
    stage: 'endorse',
    clue: /access denied/,
  },
  conflict: {
    isCall: (call) => call.code === 'MVCC_READ_CONFLICT',
    kinds: ['conflict_storm', 'transactions_failing'],
    stage: 'commit',
    clue: /MVCC|version|conflict/,
  },
  unendorsed: {
    isCall: (call) => call.code === 'ENDORSEMENT_POLICY_FAILURE',
    kinds: OF_ERRORS,
    stage: 'commit',
    clue: /policy/i,
  },
};

const POLL_MS = 5000;

/** The demonstration is in order by itself. This load adds the failures that the default mix has at its three operations a second. */
function failingLoad(seconds: number): string[] {
  const weights = Object.entries(DEFAULT_MIX).filter(([name]) => name in PLANTED);
  const sumOf = (some: typeof weights) => some.reduce((sum, [, weight]) => sum + weight, 0);
  const rate = (3 * sumOf(weights)) / sumOf(Object.entries(DEFAULT_MIX));
  const mix = weights.map((entry) => entry.join('=')).join(',');
  return ['network', 'load', '--gateway', '--mix', mix, '--rate', String(rate), '--duration', String(seconds)];
}

/** Lists what is false about an incident. Null if it has only delayed calls, which a busy machine may really have delayed. */
function mistakesOf({ kind, nodes, place, cause, clues: [clue] }: Incident, calls: readonly Call[]): string[] | null {
  if (calls.length > 0 && calls.every(({ state }) => state === 'valid' || state === 'query')) {
    return null;
  }
  const [name, planted] = Object.entries(PLANTED).find(([, { isCall }]) => calls[0] && isCall(calls[0])) ?? [];
  if (planted === undefined) {
    return ['the load plants no such fault'];
  }
  const named = /function (\w+)/.exec(cause)?.[1];
  const isNamedWrongly =
    named === undefined ? kind === 'endorsements_differ' : calls.some((call) => call.function !== named);
  const marked = [...nodes, ...place.nodes, place.organization, place.party].filter((one) => one !== null);
  return [
    !calls.every(planted.isCall) && `it has other calls than those of ${name}`,
    !planted.kinds.includes(kind) && `${name} is not of this kind`,
    marked.length > 0 && `it marks ${marked.join(', ')}`,
    ![null, planted.stage].includes(place.stage) && `its stage is ${place.stage}`,
    ![null, 'assets'].includes(place.chaincode) && `its chaincode is ${place.chaincode}`,
    isNamedWrongly && `it names the function ${named}`,
    clue !== undefined && !planted.clue.test(clue.message) && `its first clue is “${clue.message}”`,
  ].filter((one) => one !== false);
}

/** Returns each distinct judgement, also of incidents that were shown only for a while. */
async function run(seconds: number): Promise<Set<string>> {
  using folder = temporaryFolder();
  await createDemonstration(folder.path);
  const ftl = spawnServing(['start'], { cwd: folder.path });
  const lines = new Set<string>();
  try {
    const url = await ftl.url;
    const get = async (path: string): Promise<unknown> => (await fetch(`${url}/api/v1/${path}`)).json();
    await waitUntil(async () => ok(ftl.printed().includes('Network: ready')), {
      what: 'the demonstration',
      timeoutMs: 600_000,
      signal: new AbortController().signal,
    });
    const load = runFtl(failingLoad(seconds), { cwd: folder.path });
    for (const until = Date.now() + seconds * 1000; Date.now() < until; await setTimeout(POLL_MS)) {
      for (const incident of IncidentList.parse(await get('incidents')).items) {
        // The incident may have been withdrawn since it was listed.
        const calls = TraceList.safeParse(await get(`traces?incident=${incident.id}&limit=1000`)).data?.items;
        const mistakes = calls && mistakesOf(incident, calls);
        if (mistakes !== undefined) {
          const verdict = mistakes === null ? 'not judged' : mistakes.length === 0 ? 'true' : 'FALSE';
          lines.add(`${verdict}: ${[incident.title, ...(mistakes ?? [])].join('; ')}`);
        }
      }
    }
    const { status, stderr } = await load;
    if (status !== 0) {
      throw new Error(`the load ended with status ${status}: ${stderr}`);
    }
    const { items } = TraceList.parse(await get('traces?limit=1000'));
    const counts = Object.entries(PLANTED).map(([name, { isCall }]) => `${items.filter(isCall).length} ${name}`);
    lines.add(items.length === 0 ? 'FALSE: the demonstration sent nothing' : `planted: ${counts.join(', ')}`);
  } finally {
    await ftl.end('SIGINT');
  }
  return lines;
}

const { values } = parseArgs({
  options: { runs: { type: 'string', default: '1' }, seconds: { type: 'string', default: '180' } },
});
let falseRuns = 0;
for (let number = 1; number <= Number(values.runs); number++) {
  const lines = [...(await run(Number(values.seconds)))];
  console.log([`run ${number}`, ...lines].join('\n  '));
  falseRuns += Number(lines.some((line) => line.startsWith('FALSE')));
}
console.log(`${falseRuns} of ${values.runs} runs made a false statement`);
process.exitCode = Math.min(1, falseRuns);

// Derives the truth from the clients' notes, the blocks and the text of the logs. It uses nothing of the tracer.
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { median } from '#base/quantile.ts';
import { readBlock } from '../../truth/make/readBlocks.ts';
import { scenarioOf } from './plan.ts';
import {
  type Call,
  durationOf,
  type Expected,
  type Fault,
  hasFailed,
  type Injection,
  isQuery,
  type Notes,
  readJson,
  readLog,
  shortId,
} from './recording.ts';
import { sidesOf } from './sides.ts';
import { CHANNEL, MEMBERS, organizationOf, ORGANIZATIONS } from './topology.ts';

const SLOW_FACTOR = 3;
const SLOW_BY_MS = 2000;
/** After a fault is undone, further harm counts as its aftermath until there is no harm for this long. */
const AFTERMATH_GAP_MS = 8000;

export interface Harm {
  readonly healthyMedianMs: Expected['healthyMedianMs'];
  /** The harmed calls, by fault. The key null holds the calls that no fault accounts for. */
  readonly calls: ReadonlyMap<Injection | null, readonly Call[]>;
}

export function attributeHarm({ calls, injections }: Pick<Notes, 'calls' | 'injections'>): Harm {
  const faults = injections.filter(({ kind }) => scenarioOf(kind).words !== null);
  const load = calls.filter(({ tag }) => tag === 'load');
  const healthy = load.filter((call) => !hasFailed(call) && !faults.some(({ from, to }) => overlaps(call, from, to)));
  const healthyMedianMs = Object.fromEntries(
    [...Map.groupBy(healthy, classOf)].map(([name, some]) => [name, median(some.map(durationOf)) ?? NaN]),
  );
  const harmed = load.filter((call) => {
    const usual = healthyMedianMs[classOf(call)] ?? NaN;
    return hasFailed(call) || durationOf(call) > Math.max(SLOW_FACTOR * usual, usual + SLOW_BY_MS);
  });
  const owners = new Map<Call, Injection>();
  for (const fault of faults.toSorted((a, b) => rank(a) - rank(b))) {
    let end = Date.parse(fault.to);
    for (const call of harmed.filter((one) => canCause(fault, one))) {
      const isEarlierHarm = rank(fault) === 0 && owners.has(call) && call.client.proposed < fault.from;
      if (!isEarlierHarm && overlaps(call, fault.from, new Date(end + AFTERMATH_GAP_MS).toISOString())) {
        owners.set(call, fault);
        end = Math.max(end, Date.parse(call.client.proposed));
      }
    }
  }
  return { healthyMedianMs, calls: Map.groupBy(harmed, (call) => owners.get(call) ?? null) };
}

/** Calls of one class take about the same time. */
function classOf({ channel = CHANNEL, function: name }: Call): string {
  return `${channel === CHANNEL ? '' : `${channel} `}${isQuery(name) ? 'query' : 'submit'}`;
}

/** A fault with its own client error ranks last, so it takes its calls from the fault that it overlaps. */
function rank({ kind }: Injection): number {
  return Number(scenarioOf(kind).clientError !== undefined);
}

function overlaps({ client }: Call, from: string, to: string): boolean {
  return client.proposed <= to && (client.done ?? from) >= from;
}

function canCause(fault: Injection, call: Call): boolean {
  const { clientError } = scenarioOf(fault.kind);
  return (
    clientError === undefined ||
    (clientError.test(JSON.stringify(call.client)) && (fault.function ?? call.function) === call.function)
  );
}

function stateOf({ client: { saw = '' } }: Call, code: string | undefined): string {
  if (code !== undefined) {
    return code === 'VALID' ? 'valid' : 'invalid';
  }
  return (
    { QUERY_OK: 'query', QUERY_ERROR: 'query_failed', ENDORSE_ERROR: 'not_endorsed', SUBMIT_ERROR: 'not_accepted' }[
      saw
    ] ?? 'lost'
  );
}

/** Writes `expected.json` and `incidents.json`. */
export function writeTruth(folder: string): void {
  const notes = readJson(folder, 'notes.json') as Notes;
  const blocks = readdirSync(join(folder, 'blocks')).map((file) => readBlock(join(folder, 'blocks', file)));
  const committed = new Map(
    blocks
      .flatMap(({ number, transactions }) =>
        transactions.map(
          ({ txId, code, endorsers }, index) => [txId, { block: number, index, code, endorsers }] as const,
        ),
      )
      .filter(([, { code }]) => code !== 'DUPLICATE_TXID'),
  );
  const logs = notes.nodes.map(({ log }) => readLog(folder, log));
  const state = (call: Call): string => stateOf(call, committed.get(call.txId)?.code);
  const effectOf = (call: Call): string => {
    if (!committed.has(call.txId) && !logs.some((log) => log.includes(shortId(call.txId)))) {
      return 'no_trace';
    }
    if (!hasFailed(call)) {
      return 'delayed';
    }
    return state(call) === 'valid' ? 'valid_but_client_saw_error' : state(call);
  };
  const harm = attributeHarm(notes);
  const faultOf = (injection: Injection): Fault => {
    const { words, ownWords, untrue, never, decisive, consensus, clientError } = scenarioOf(injection.kind);
    const calls = harm.calls.get(injection) ?? [];
    const refused = notes.calls.filter(
      (call) => call.tag === 'burst' && hasFailed(call) && overlaps(call, injection.from, injection.to),
    );
    const victims = new Set(
      [...calls, ...(clientError === undefined ? refused : [])].map(({ gateway }) => organizationOf(gateway)),
    );
    return {
      ...injection,
      until: calls.reduce((last, { client: { done = last } }) => (done > last ? done : last), injection.to),
      quiet: words === null,
      harm: victims.size > 0,
      words: words?.source ?? null,
      ...(consensus && {
        ownWords: ownWords?.source,
        untrue: untrue?.source,
        never: never?.source,
        decisive: decisive?.source,
        firstHarm: calls[0]?.client.proposed ?? null,
      }),
      seenBy: Object.fromEntries(ORGANIZATIONS.map((name) => [`${name}MSP`, victims.has(name)])),
      ...(words !== null && {
        sides: Object.fromEntries(MEMBERS.map((mspId) => [mspId, sidesOf(injection, mspId, notes.nodes)])),
      }),
      affected: Object.fromEntries([...Map.groupBy(calls, effectOf)].map(([effect, some]) => [effect, idsOf(some)])),
    };
  };
  const expected: Expected = {
    channel: CHANNEL,
    loadFrom: notes.loadFrom,
    healthyMedianMs: harm.healthyMedianMs,
    harmedWithoutFault: idsOf(harm.calls.get(null) ?? []),
    nodes: notes.nodes,
    transactions: notes.calls.map((call) => Object.assign(call, { state: state(call) }, committed.get(call.txId))),
  };
  writeFileSync(join(folder, 'expected.json'), JSON.stringify(expected).replaceAll('{"txId"', '\n{"txId"'));
  writeFileSync(join(folder, 'incidents.json'), JSON.stringify(notes.injections.map(faultOf), null, 1));
}

function idsOf(calls: readonly Call[]): string[] {
  return calls.map(({ txId }) => txId);
}

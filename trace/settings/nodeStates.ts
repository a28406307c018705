import { isDeepStrictEqual } from 'node:util';
import { countUntil } from '#base/countUntil.ts';
import { appendTo } from '#base/getOrMake.ts';
import { MINUTE_MS } from '#base/timeUnits.ts';
import type { PartialIdentity } from '../record/identity.ts';
import type { StoredRecord, TraceRecord } from '../record/record.ts';
import { isSecretName } from '../record/recordedSettings.ts';
import type { GoRole as Role } from '../releases/goKeys.ts';
import { canonicalValue, goSettingsOf } from '../releases/goSettings.ts';
import type { Network } from '../topology/network.ts';
import { nodeOfContainer } from '../topology/nodeOfContainer.ts';

export interface Setting {
  /** As in Fabric's sample files, if FTL knows the setting. A Go peer logs names in lower case. */
  readonly name: string;
  /** In one spelling for all nodes, if FTL knows the setting. `(removed)` is a value that may hold a secret. */
  readonly value: string;
  /** `default` is an assumption: a Go peer does not log a variable that has no key in its file. */
  readonly origin: 'stated' | 'environment' | 'default';
}

/** What a node ran from one of its starts until the next start that changed something. */
export interface NodeState {
  readonly node: string;
  readonly role: Role;
  readonly from: number;
  readonly program: 'go' | 'ftl';
  readonly release: string | undefined;
  /** By lower-case name. Null if the node has not stated its settings. */
  readonly settings: ReadonlyMap<string, Setting> | null;
  /** The record has only the settings that FTL kept before 0.6.0. */
  readonly isPartial: boolean;
  readonly hasEnvironment: boolean;
  /** The ID of the record with the settings, or else of the one with the release. */
  readonly record: string;
}

/** The records of one start are at most this far apart. An orderer opens all its channels between its settings and its release. */
const START_MS = 10 * MINUTE_MS;

const PARTS = ['environment', 'release', 'settings'] as const;
type Part = (typeof PARTS)[number];
const FIELDS = { environment: 'environment', release: 'node_version', settings: 'settings' } as const;
/** The order in which the parts of one start are recorded. */
const ORDER: Record<Role, readonly Part[]> = { peer: PARTS, orderer: ['environment', 'settings', 'release'] };

interface Statement extends StoredRecord {
  readonly at: number;
  readonly part: Part;
}

type Start = { readonly from: number; last: Statement } & Partial<Record<Part, Statement>>;

const partsOf = ({ ftl }: TraceRecord): Part[] => PARTS.filter((part) => ftl[FIELDS[part]] !== undefined);

const roleOf = (record: TraceRecord): Role =>
  (record.ftl.container?.role ?? record.ftl.sender?.kind ?? record['service.type']?.replace('fabric-', '')) ===
  'orderer'
    ? 'orderer'
    : 'peer';

/** The MSP ID is a setting too, so the name of a log decides whose settings these are. */
function writerOf(record: TraceRecord): PartialIdentity {
  const name = record['service.node.name'];
  const self = record.ftl.settings !== undefined && name !== undefined ? undefined : record.ftl.sender;
  return { kind: roleOf(record), ...(name !== undefined && { name }), ...self };
}

/** The states of each node, oldest first. */
export function nodeStatesOf(
  network: Network,
  idOf = (node: PartialIdentity) => network.resolve(node).id,
): ReadonlyMap<string, readonly NodeState[]> {
  const byNode = new Map<string, Statement[]>();
  for (const { id, record } of [...network.factsAt('node.start'), ...network.factsAt('node.identity')]) {
    const { container } = record.ftl;
    for (const part of partsOf(record)) {
      appendTo(byNode, container ? nodeOfContainer(network, container) : idOf(writerOf(record)), {
        id,
        record,
        part,
        at: Date.parse(record['@timestamp']),
      });
    }
  }
  return new Map(Array.from(byNode, ([node, own]) => [node, statesOf(node, own)]));
}

/** The facts in which a node first states another release, other settings or other variables. @param facts sorted by time */
export function firstStatements(facts: readonly StoredRecord[]): Set<StoredRecord> {
  const latest = new Map<string, string>();
  const isNew = (record: TraceRecord, part: Part) => {
    const [key, value] = [
      JSON.stringify([record.ftl.container?.node ?? writerOf(record), part]),
      String(record.ftl[FIELDS[part]]),
    ];
    const before = latest.get(key);
    latest.set(key, value);
    return before !== value;
  };
  return new Set(facts.filter(({ record }) => partsOf(record).filter((part) => isNew(record, part)).length > 0));
}

/** The state at a time; undefined if the node's first known start came later. */
export const stateAt = (states: readonly NodeState[] | undefined, at: number): NodeState | undefined =>
  states?.[countUntil(states, ({ from }) => from <= at) - 1];

function startsOf(role: Role, statements: readonly Statement[]): Start[] {
  const rankOf = ({ part }: Statement) => ORDER[role].indexOf(part);
  const starts: Start[] = [];
  for (const next of statements.toSorted((a, b) => a.at - b.at || rankOf(a) - rankOf(b))) {
    const start = starts.at(-1);
    if (start !== undefined && rankOf(start.last) < rankOf(next) && next.at - start.last.at <= START_MS) {
      Object.assign(start, { [next.part]: next, last: next });
    } else {
      starts.push({ from: next.at, [next.part]: next, last: next });
    }
  }
  return starts;
}

function statesOf(node: string, statements: readonly Statement[]): NodeState[] {
  const role = roleOf(statements[0]!.record);
  const states: NodeState[] = [];
  let known: Partial<Record<Part, Statement | undefined>> = {};
  let previous: unknown;
  for (const start of startsOf(role, statements)) {
    // A Go node's settings are recorded only when they change. Variables hold for one run, but FTL may have missed that run's container.
    const [release, settings, environment] = [
      start.release ?? known.release,
      start.settings ?? known.settings,
      start.environment ?? (start.release?.record.ftl.point === 'node.start' ? undefined : known.environment),
    ];
    const version = release?.record.ftl.node_version?.replace(/^v(?=\d)/, '');
    const program = version?.startsWith('ftl-') ? 'ftl' : 'go';
    // Settings do not carry over from one program to the other.
    const own = start.settings ?? (program === (states.at(-1)?.program ?? program) ? settings : undefined);
    known = { release, settings: own, environment };
    const [stated, variables] = [own?.record.ftl.settings, environment?.record.ftl.environment];
    const current = [version, stated, variables];
    if (!isDeepStrictEqual(current, previous)) {
      const isPartial = own !== undefined && own.record.ftl.settings_rules === undefined;
      const effective = stated && effectiveSettings(role, program === 'go' ? version : null, stated, variables ?? []);
      const record = (start.settings ?? start.last).id;
      const state = { node, role, from: start.from, program, release: version, isPartial, record } as const;
      states.push({ ...state, settings: effective ?? null, hasEnvironment: variables !== undefined });
    }
    previous = current;
  }
  return states;
}

/** @param release of Go Fabric, whose code has defaults for what the node does not state. FTL's nodes state every setting. */
export function effectiveSettings(
  role: Role,
  release: string | undefined | null,
  stated: readonly string[],
  variables: readonly string[],
): ReadonlyMap<string, Setting> {
  const known = goSettingsOf(role, release ?? undefined);
  const settings = new Map<string, Setting>();
  const set = (name: string, value: string, origin: Setting['origin']) => {
    const key = name.toLowerCase();
    const setting = known.get(key);
    // An empty value leaves the default in force.
    if (value !== '' || !settings.has(key) || role === 'orderer') {
      settings.set(key, {
        name: setting?.name ?? name,
        value: setting ? canonicalValue(setting.kind, value) : value,
        origin,
      });
    }
  };
  for (const { name, fallback } of typeof release === 'string' ? known.values() : []) {
    if (fallback !== undefined && !isSecretName(name)) {
      set(name, fallback, 'default');
    }
  }
  for (const [name, value] of variables.map(nameAndValue)) {
    // A variable that the release does not read has no effect.
    if (known.has(name)) {
      set(name, value, 'environment');
    }
  }
  stated.map(nameAndValue).forEach(([name, value]) => set(name, value, 'stated'));
  return settings;
}

const nameAndValue = (line: string): [name: string, value: string] => {
  const at = line.indexOf('=');
  return [line.slice(0, at), line.slice(at + 1)];
};

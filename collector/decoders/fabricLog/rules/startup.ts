import { hash } from 'node:crypto';
import { parse } from 'yaml';
import type { PartialIdentity } from '#trace/record/identity.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import { SETTINGS_RULES } from '#trace/record/recordedSettings.ts';
import type { Entry } from '../entry.ts';
import { isReachable, makeRecord } from '../record.ts';
import { type LoggerRules, ofOrderer, ofPeer, type Outcome } from '../rule.ts';
import type { FabricState } from '../state.ts';
import { readDump } from './settings.ts';

/** Rules for the start of a node, with its name, MSP ID, addresses and release. */
export const startupRules: Readonly<Record<string, LoggerRules>> = {
  nodeCmd: ofPeer([
    { starts: 'Starting peer:', multiline: true, apply: started },
    { starts: 'Peer config with combined core.yaml settings', multiline: true, apply: peerConfig },
    { starts: 'Started peer with ID=[', apply: peerStarted },
  ]),
  'orderer.common.server': ofOrderer([
    { starts: 'Orderer config values:', multiline: true, apply: ordererConfig },
    { starts: 'Starting orderer:', multiline: true, apply: started },
  ]),
};

function started(entry: Entry, state: FabricState): Outcome {
  state.restarted();
  state.isStarting = entry.logger === 'nodeCmd';
  const version = /^ ?Version: (\S{1,64})/m.exec(entry.message)?.[1];
  state.start = {
    time: entry.time,
    level: entry.level,
    logger: entry.logger,
    ...(version === undefined ? {} : { version }),
  };
  // A peer logs its name later, so the start record has to wait.
  return state.isNamed ? startRecords(state) : undefined;
}

/** Returns the start record that was waiting for the node's name. */
export function startRecords(state: FabricState): TraceRecord[] {
  const { start } = state;
  if (start === undefined) {
    return [];
  }
  state.start = undefined;
  return [
    makeRecord(start, state, 'node.start', {
      sender: state.self(),
      ...(start.version === undefined ? {} : { node_version: start.version }),
    }),
  ];
}

/** Returns one record per address. Known facts are omitted. The first record has the settings of a dump, unless they are unchanged. */
function identities(
  entry: Entry,
  state: FabricState,
  identity: PartialIdentity,
  addresses: readonly string[],
): TraceRecord[] {
  const reachable = [...new Set(addresses)].filter(isReachable);
  const records: TraceRecord[] = [];
  const { settings, trait } = readDump(entry.message, identity.kind === 'orderer' ? 'orderer' : 'peer');
  const stated = [...settings, ...Object.values(trait ?? {})];
  const digest = settings.length === 0 ? state.settings : hash('sha256', stated.join('\n'));
  for (const address of reachable.length === 0 ? [undefined] : reachable) {
    const fact = address === undefined ? identity : { ...identity, address };
    const key = `${fact.kind ?? ''}:${fact.msp ?? ''}/${fact.name ?? ''}@${address ?? ''}`;
    const hasChanged = digest !== state.settings;
    state.settings = digest;
    if (state.isNew(key) || hasChanged) {
      const dumped = hasChanged && { settings, settings_rules: SETTINGS_RULES, ...(trait && { trait }) };
      records.push(makeRecord(entry, state, 'node.identity', { sender: fact, ...dumped }));
    }
  }
  return records;
}

function peerConfig(entry: Entry, state: FabricState): Outcome {
  const peer = peerSection(entry.message);
  if (peer === undefined) {
    return 'unreadable';
  }
  // Fabric 2.2 logs the file without the environment variables that override it, so names and addresses may be wrong.
  if (at(peer, 'localMspId') !== undefined) {
    return undefined;
  }
  const msp = textAt(peer, 'localmspid');
  const name = peerName(textAt(peer, 'id'), msp, textAt(peer, 'gossip', 'externalendpoint') ?? textAt(peer, 'address'));
  if (name !== undefined) {
    state.learnName(name);
  }
  const addresses = [
    textAt(peer, 'address'),
    textAt(peer, 'gossip', 'externalendpoint'),
    textAt(peer, 'gossip', 'endpoint'),
  ].filter((text) => text !== undefined);
  const identity = { ...state.self(), kind: 'peer' as const, ...(msp === undefined ? {} : { msp }) };
  return [...startRecords(state), ...identities(entry, state, identity, addresses)];
}

/** `peer.id` in the sample configuration, which is often not changed. */
const SAMPLE_ID = 'jdoe';

/**
 * Returns a unique name for a peer: `peer.id` if it is qualified (`peer0.org1.example.com`). Otherwise, the MSP ID is added, because each
 * organisation may have a `peer0`. The sample ID is replaced by the host name, if there is one.
 */
export function peerName(
  id: string | undefined,
  msp: string | undefined,
  address: string | undefined,
): string | undefined {
  const host = /^([a-z][a-z\d.-]*):\d+$/i.exec(address ?? '')?.[1];
  const hostName = host === undefined || host === 'localhost' ? undefined : host;
  if (id === undefined || id === SAMPLE_ID) {
    return hostName;
  }
  if (id.includes('.') || id === hostName) {
    return id;
  }
  if (hostName?.startsWith(`${id}.`)) {
    return hostName;
  }
  return [id, msp ?? address].filter((part) => part !== undefined).join('@');
}

/** Maximum length, several times the default section. */
const MAX_SECTION = 32_000;

/** Parses the `peer:` section of the configuration dump. The rest is ignored, because it can contain any text. */
function peerSection(message: string): unknown {
  const start = message.indexOf('\npeer:');
  if (start === -1) {
    return undefined;
  }
  const lines = message.slice(start + 1, start + MAX_SECTION).split('\n');
  const end = lines.findIndex((line, index) => index > 0 && /^\S/.test(line));
  try {
    const section = end === 1 ? indented(lines) : lines.slice(0, end === -1 ? undefined : end);
    const parsed: unknown = parse(section.join('\n'), { maxAliasCount: 0 });
    return at(parsed, 'peer');
  } catch {
    return undefined;
  }
}

/** OpenTelemetry's Collector trims lines by default. The keys are sorted, so the keys that name the peer are found by their order. */
function indented(lines: readonly string[]): string[] {
  const own = lines.slice(0, lines.findIndex((line) => line.startsWith('localmspid: ')) + 1);
  const gossip = own.indexOf('gossip:');
  if (gossip === -1) {
    return ['peer:'];
  }
  const first = (key: string, from = gossip) => own.slice(from).find((line) => line.startsWith(`${key}: `)) ?? '';
  return [
    'peer:',
    ...[first('address', 0), first('id'), first('localmspid'), 'gossip:'].map((line) => ` ${line}`),
    ...[first('endpoint'), first('externalendpoint')].map((line) => `  ${line}`),
  ];
}

function at(value: unknown, key: string): unknown {
  return typeof value === 'object' && value !== null && Object.hasOwn(value, key)
    ? (value as Record<string, unknown>)[key]
    : undefined;
}

function textAt(value: unknown, ...path: readonly string[]): string | undefined {
  const inner = path.reduce(at, value);
  return typeof inner === 'string' && inner !== '' && inner.length <= 300 ? inner : undefined;
}

/** Used if the configuration dump is missing, disabled or unusable (Fabric 2.2). */
function peerStarted(entry: Entry, state: FabricState): Outcome {
  state.isStarting = false;
  const match = /^Started peer with ID=\[([^\]]*)\], network ID=\[[^\]]*\], address=\[([^\]]*)\]/.exec(entry.message);
  if (match === null) {
    return 'unreadable';
  }
  if (state.isNamed) {
    return undefined;
  }
  const name = peerName(match[1], undefined, match[2]);
  if (name !== undefined) {
    state.learnName(name);
  }
  // Add the PKI-ID and address that gossip logged before the node's name was known.
  const { pki_id: pkiId, address } = state.membership ?? {};
  const identity = { ...state.self(), kind: 'peer' as const, ...(pkiId === undefined ? {} : { pki_id: pkiId }) };
  return [
    ...startRecords(state),
    ...identities(entry, state, identity, address === undefined ? [match[2] as string] : [address, match[2] as string]),
  ];
}

function ordererConfig(entry: Entry, state: FabricState): Outcome {
  const values = new Map<string, string>();
  for (const [, key, value] of entry.message.matchAll(/^[ \t]*General\.([\w.]+) = "?([^"\n]*?)"?$/gm)) {
    values.set(key!, value!);
  }
  const msp = values.get('LocalMSPID');
  if (msp === undefined) {
    return 'unreadable';
  }
  const name = ordererName((key) => values.get(key));
  if (name !== undefined) {
    state.learnName(name);
  }
  const identity = { ...state.self(), kind: 'orderer' as const, ...(msp === '' ? {} : { msp }) };
  const address = `${values.get('ListenAddress') ?? ''}:${values.get('ListenPort') ?? ''}`;
  return [...startRecords(state), ...identities(entry, state, identity, address.startsWith(':') ? [] : [address])];
}

/**
 * cryptogen, the CA client and most other tools name the folder of an orderer after its certificate.
 * @param general returns a setting of the section `General`
 */
export function ordererName(general: (key: string) => string | undefined): string | undefined {
  return ['LocalMSPDir', 'TLS.Certificate', 'Cluster.ClientCertificate']
    .map((key) => /[/\\]orderers[/\\]([^/\\]+)[/\\]/.exec(`${general(key) ?? ''}/`)?.[1])
    .find((text) => text !== undefined);
}

import { traceAll } from '#test/unit/assembleRecorded.ts';
import { normaliseAddress } from '#trace/topology/address.ts';
import type { Network } from '#trace/topology/network.ts';
import type { Trace } from '#trace/trace.ts';
import { recordsOfCut, wholeCut } from './cut.ts';
import { type CutRecording, readRecording, type Recording } from './recording.ts';

/** The traces of the whole recording, which other tests verify (assembleRecorded.test.ts, twoChannels.test.ts). */
export interface RecordedTruth {
  readonly traces: readonly Trace[];
  /** One trace of each block, by `channel/number`, for the facts that all its transactions share. */
  readonly blocks: ReadonlyMap<string, Trace>;
  /** Peers of each channel. */
  readonly peers: ReadonlyMap<string, ReadonlySet<string>>;
  /** The problems that nodes logged about themselves, and the parties involved. A finding may name them as causes. */
  readonly troubles: { readonly parties: ReadonlySet<string>; isTold(words: string): boolean };
  /** Returns the true participant for any name that a cut may use; undefined for an unknown name. */
  identify(id: string): string | undefined;
}

const known = new Map<CutRecording, RecordedTruth>();

export function truthOf(name: CutRecording): RecordedTruth {
  const before = known.get(name);
  if (before !== undefined) {
    return before;
  }
  const recording = readRecording(name);
  const traced = traceAll(recordsOfCut(recording, wholeCut(recording)));
  const traces = traced.traces.map(({ trace }) => trace);
  const blocks = new Map<string, Trace>();
  const peers = new Map<string, Set<string>>();
  for (const trace of traces) {
    if (trace.block === null) {
      continue;
    }
    const key = `${trace.channel}/${trace.block.number}`;
    if (!blocks.has(key)) {
      blocks.set(key, trace);
    }
    const members = peers.get(trace.channel) ?? new Set<string>();
    peers.set(trace.channel, members);
    for (const { peer } of trace.commits) {
      members.add(peer);
    }
  }
  const aliases = aliasesOf(traced.network, traces, logsOf(name, traced.network));
  const troubles = {
    isTold: (words: string) => isWritten(recording, words),
    parties: new Set(traced.network.events.flatMap(({ node, other }) => (other === null ? [node] : [node, other]))),
  };
  const truth = { traces, blocks, peers, troubles, identify: (id: string) => aliases.get(id) };
  known.set(name, truth);
  return truth;
}

/** Whether a node logged these words outside any transaction. A lasting problem is logged in many wordings, and only some become records. */
function isWritten({ logs }: Recording, words: string): boolean {
  const start = words.slice(0, 60);
  const escaped = JSON.stringify(start).slice(1, -1);
  return logs.some(({ lines }) =>
    lines.all.some(({ text }) => (text.includes(start) || text.includes(escaped)) && !/txid/i.test(text)),
  );
}

/** Maps each log to the node that wrote it, using the log's first records. */
function logsOf(name: CutRecording, network: Network): ReadonlyMap<string, string> {
  const recording = readRecording(name);
  return new Map(
    recording.logs.map(({ name: log }) => {
      const cut = { ...wholeCut(recording), blocks: { peer: null, orderer: null } };
      const own = recordsOfCut(recording, { ...cut, logs: cut.logs.filter((one) => one.log === log) });
      const { record } = own.findLast((stored) => stored.record['service.node.name'] !== undefined)!;
      const kind = record['service.type'] === 'fabric-orderer' ? 'orderer' : 'peer';
      return [log, network.resolve({ kind, name: record['service.node.name']! }).id];
    }),
  );
}

function bareNames(name: string, addresses: readonly string[]): string[] {
  const at = name.indexOf('@');
  const bare = at < 0 ? name : name.slice(0, at);
  return [bare, ...addresses.map((address) => `${bare}@${address}`)];
}

function aliasesOf(
  network: Network,
  traces: readonly Trace[],
  logs: ReadonlyMap<string, string>,
): ReadonlyMap<string, string> {
  const aliases = new Map<string, string>();
  const add = (alias: string, id: string) => {
    const other = aliases.get(alias);
    if (other !== undefined && other !== id) {
      throw new Error(`${alias} is ${other} and ${id}`);
    }
    aliases.set(alias, id);
  };
  for (const { participants } of traces) {
    for (const { id } of participants) {
      add(id, id);
    }
  }
  for (const { id, msp, names, addresses, pkiId, fingerprint } of network.nodes) {
    const handles = [
      id.slice(id.indexOf('/') + 1),
      ...names,
      // A bare `peer.id` is qualified with its MSP or its address in some places, but not in all.
      ...names.flatMap((name) => bareNames(name, addresses)),
      ...addresses.map((address) => normaliseAddress(address) ?? address),
      ...(pkiId === null ? [] : [`pki-id ${pkiId.slice(0, 16)}`]),
      ...(fingerprint === undefined ? [] : [`certificate ${fingerprint.slice(0, 16)}`]),
    ];
    for (const handle of new Set(handles)) {
      add(handle, id);
      add(`${msp}/${handle}`, id);
    }
  }
  for (const [log, id] of logs) {
    add(log, id);
    add(`${id.slice(0, id.indexOf('/'))}/${log}`, id);
  }
  return aliases;
}

import { peer } from '@hyperledger/fabric-protos';
import { inBatches } from '#base/inBatches.ts';
import { DAY_MS } from '#base/timeUnits.ts';
import { catching, recovering } from '#base/tryOr.ts';
import { encodedBytes } from '#collector/blocks/encodedField.ts';
import { channelConfigOf } from '#collector/blocks/networkFacts.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ChannelError } from '#fabric/channel/channelError.ts';
import { type Config, decodeConfig } from '#fabric/channel/configGroup.ts';
import { viewOf } from '#fabric/channel/viewOf.ts';
import { type ChaincodeDefinition, definitionOf } from '#fabric/definitions/chaincodeDefinition.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { sampleTraces } from '#store/sampleTraces.ts';
import type { UserStore } from '#store/traceStore.ts';
import { type KeySet, MAX_KEY_SETS } from '#trace/keys/keySet.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { isLimited } from '#trace/reader.ts';
import type { FtlFields } from '#trace/record/record.ts';
import { nodeStatesOf } from '#trace/settings/nodeStates.ts';
import type { Certificate } from '#trace/topology/certificates.ts';
import type { ChannelHistory } from '#trace/topology/summaries.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { ApiProblem } from '../http/problems.ts';
import { isSystemCall } from './systemCalls.ts';
import type { Member } from './members.ts';
import { TEXTS } from './texts.ts';
import { readGuardedKeys, readWrittenKeys, type WrittenKey } from './writtenKeys.ts';

export const MAX_CALLS = 10_000;

/** The rules of a channel, before or after a change. */
export interface Rules {
  readonly bundle: ChannelBundle;
  readonly definitions: ReadonlyMap<string, ChaincodeDefinition>;
  readonly history: ChannelHistory;
  /** By chaincode: the organisations whose peers do not endorse it, because they have not approved its definition. */
  readonly unapproved?: ReadonlyMap<string, readonly string[]>;
}

export type Call = TraceSummary & { readonly keys: KeySet | undefined; readonly written: readonly WrittenKey[] };
export type Evidence = Awaited<ReturnType<typeof readEvidence>>;

export interface EvidenceOptions {
  /** Only earlier blocks count. */
  readonly until?: number;
  /** A configuration without its block. It counts as the current one, unless the store has the same or a later one. */
  readonly original?: Config | undefined;
}

/** @throws ApiProblem `invalid_request` */
function loadBundle(channel: string, config: Config): ChannelBundle {
  return recovering(
    ChannelError,
    () => ChannelBundle.fromConfig(channel, config),
    ({ message }) => {
      const hash = Buffer.from(config.channelGroup?.values.get('HashingAlgorithm')?.value ?? []);
      const detail = hash.includes('SM3')
        ? TEXTS.sm3({ channel })
        : TEXTS.unloadable({ channel, reason: { quote: message } });
      throw new ApiProblem('invalid_request', { detail });
    },
  );
}

/** Null if the facts lack the whole configuration with this sequence. */
export function storedConfig(facts: readonly FtlFields[], sequence: number): Config | null {
  const fact = facts.findLast(({ config }) => config?.sequence === sequence);
  return fact ? decodeConfig(encodedBytes(fact.encoded)) : null;
}

/** The identities by their IDs. Only the latest certificate of an identity counts, because revoking one that was replaced hurts nobody. */
export function membersOf(
  certificates: readonly Certificate[],
  facts: readonly FtlFields[],
): Map<string | null, Member> {
  const pems = new Map(facts.map(({ certificate, encoded }) => [certificate?.fingerprint, encoded]));
  const members = new Map<string | null, Member>();
  const oldestFirst = certificates.toSorted((a, b) => a.seenAt.localeCompare(b.seenAt));
  for (const { identity: id, msp, role, fingerprint } of oldestFirst) {
    if (id !== null && pems.has(fingerprint)) {
      members.set(id, { id, msp, role, certificate: IdentityView.of(msp, encodedBytes(pems.get(fingerprint))) });
    }
  }
  return members;
}

/** Reads the rules of a channel and their users. @throws ApiProblem `channel_not_found`, `invalid_request` */
export async function readEvidence(
  store: UserStore,
  channel: string,
  { until = Infinity, original }: EvidenceOptions = {},
) {
  const all = (await store.channelHistory(channel)) ?? { configs: [], definitions: [] };
  const isEarlier = ({ block }: { block: number }) => block < until;
  const history = { ...all, configs: all.configs.filter(isEarlier), definitions: all.definitions.filter(isEarlier) };
  const facts = (await store.encodedFacts(channel)).map(({ record }) => record.ftl);
  const storedAt = (sequence = -1) => storedConfig(facts, sequence);
  /** Null if FTL lacks the whole configuration with this sequence, or cannot load it. */
  const bundleAt = (sequence: number) => {
    const config = storedAt(sequence) ?? (original?.sequence === sequence ? original : null);
    return config && catching(ChannelError, () => ChannelBundle.fromConfig(channel, config), null);
  };
  const last = history.configs.at(-1);
  const stored = storedAt(last?.value.sequence);
  const isFromFile =
    original !== undefined && original.sequence >= (last?.value.sequence ?? 0) + Number(stored !== null);
  const current = isFromFile ? original : stored;
  if (current === null) {
    const known = (await store.channels()).flatMap((one) => one.channel || []).join(', ') || '–';
    throw new ApiProblem('channel_not_found', { detail: TEXTS.noConfig({ channel, known }) });
  }
  const bundle = loadBundle(channel, current);
  if (isFromFile && current.sequence !== last?.value.sequence) {
    // The file does not say which block it is from, so it takes the place of the last known one.
    history.configs.push({ block: last?.block ?? 0, at: last?.at ?? '', value: channelConfigOf(viewOf(bundle)) });
  }
  const definitions = new Map<string, ChaincodeDefinition>();
  for (const [name, number] of new Map(history.definitions.map(({ block, value }) => [value.name, block]))) {
    const fact = facts.findLast(({ definition, block }) => definition?.name === name && block?.number === number);
    if (fact) {
      const args = decodeMessage(peer.lifecycle.CommitChaincodeDefinitionArgs, encodedBytes(fact.encoded), name);
      definitions.set(name, definitionOf(args));
    }
  }
  const [nodes, certificates] = await Promise.all([store.nodes(), store.certificates()]);
  const members = membersOf(certificates, facts);
  const calls = await readCalls(store, channel, all.configs.find((one) => !isEarlier(one))?.at);
  const guarded = await readGuardedKeys(store, channel, calls, until);
  const endorsers = new Set(calls.flatMap((call) => call.endorsers));
  const active = new Set([...endorsers, ...calls.flatMap(({ participants }) => participants)]);
  const nodesOf = (role: string, organizations: readonly { mspId: string }[] = []) =>
    organizations.flatMap(({ mspId: msp }): Member[] => {
      const own = nodes.filter(
        ({ id, kind }) =>
          kind === role && mspIdOf(id) === msp && (active.has(id) || role === 'orderer' || calls.length === 0),
      );
      return own.length === 0 ? [{ msp, role }] : own.map(({ id }) => members.get(id) ?? { id, msp, role });
    });
  const peers = nodesOf('peer', bundle.application?.organizations);
  const orderers = nodesOf('orderer', bundle.orderer?.organizations);
  const states = isLimited(store) ? null : nodeStatesOf(await store.network());
  const before: Rules = { bundle, definitions, history };
  return {
    store,
    channel,
    before,
    isFromFile,
    bundleAt,
    nodes,
    certificates,
    members,
    calls,
    guarded,
    peers,
    orderers,
    /** The release that a node runs now, if FTL knows it. */
    releaseOf: (id = '') => states?.get(id)?.at(-1)?.release,
  };
}

/** The successful calls of chaincodes in the channel's last week with traffic, oldest first. A busy week is sampled. */
export async function sampleCalls(store: UserStore, within: { channel: string; to?: string }, most: number) {
  const query = { ...within, state: ['valid', 'query', 'unknown'] as const };
  const [last] = (await store.traces({ ...query, from: new Date(0).toISOString(), limit: 1 })).items;
  const from = new Date((last ? Date.parse(last.startedAt!) : Date.now()) - 7 * DAY_MS).toISOString();
  const traces = (await sampleTraces(store, { ...query, from }, most)).traces.filter(({ chaincode }) => chaincode);
  const keys = new Map<string, KeySet>();
  for await (const some of inBatches(traces, MAX_KEY_SETS)) {
    (await store.keySets(some)).forEach((set) => keys.set(set.txId, set));
  }
  return traces
    .map((one) => Object.assign({ keys: keys.get(one.txId) }, one))
    .toSorted((a, b) => a.startedAt!.localeCompare(b.startedAt!));
}

async function readCalls(store: UserStore, channel: string, to?: string): Promise<Call[]> {
  const calls = await sampleCalls(store, { channel, ...(to && { to }) }, MAX_CALLS);
  const written = await readWrittenKeys(
    store,
    calls.filter((call) => !isSystemCall(call)),
  );
  return calls.map((call) => Object.assign(call, { written: written.get(call) ?? [] }));
}

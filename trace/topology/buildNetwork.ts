import { countUntil } from '#base/countUntil.ts';
import { compareText } from '#base/compareText.ts';
import { redactAll } from '../record/redactRecord.ts';
import type { Identity } from '../record/identity.ts';
import type { StoredRecord } from '../record/record.ts';
import type { ChaincodeDefinition, ChannelConfig } from '../record/recordedNetwork.ts';
import type { LeaderTerm } from './summaries.ts';
import { gossipTerms } from './gossipLeaders.ts';
import { consensusTerms } from './consensusLeaders.ts';
import { consentersOf, type LeaderReport, leaderReportsOf, unnamedConsenter } from './leaderReports.ts';
import type { MemberChange, Network, RefusedSigner, Subscription } from './network.ts';
import { NodeDirectory } from './nodeDirectory.ts';
import { nodeEventsOf } from './nodeEventsOf.ts';
import { type Revocation, revocationsOf } from './revocations.ts';
import { streamBreaksOf } from './streamBreaks.ts';
import { identifyNodes } from './identifyNodes.ts';
import { factsOf } from './nodeGroups.ts';
import { Folds } from './folds.ts';
import { UsedIdentities } from './usedIdentities.ts';
import { memberChangesIn, refusedSignersIn, type Resolve, subscriptionsIn } from './channelLists.ts';

/**
 * Builds the network from its records: identities behind names, addresses and PKI-IDs, leaders, block subscriptions and policies. Pure; the
 * order of the records and duplicates do not matter. The network has no secrets, even if the records do.
 */
export function buildNetwork(facts: readonly StoredRecord[]): Network {
  return networkOf(sortDistinct(redactAll(facts)), new Folds(), () => true);
}

function extend(network: Network, used: UsedIdentities, fresh: readonly StoredRecord[]): Network {
  if (fresh.length === 0) {
    return network;
  }
  const { facts, folds } = network;
  const since = fresh.map(({ record }) => record['@timestamp']).reduce((a, b) => (a < b ? a : b));
  const kept = countUntil(facts, ({ record }) => record['@timestamp'] < since);
  const sorted = facts.slice(0, kept).concat(sortDistinct(facts.slice(kept).concat(redactAll(fresh))));
  return networkOf(sorted, folds.continued(since), (next) => next.adopt(used, since));
}

function networkOf(
  sorted: readonly StoredRecord[],
  folds: Folds,
  mayResume: (used: UsedIdentities) => boolean,
): Network {
  const addressed = folds.firsts('addresses', sorted, ({ record }) => record.ftl.sender?.address);
  const configs = folds.list('configs', sorted, (next) => next.flatMap(({ record }) => record.ftl.config ?? []));
  const nodes = new NodeDirectory(identifyNodes(factsOf(sorted, folds), configs), addressed);
  const used = new UsedIdentities(nodes);
  if (!mayResume(used)) {
    folds.forget();
  }
  const byPoint = folds.groups('points', sorted, ({ record }) => record.ftl.point);
  const byChannel = folds.groups('channels', sorted, ({ record }) => record.ftl.channel);
  const channels = new Map<string, ChannelFacts>();
  for (const [channel, records] of byChannel) {
    if (channel !== undefined) {
      channels.set(channel, channelFacts(channel, records, nodes, used, folds));
    }
  }
  const configsOf = (channel: string) =>
    (channels.get(channel)?.configs ?? []).map(({ block, at, config }) => ({ block, at, value: config }));
  let revocations: readonly Revocation[] | undefined;
  const network: Network = {
    resolve: (partial) => nodes.resolve(partial),
    nodes: nodes.nodes,
    hasSharedNames: nodes.hasSharedNames,
    certified: nodes.certified,
    handles: () => nodes.handles(),
    channels: [...channels.keys()],
    consenters: (channel) => channels.get(channel)?.consenters ?? new Map(),
    facts: sorted,
    factsAt: (point) => byPoint.get(point) ?? [],
    extended: (fresh) => extend(network, used, fresh),
    folds,
    leaders: (channel) => channels.get(channel)?.leaders ?? [],
    leaderReports: (channel) => channels.get(channel)?.leaderReports ?? [],
    consenter: (channel, node) => channels.get(channel)?.consenters.get(node) ?? unnamedConsenter(node),
    subscriptions: (channel) => channels.get(channel)?.subscriptions ?? [],
    memberChanges: (channel) => channels.get(channel)?.memberChanges ?? [],
    definition: (channel, chaincode, block) =>
      lastBelow(channels.get(channel)?.definitions.get(chaincode), block - 1)?.definition ?? null,
    definedBy: (channel, chaincode, block) =>
      channels
        .get(channel)
        ?.definitions.get(chaincode)
        ?.findLast((one) => one.block === block)?.definition ?? null,
    config: (channel, block) => lastBelow(channels.get(channel)?.configs, block)?.config ?? null,
    configs: configsOf,
    refusedSigners: (channel) => channels.get(channel)?.refusedSigners ?? [],
    revocations: () =>
      (revocations ??= [...channels.keys()]
        .flatMap((channel) => revocationsOf(channel, configsOf(channel)))
        .toSorted((a, b) => compareText(a.at, b.at) || compareText(a.channel, b.channel))),
    definitions: (channel) =>
      [...(channels.get(channel)?.definitions.values() ?? [])]
        .flat()
        .map(({ block, at, definition }) => ({ block, at, value: definition }))
        .toSorted((a, b) => a.block - b.block || compareText(a.value.name, b.value.name)),
    approvals: (channel) =>
      folds
        .list(`approvals ${channel}`, byChannel.get(channel) ?? [], approvalsOf)
        .toSorted((a, b) => a.block - b.block),
    beginnings: (channel) => channels.get(channel)?.beginnings ?? [],
    nextBlock: (channel, at) => nextBlock(channels.get(channel)?.changes ?? [], Date.parse(at)),
    events: nodeEventsOf(sorted, used.resolve, folds),
    streamBreaks: streamBreaksOf(byPoint.get('stream.check') ?? [], (partial) => nodes.resolve(partial)),
  };
  return network;
}

interface ChannelFacts {
  readonly leaders: readonly LeaderTerm[];
  readonly leaderReports: readonly LeaderReport[];
  readonly consenters: ReadonlyMap<number, Identity>;
  readonly subscriptions: readonly Subscription[];
  readonly memberChanges: readonly MemberChange[];
  readonly refusedSigners: readonly RefusedSigner[];
  readonly definitions: ReadonlyMap<string, readonly { block: number; at: string; definition: ChaincodeDefinition }[]>;
  readonly configs: readonly { block: number; at: string; config: ChannelConfig }[];
  /** Blocks that changed a definition or the configuration, ascending. Times in milliseconds. */
  readonly changes: readonly PolicyChange[];
  readonly beginnings: readonly string[];
}

interface PolicyChange {
  readonly block: number;
  readonly at: number;
}

function approvalsOf(records: readonly StoredRecord[]): ReturnType<Network['approvals']> {
  return records.flatMap(({ record: { '@timestamp': at, ftl } }) =>
    ftl.approval && ftl.block ? [{ block: ftl.block.number, at, value: ftl.approval }] : [],
  );
}

function beginningsOf(changes: readonly PolicyChange[]): readonly string[] {
  const times = new Set(changes.filter(({ block }) => block === 0).map(({ at }) => at));
  return [...times].toSorted((a, b) => a - b).map((at) => new Date(at).toISOString());
}

/** A block's time is that of the client's request. After this delay, all peers should have committed it. */
const TAKES_EFFECT_MS = 5000;

function nextBlock(changes: readonly PolicyChange[], at: number): number | null {
  const last = changes.findLast((change) => change.at <= at);
  if (last === undefined) {
    return 0;
  }
  return at - last.at < TAKES_EFFECT_MS ? null : last.block + 1;
}

function sortDistinct(records: readonly StoredRecord[]): StoredRecord[] {
  const byId = new Map(Array.from(records, (record) => [record.id, record]));
  return [...byId.values()].toSorted(
    (a, b) => compareText(a.record['@timestamp'], b.record['@timestamp']) || compareText(a.id, b.id),
  );
}

function channelFacts(
  channel: string,
  records: readonly StoredRecord[],
  nodes: NodeDirectory,
  { resolve, startsOf }: UsedIdentities,
  folds: Folds,
): ChannelFacts {
  const listOf = <T>(
    name: string,
    convert: (next: readonly StoredRecord[], resolve: Resolve) => readonly T[],
    basis?: string,
  ) => folds.list(`${name} ${channel}`, records, (next) => convert(next, resolve), basis);
  const rules = listOf('rules', (next) =>
    next.filter(({ record: { ftl } }) => (ftl.definition ?? ftl.config) !== undefined),
  );
  const definitions = new Map<string, { block: number; at: string; definition: ChaincodeDefinition }[]>();
  const configByBlock = new Map<string, { block: number; at: string; config: ChannelConfig }>();
  const changes: PolicyChange[] = [];
  for (const { record } of rules) {
    const { point, block, definition, config } = record.ftl;
    if (point === 'chaincode.definition' && definition && block) {
      const list = definitions.get(definition.name) ?? [];
      const entry = { block: block.number, at: record['@timestamp'], definition };
      // Keep the more detailed record of a block that was imported twice. Earlier releases did not read all of a collection.
      const again = list.findIndex(
        (one) =>
          one.block === entry.block &&
          one.at === entry.at &&
          (detailOf(one.definition) !== detailOf(definition) ||
            JSON.stringify(one.definition) === JSON.stringify(definition)),
      );
      if (again === -1) {
        list.push(entry);
      } else if (detailOf(definition) > detailOf(list[again]!.definition)) {
        list[again] = entry;
      }
      definitions.set(definition.name, list);
    } else if (point === 'channel.config' && config && block) {
      // Keep the longer record of a block that was imported twice, because later releases read more of a configuration.
      const key = `${block.number} ${block.hash} ${config.sequence} ${record['@timestamp']}`;
      const known = configByBlock.get(key);
      if (known === undefined || JSON.stringify(config).length > JSON.stringify(known.config).length) {
        configByBlock.set(key, { block: block.number, at: record['@timestamp'], config });
      }
    }
    if ((definition ?? config) !== undefined && block) {
      changes.push({ block: block.number, at: Date.parse(record['@timestamp']) });
    }
  }
  for (const list of definitions.values()) {
    list.sort((a, b) => a.block - b.block || a.definition.sequence - b.definition.sequence);
  }
  changes.sort((a, b) => a.block - b.block || a.at - b.at);
  const configs = [...configByBlock.values()].toSorted(
    (a, b) => a.block - b.block || a.config.sequence - b.config.sequence,
  );
  const named = consentersOf(
    channel,
    records,
    configs.map(({ config }) => config),
    folds,
  );
  const consenters = new Map(Array.from(named, ([node, partial]) => [node, resolve(partial)]));
  const configAt = (time: string) => (configs.findLast(({ at }) => at <= time) ?? configs[0])?.config;
  const basis = JSON.stringify([rules.length, ...consenters]);
  const leaderReports = listOf('leader reports', (next) => leaderReportsOf(next, consenters, configAt, resolve), basis);
  const leaders = gossipTerms(channel, records, resolve, startsOf, folds)
    .concat(consensusTerms(channel, leaderReports, { startsOf, configAt, folds, basis }))
    .toSorted((a, b) => compareText(a.from, b.from) || compareText(a.node, b.node));
  return {
    leaders,
    leaderReports,
    consenters: new Map(Array.from(named, ([node, partial]) => [node, nodes.resolve(partial)])),
    subscriptions: listOf('subscriptions', subscriptionsIn),
    memberChanges: listOf('member changes', memberChangesIn),
    refusedSigners: listOf('refused signers', refusedSignersIn),
    definitions,
    configs,
    changes,
    beginnings: beginningsOf(changes),
  };
}

/** The last entry whose block is at most `block`; entries ascend by block. */
function lastBelow<T extends { readonly block: number }>(list: readonly T[] | undefined, block: number): T | undefined {
  if (!list) {
    return undefined;
  }
  for (let at = list.length - 1; at >= 0; at--) {
    if (list[at]!.block <= block) {
      return list[at];
    }
  }
  return undefined;
}

/** Ranks how much a record says about its collections: nothing, their members, or also their policies. */
function detailOf({ collections }: ChaincodeDefinition): number {
  const fields = ['policies', 'block_to_live'] as const;
  return collections === undefined ? 0 : 1 + fields.filter((field) => collections.some((one) => field in one)).length;
}

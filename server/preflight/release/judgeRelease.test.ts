import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { decodeConfig, encodeConfig } from '#fabric/channel/configGroup.ts';
import { decodeToJson, encodeFromJson } from '#fabric/channel/json/protolator.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { unpackBlocks } from '#test/kit/blocks/packedBlocks.ts';
import { importedVectors } from '#test/kit/collector/importedRecording.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { withMetrics } from '#trace/checkpoints/metricHistory.ts';
import { ChunkBuilder } from '#trace/metrics/metricChunk.ts';
import { effectiveSettings } from '#trace/settings/nodeStates.ts';
import { render } from '#trace/texts/render.ts';
import { readProposal } from '../proposal.ts';
import { ReleasePreflight } from '../schemas.ts';
import { judgeUpdate } from '../update.ts';
import { legacyLifecycle, negativeTicks, oldConsensus, refusedConfigs } from './channelChecks.ts';
import { judgeRelease } from './judgeRelease.ts';
import { checksBetween } from './releaseChanges.ts';
import { settingChanges } from './settingChanges.ts';
import { simulationLimit } from './simulationLimit.ts';
import { streamPools } from './streamPools.ts';
import { submitAcl } from './submitAcl.ts';
import { type Channel, type Check, type GoNode, readUpgrade, type Upgrade } from './upgrade.ts';

const RECORDING = 'fabric-3.1.6-upgrade';
/** The first node was upgraded just after this time and this block. */
const [UNTIL, LAST_BLOCK] = ['2027-01-08 13:59:46', 60];

let store: TraceStore;
let ofBlocks: TraceStore;
let upgrade: Upgrade;
beforeAll(async () => {
  using folder = temporaryFolder();
  const [logs, blocks] = [join(folder.path, 'logs'), join(folder.path, 'blocks')];
  [logs, blocks].forEach((one) => mkdirSync(one));
  for (const name of readdirSync(vectorPath(RECORDING, 'logs'))) {
    const lines = gunzipSync(readFileSync(vectorPath(RECORDING, 'logs', name)))
      .toString()
      .split('\n');
    const end = lines.findIndex((line) => (/^\S{0,5}(2027-\S+ \S+)/.exec(line)?.[1] ?? '') >= UNTIL);
    writeFileSync(join(logs, name.replace('.gz', '')), `${lines.slice(0, end).join('\n')}\n`);
  }
  unpackBlocks(gunzipSync(readFileSync(vectorPath(RECORDING, 'blocks.gz'))))
    .slice(0, LAST_BLOCK + 1)
    .forEach((bytes, number) => writeFileSync(join(blocks, `mychannel_${number}.pb`), bytes));
  [store, ofBlocks] = [await importedVectors([logs, blocks]), await importedVectors([blocks])];
  upgrade = await readUpgrade(store, '3.1.6');
});
afterAll(() => Promise.all([store.close(), ofBlocks.close()]));

const having = ({ findings }: ReleasePreflight, severity: string) =>
  findings.filter((one) => one.severity === severity).map(({ message }) => message);

describe('the recorded network before its upgrade', () => {
  it('names the caller and the streams that 3.1.6 then refused, and no other harm', async () => {
    const result = ReleasePreflight.parse(await judgeRelease(store, 'v3.1.6'));
    expect(result).toMatchObject({ release: '3.1.6', outcome: 'harmful', isHarmful: true });
    expect(result.nodes.map(({ release }) => release)).toEqual(Array(6).fill('3.1.5'));
    expect(having(result, 'harm')).toEqual([
      expect.stringMatching(
        /of User1@org2\.example\.com on mychannel.*\/Channel\/Application\/Writers.*uses a gateway/,
      ),
      expect.stringMatching(/^orderer1\.example\.com had at least 110 Deliver streams.* above 100 .*DeliverService/),
    ]);
    expect(having(result, 'warning')).toEqual([]);
    expect(result.fixes.map(({ kind }) => kind)).toContain('security');
  });

  it('only warns with blocks alone, which show neither gateways nor releases', async () => {
    const result = await judgeRelease(ofBlocks, '3.1.6');
    expect(result).toMatchObject({ outcome: 'warnings', fixes: [] });
    expect(having(result, 'warning')).toEqual([
      expect.stringMatching(/User1@org2.*cannot see whether it uses a gateway/),
    ]);
    expect(result.notJudged.map(({ message }) => message).join()).toContain('does not know the release');
  });

  it('finds nothing in the release that the nodes run', async () => {
    const { outcome, summary } = await judgeRelease(store, '3.1.5');
    expect([outcome, summary.message]).toEqual(['no_harm_found', expect.stringContaining('already run it')]);
  });

  it("finds that a downgrade to 2.5 lacks the channel's capability, and the orderer's keys", async () => {
    const result = await judgeRelease(store, '2.5');
    expect(result.release).toBe('2.5.17');
    expect(having(result, 'harm')).toEqual([expect.stringContaining('capability V3_0')]);
    expect(having(result, 'warning').join()).toMatch(/BootstrapMethod none.*General\.Throttling.*would return/);
  });

  it.each(['3.1.99', '4', '1.4.12'])(
    'cannot tell for %s, but shows the harm of the nearest known release',
    async (release) => {
      const { outcome, isHarmful, summary } = await judgeRelease(store, release);
      expect([outcome, isHarmful]).toEqual(['unknown', true]);
      expect(summary.message).toMatch(/^FTL cannot tell .* does not know this release/);
    },
  );

  it('only warns of an update that takes gateway/Submit from a caller while no peer checks it', async () => {
    const { config } = edited(/"acls":\{/, '$&"gateway/Submit":{"policy_ref":"/Channel/Application/Admins"},').bundle;
    const severitiesIn = async (one: TraceStore) =>
      (await judgeUpdate(one, readProposal(Buffer.from(encodeConfig(config))), {})).findings
        .filter(({ message }) => message.includes('User1@org1.example.com could no longer use gateway/Submit'))
        .map(({ severity }) => severity);
    expect([await severitiesIn(store), await severitiesIn(ofBlocks)]).toEqual([['warning'], ['harm']]);
  });

  it('refuses a text that is not a release', async () => {
    await expect(judgeRelease(store, 'latest')).rejects.toMatchObject({ code: 'invalid_request' });
  });
});

/** The severities and texts of a check's findings, without what it did not judge. */
async function run(check: Check, changed: Partial<Upgrade>, role?: GoNode['role']): Promise<string[]> {
  const own = { ...upgrade, ...changed };
  const found = await Array.fromAsync(
    check(
      own,
      own.nodes.filter((node) => (role ?? node.role) === node.role),
    ),
  );
  return found
    .filter(({ severity }) => severity !== 'unknown')
    .map(({ severity, text }) => `${severity}: ${render(text).en}`);
}

/** The recorded channel, with a replacement in its configuration's JSON. */
function edited(pattern: RegExp, replacement: string): Channel {
  const channel = upgrade.channels[0]!;
  const json = JSON.stringify(decodeToJson('common.Config', encodeConfig(channel.bundle.config)));
  expect(json).toMatch(pattern);
  const config = decodeConfig(encodeFromJson('common.Config', JSON.parse(json.replace(pattern, replacement))));
  return { ...channel, bundle: ChannelBundle.fromConfig(channel.name, config) };
}

const nodeWith = (role: GoNode['role'], release: string, ...stated: string[]): GoNode => ({
  ...upgrade.nodes.find((node) => node.role === role)!,
  release,
  settings: effectiveSettings(role, release, stated, []),
});

describe("a channel's configuration", () => {
  it('lets a caller submit if the ACL names a policy that it satisfies', async () => {
    const channel = edited(/"acls":\{/, '$&"gateway/Submit":{"policy_ref":"/Channel/Application/Readers"},');
    expect(await run(submitAcl, { channels: [channel] })).toEqual([]);
  });

  it('is harmful with a negative threshold, and a warning if only an earlier one had it', async () => {
    const refused = edited(/"n":1/, '"n":-1');
    expect(await run(refusedConfigs, { channels: [refused] })).toEqual([
      expect.stringMatching(/^error: .* the current/),
    ]);
    const { history } = refused;
    const later = { ...history.configs.at(-1)!, block: 99 };
    const repaired = {
      ...upgrade.channels[0]!,
      history: { ...history, configs: [...history.configs, later] },
      bundleAt: () => refused.bundle,
    };
    expect(await run(refusedConfigs, { channels: [repaired] })).toEqual([
      expect.stringMatching(/^warning: .* an earlier/),
    ]);
  });

  it.each<[string, Check, RegExp, string]>([
    ['a negative TickInterval', negativeTicks, /"tick_interval":"/, '$&-'],
    [
      'the consensus type solo',
      oldConsensus,
      /"type":"etcdraft","metadata":\{"consenters".*?"options":\{.*?\}\}/,
      '"type":"solo"',
    ],
    ['the chaincode lifecycle of Fabric 1', legacyLifecycle, /"V2_5"/, '"V1_4_2"'],
  ])('is harmful with %s', async (words, check, pattern, replacement) => {
    expect(await run(check, {})).toEqual([]);
    const found = await run(check, { channels: [edited(pattern, replacement)] });
    expect(found).toEqual([expect.stringMatching(new RegExp(`^error: .*${words}`))]);
  });
});

const channelsOf = (count: number, peers: number): Channel[] =>
  Array.from({ length: count }, () => ({
    ...upgrade.channels[0]!,
    peers: Array.from({ length: peers }, (_, n) => `Org1MSP/peer${n}`),
  }));

describe("the orderers' pools", () => {
  it.each([
    [10, 15, []],
    [10, 25, [/^warning: .* about 84 .* and 125 after another orderer has failed\. An orderer would refuse/]],
    [10, 50, [/^error: .* about 167 .* and 250 after/]],
  ])('judges %i channels of %i peers on three orderers', async (count, peers, expected) => {
    const found = await run(streamPools, { channels: channelsOf(count, peers), network: null }, 'orderer');
    expect(found).toEqual(expected.map((one) => expect.stringMatching(one)));
  });

  it('uses the limit that an orderer states, and takes -1 as none', async () => {
    const nodes = [nodeWith('orderer', '3.1.6', 'General.Limits.Concurrency.DeliverService=-1')];
    expect(await run(streamPools, { nodes, channels: channelsOf(10, 50) })).toEqual([]);
  });

  it('counts the streams in stored metrics that are still open', async () => {
    const builder = new ChunkBuilder();
    const add = (name: string, value: number, labels = {}) =>
      builder.series({ name, labels: { node: 'orderer2.example.com', ...labels } })!(Date.parse(`${UNTIL}Z`), value);
    add('deliver_streams_opened', 150);
    add('deliver_streams_closed', 20);
    add('grpc_server_stream_requests_received', 80, { method: 'Broadcast' });
    add('grpc_server_stream_requests_completed', 4, { method: 'Broadcast', code: 'OK' });
    add('grpc_server_stream_requests_completed', 6, { method: 'Broadcast', code: 'Canceled' });
    await ofBlocks.append([], (await withMetrics(ofBlocks, builder.chunks)).checkpoints);
    const found = await run(streamPools, { store: ofBlocks }, 'orderer');
    expect(found.filter((one) => one.includes('orderer2'))).toEqual([
      expect.stringMatching(/^error: .* at least 130 Deliver streams/),
      expect.stringMatching(/^warning: .* at least 70 Broadcast streams.*BroadcastPreAuth/),
    ]);
  });
});

describe("a node's settings", () => {
  it('finds the calls that exceed a limit which a peer has in its file, but does not read yet', async () => {
    const nodes = [nodeWith('peer', '3.1.5', 'ledger.state.maxrwsetsize=500')];
    expect(await run(simulationLimit, { nodes })).toContainEqual(
      expect.stringMatching(/^error: .* of basic .* 500 bytes/),
    );
    expect(await run(settingChanges, { nodes })).toContainEqual(
      expect.stringMatching(/take effect: .*maxRWSetSize = 500/),
    );
    expect(await run(simulationLimit, { nodes: [nodeWith('peer', '3.1.5', 'ledger.state.maxrwsetsize=0')] })).toEqual(
      [],
    );
  });

  it('says what a downgrade refuses on an orderer, and ignores on a peer', async () => {
    const nodes = [
      nodeWith(
        'orderer',
        '3.1.6',
        'General.Limits.Concurrency.DeliverService=500',
        'General.MaxConcurrentStreams=2500',
      ),
      nodeWith('peer', '3.1.6', 'ledger.state.maxrwsetsize=500', 'peer.maxconcurrentstreams=2500'),
    ];
    expect((await run(settingChanges, { nodes, target: '3.1.5' })).toSorted()).toEqual([
      expect.stringMatching(/lacks General\.Limits, for which orderer\d\S* had other values/),
      expect.stringMatching(/lacks General\.MaxConcurrentStreams\. Check the files/),
      expect.stringMatching(/would ignore ledger\.state\.maxRWSetSize\.$/),
    ]);
  });

  it('finds the system channel, the Kafka section and the new defaults on the way from 2.5 to 3', async () => {
    const nodes = [
      nodeWith('orderer', '2.5.9', 'General.BootstrapMethod=file', 'Kafka.Retry.ShortInterval=5s'),
      nodeWith('peer', '2.5.9'),
    ];
    const found = await run(settingChanges, { nodes, target: '3.0.0' });
    for (const { check, nodes: concerned } of checksBetween(nodes, '3.0.0', () => true)) {
      found.push(...(await run(check, { nodes: [...concerned], target: '3.0.0' })));
    }
    expect(found.join('\n')).toMatch(/^warning: .* lacks Kafka, [^]*from 1000 to 20000[^]*^error: .*system channel/m);
    expect(found.join('\n')).not.toContain('gateway/Submit');
  });
});

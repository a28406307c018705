import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { computeUpdate } from '#fabric/channel/computeUpdate.ts';
import { encodeConfigUpdate } from '#fabric/channel/configUpdate.ts';
import { configUpdateEnvelope } from '#fabric/client/signConfigUpdate.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { outOf, withPolicies } from '../kit/policies/craftedPolicies.ts';
import { joinArguments, joinOrderer, joinPeers } from './channel.ts';
import { batchSize, type ConfigJson, group, makeUpdate } from './configUpdate.ts';
import { type CommandResult, GoTools } from './goTools.ts';
import { CHANNEL } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { organizationOf } from './organizationOf.ts';
import type { PeerCommand } from './peerCommand.ts';

const PEER = 'peer0.org1.example.com';
const ORDERER = 'orderer.example.com';

interface NewRefusal {
  readonly since: readonly string[];
  readonly ask: Ask;
  readonly words: string;
}

const REFUSED_SINCE: Readonly<Record<string, NewRefusal>> = {
  'a negative tick': {
    since: ['2.5.17', '3.1.6'],
    ask: update((config) => {
      const { metadata } = value(config, 'ConsensusType') as { metadata: { options: object } };
      Object.assign(metadata.options, { tick_interval: '-500ms' });
    }),
    words: 'TickInterval (-500ms) must be positive',
  },
  'a negative threshold': {
    since: ['3.1.6'],
    ask: addedPolicies(1, -1),
    words: 'negative predicate -1',
  },
  'more than 100,000 elements': {
    since: ['3.1.6'],
    ask: addedPolicies(100_000, 0),
    words: 'more than the maximum supported 100000 entries',
  },
};

const cases = (await GoTools.all()).map((tools) => [tools.release, tools] as const);

describe.each(cases)("FTL's orderer refuses requests with the same messages as Go's (%s)", (_, tools) => {
  const networks: InteropNetwork[] = [];

  beforeAll(async () => {
    for (const maker of ['ours', 'go'] as const) {
      const network = await InteropNetwork.start(tools, {
        material: 'ours',
        nodes: { [ORDERER]: maker },
        organizations: { Org1: 1, Org2: 1 },
        members: ['Org1'],
      });
      networks.push(network);
      await joinOrderer(network);
      await joinPeers(network, PEER);
    }
  });
  afterAll(async () => {
    await Promise.all(networks.map((network) => network[Symbol.asyncDispose]()));
  });

  const asked: Readonly<Record<string, Ask>> = {
    'a channel that is not there': osnadmin('list', '--channelID', 'stranger'),
    'a channel name that is none': osnadmin('list', '--channelID', 'No Channel'),
    'removing a channel that is not there': osnadmin('remove', '--channelID', 'stranger'),
    'a channel that it is in already': (network) => network.osnadmin(joinArguments(network)),
    'a block of another channel': (network) =>
      network.osnadmin(['join', '--channelID', 'stranger', '--config-block', network.folder.genesisBlock(CHANNEL)]),
    'what is no block': (network) =>
      network.osnadmin(['join', '--channelID', 'stranger', '--config-block', network.folder.layout]),
    'an empty block': (network) => {
      writeFileSync(network.file('empty.block'), '');
      return network.osnadmin(['join', '--channelID', 'stranger', '--config-block', network.file('empty.block')]);
    },
    'a block from a channel that is not there': fetch('newest', 'stranger'),
    'a block to an organisation that is not in the channel': fetch('newest', CHANNEL, 'peer0.org2.example.com'),
    'an update of no channel': smallerBatches((network) => network.ordererAdmin, 'stranger'),
    'an update by an organisation that is not in the channel': smallerBatches((network) =>
      network.peerOf('peer0.org2.example.com'),
    ),
    'consensus without consenters': update((config) => {
      (value(config, 'ConsensusType') as { metadata: { consenters: unknown[] } }).metadata.consenters = [];
    }),
    'an update by somebody who may not': smallerBatches((network) => network.peerOf(PEER)),
    'blocks without transactions': update((config) => {
      batchSize(config)['max_message_count'] = 0;
    }),
    'more bytes preferred than allowed': update((config) => {
      batchSize(config)['preferred_max_bytes'] = 2_000_000_000;
    }),
    'no bytes preferred': update((config) => {
      batchSize(config)['preferred_max_bytes'] = 0;
    }),
    'no bytes allowed': update((config) => {
      batchSize(config)['absolute_max_bytes'] = 0;
    }),
    'a timeout that is none': timeout('soon'),
    'a timeout without a unit': timeout('2'),
    'a timeout in a unit that nobody has': timeout('1m2fortnights'),
    'no timeout': timeout('0s'),
    'a timeout before the batch begins': timeout('-1m2.5s'),
    'a hash that nobody has': update((config) => {
      Object.assign(config.channel_group.values['HashingAlgorithm']?.value as object, { name: 'MD5' });
    }),
    'a capability that nobody has': update((config) => {
      (value(config, 'Capabilities') as { capabilities: Record<string, object> }).capabilities['V9_9'] = {};
    }),
    'a capability of the channel that nobody has': update((config) => {
      const capabilities = config.channel_group.values['Capabilities']?.value as { capabilities: object };
      Object.assign(capabilities.capabilities, { V9_9: {} });
    }),
    'an application without organisations, by the ordering service': update((config) => {
      group(config.channel_group, 'Application').groups = {};
    }),
  };

  it.each(Object.entries(asked))('%s', async (__, ask) => {
    const [ours, go] = (await Promise.all(networks.map(ask))).map(said);
    expect(ours).toEqual(go);
    expect(go?.said).not.toBe('');
  });

  // These come last, because an orderer of an older release applies them.
  it.each(Object.entries(REFUSED_SINCE))('%s', async (__, { since, ask, words }) => {
    const [ours, go] = (await Promise.all(networks.map(ask))).map(said);
    expect(ours?.said).toContain(words);
    expect(go).toMatchObject(tools.hasFixOf(...since) ? ours! : { status: 0 });
  });
});

function value(config: ConfigJson, name: string): unknown {
  return group(config.channel_group, 'Orderer').values[name]?.value;
}

/** Sends an update that adds policies with this threshold to the orderer's section. configtxlator would take minutes for a large one. */
function addedPolicies(count: number, threshold: number): Ask {
  return async (network) => {
    const policy = outOf(threshold);
    const added = Array.from({ length: count }, (_, at): [string, Uint8Array] => [`P${count + at}`, policy]);
    const [block, file] = [network.file('config.block'), network.file('update.tx')];
    await network.ordererAdmin.run('channel', 'fetch', 'config', block, '-c', CHANNEL, ...network.ordererFlags);
    const { config } = ChannelBundle.fromBlock(BlockView.fromBytes(readFileSync(block)));
    const configUpdate = encodeConfigUpdate(computeUpdate(CHANNEL, config, withPolicies(config, ['Orderer'], added)));
    const { client } = organizationOf(network, 'Orderer');
    writeFileSync(file, await configUpdateEnvelope(CHANNEL, { configUpdate, signatures: [] }, client));
    return network.ordererAdmin.attempt(['channel', 'update', '-f', file, '-c', CHANNEL, ...network.ordererFlags]);
  };
}

type Ask = (network: InteropNetwork) => Promise<CommandResult>;

function osnadmin(...args: readonly string[]): Ask {
  return (network) => network.osnadmin(args);
}

function fetch(which: string, channel: string, host = PEER): Ask {
  return (network) => {
    const what = ['channel', 'fetch', which, network.file('none.block'), '-c', channel];
    return network.peerOf(host).attempt([...what, ...network.ordererFlags]);
  };
}

/** Sends a configuration update as the ordering service's administrator. */
function update(
  change: (config: ConfigJson) => void,
  by: (network: InteropNetwork) => PeerCommand = (network) => network.ordererAdmin,
  channel = CHANNEL,
): Ask {
  return async (network) => {
    const file = await makeUpdate(network, network.peerOf(PEER), change);
    return by(network).attempt(['channel', 'update', '-f', file, '-c', channel, ...network.ordererFlags]);
  };
}

function timeout(text: string): Ask {
  return update((config) => {
    Object.assign(value(config, 'BatchTimeout') as object, { timeout: text });
  });
}

function smallerBatches(by: (network: InteropNetwork) => PeerCommand, channel = CHANNEL): Ask {
  return update(
    (config) => {
      batchSize(config)['max_message_count'] = 3;
    },
    by,
    channel,
  );
}

/** Returns a command's result without the details that differ between networks. */
function said({ status, stdout, stderr }: CommandResult): { readonly status: number; readonly said: string } {
  const text = `${stdout}${stderr}`
    .replaceAll(/127\.0\.0\.1:\d+/g, 'ADDRESS')
    .replaceAll(/\b[0-9a-f]{64}\b/g, 'HASH')
    .replaceAll(/Adjusting keepalive.*\n/g, '');
  return { status, said: text };
}

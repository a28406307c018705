import { expect, it } from 'vitest';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { ConfigGroup } from '#fabric/channel/configGroup.ts';
import { encodeConfigUpdate } from '#fabric/channel/configUpdate.ts';
import { configUpdateEnvelope } from '#fabric/client/signConfigUpdate.ts';
import { makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { checkMaintenance } from './maintenanceFilter.ts';

const { client } = makeOrganization('Org1MSP', 'peer');
const NOTHING = new Uint8Array(0);

interface Section {
  readonly type?: string;
  readonly maintenance?: boolean;
  readonly metadata?: number;
  readonly mayMigrate?: boolean;
}

const bundleOf = ({
  type = 'etcdraft',
  maintenance = false,
  metadata = 0,
  mayMigrate = true,
}: Section): ChannelBundle =>
  ({
    orderer: {
      consensusType: type,
      maintenance,
      consensusMetadata: Uint8Array.of(metadata),
      capabilities: { consensusTypeMigration: mayMigrate },
    },
  }) as unknown as ChannelBundle;

const value = { version: 1, value: NOTHING, modPolicy: '', unknown: NOTHING };
function group(values: readonly string[], groups: Readonly<Record<string, ConfigGroup>> = {}): ConfigGroup {
  return {
    version: 0,
    groups: new Map(Object.entries(groups)),
    values: new Map(values.map((name) => [name, value])),
    policies: new Map(),
    modPolicy: '',
    unknown: NOTHING,
  };
}
const CONSENSUS_ALONE = group([], { Orderer: group(['ConsensusType']) });

async function refusal(
  from: Section,
  to: Section,
  writeSet: ConfigGroup | null = CONSENSUS_ALONE,
): Promise<string | null> {
  const configUpdate = encodeConfigUpdate({ channelId: 'c', readSet: null, writeSet });
  const update = await configUpdateEnvelope('c', { configUpdate, signatures: [] }, client);
  try {
    checkMaintenance({ now: bundleOf(from), next: bundleOf(to), update }, new Set(['BFT']));
    return null;
  } catch (error) {
    return (error as Error).message.replace('config transaction inspection failed: ', '');
  }
}

const [NORMAL, MAINTENANCE] = [{}, { maintenance: true }] as const;
const BFT = { type: 'BFT', maintenance: true } as const;

// The messages are those of Fabric's orderer/common/msgprocessor/maintenancefilter.go, `inspect`.
it.each<readonly [from: Section, to: Section, refused: string | null]>([
  [NORMAL, NORMAL, null],
  [NORMAL, { metadata: 1 }, null],
  [NORMAL, MAINTENANCE, null],
  [MAINTENANCE, NORMAL, null],
  [MAINTENANCE, BFT, null],
  [
    NORMAL,
    BFT,
    'attempted to change ConsensusType.Type from etcdraft to BFT, but ConsensusType.State is changing from STATE_NORMAL to STATE_MAINTENANCE',
  ],
  [
    NORMAL,
    { maintenance: true, metadata: 1 },
    'attempted to change ConsensusType.Metadata, but ConsensusType.State is changing from STATE_NORMAL to STATE_MAINTENANCE',
  ],
  [
    NORMAL,
    { type: 'BFT' },
    'attempted to change consensus type from etcdraft to BFT, but current config ConsensusType.State is not in maintenance mode',
  ],
  [
    MAINTENANCE,
    { type: 'kafka', maintenance: true },
    'attempted to change consensus type from etcdraft to kafka, transition not supported',
  ],
  [{ mayMigrate: false }, { metadata: 1 }, null],
  [
    { mayMigrate: false },
    MAINTENANCE,
    'next config attempted to change ConsensusType.State to STATE_MAINTENANCE, but capability is disabled',
  ],
  [
    { mayMigrate: false },
    { type: 'BFT' },
    'next config attempted to change ConsensusType.Type from etcdraft to BFT, but capability is disabled',
  ],
])('validates a change of the consensus from %j to %j: %s', async (from, to, refused) => {
  expect(await refusal(from, to)).toBe(refused);
});

// The cases follow `ensureConsensusTypeChangeOnly` in Fabric's maintenancefilter.go.
it.each<readonly [writeSet: ConfigGroup | null, refused: string]>([
  [null, 'config update contains no changes'],
  [group([]), 'config update contains no changes'],
  [group(['Capabilities'], { Orderer: group([]) }), 'config update contains changes to values in group Channel'],
  [group([], { Orderer: group([]), Application: group([]) }), 'config update contains changes to more than one group'],
  [group([], { Application: group([]) }), 'update does not contain the Orderer group'],
  [
    group([], { Orderer: group(['ConsensusType'], { OrdererMSP: group([]) }) }),
    'config update contains changes to groups within the Orderer group',
  ],
  [group([], { Orderer: group(['BatchSize']) }), 'config update does not contain the ConsensusType value'],
  [
    group([], { Orderer: group(['ConsensusType', 'BatchSize']) }),
    'config update contain more then just the ConsensusType value in the Orderer group',
  ],
])('the update that enters maintenance mode may change nothing else (%#): %s', async (writeSet, refused) => {
  expect(await refusal(NORMAL, MAINTENANCE, writeSet)).toBe(refused);
  expect(await refusal(NORMAL, NORMAL, writeSet)).toBeNull();
});

it('a configuration must have an Orderer section', () => {
  const none = { orderer: null } as unknown as ChannelBundle;
  for (const [now, next, which] of [
    [none, bundleOf({}), 'current'],
    [bundleOf({}), none, 'next'],
  ] as const) {
    expect(() => checkMaintenance({ now, next, update: NOTHING }, new Set())).toThrow(
      `${which} config is missing orderer`,
    );
  }
});

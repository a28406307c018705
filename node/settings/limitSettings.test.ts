import { describe, expect, it } from 'vitest';
import { CORE_KEYS } from './coreKeys.ts';
import { FabricConfig } from './fabricConfig.ts';
import { ORDERER_KEYS } from './ordererKeys.ts';
import { ordererSettings } from './ordererSettings.ts';
import { peerSettings } from './peerSettings.ts';

type Environment = Readonly<Record<string, string>>;

const MIB = 1024 * 1024;
const POOL = 'ORDERER_GENERAL_LIMITS_CONCURRENCY_';
const WITHOUT_FILE = { workingFolder: '/', file: null };
const orderer = (environment: Environment) =>
  ordererSettings(FabricConfig.load({ name: 'orderer', keys: ORDERER_KEYS, environment, ...WITHOUT_FILE }));
const peer = (environment: Environment) =>
  peerSettings(FabricConfig.load({ name: 'core', keys: CORE_KEYS, environment, ...WITHOUT_FILE }), {});

describe("an orderer's limits", () => {
  it("have Fabric's defaults, also for the value 0", () => {
    const zeros = {
      [`${POOL}DELIVERSERVICE`]: '0',
      [`${POOL}CLUSTERREPLICATION`]: '0',
      ORDERER_GENERAL_LIMITS_DELIVERSEEKTIMEOUT: '0s',
      ORDERER_GENERAL_MAXCONCURRENTSTREAMS: '0',
    };
    for (const environment of [{}, zeros]) {
      expect(orderer(environment)).toMatchObject({
        maxConcurrentStreams: 2500,
        limits: {
          deliver: { seekTimeoutMs: 30_000, preAuth: 500, block: 100, header: 1000, replication: Infinity },
          broadcast: { preAuth: 64, active: 2500 },
        },
      });
    }
  });

  it('are turned off by -1, and refuse lower values', () => {
    const off = { [`${POOL}DELIVERSERVICE`]: '-1', ORDERER_GENERAL_LIMITS_DELIVERSEEKTIMEOUT: '-1s' };
    expect(orderer(off).limits.deliver).toMatchObject({ block: Infinity, seekTimeoutMs: Infinity });
    expect(() => orderer({ [`${POOL}BROADCASTPREAUTH`]: '-2' })).toThrow('BroadcastPreAuth must be -1 (unlimited)');
    expect(() => orderer({ ORDERER_GENERAL_MAXCONCURRENTSTREAMS: String(2 ** 32) })).toThrow('at most 4294967295');
  });
});

describe("a peer's limits", () => {
  it.each([
    [{}, 250 * MIB, 1000 * MIB],
    [{ CORE_PEER_MAXRECVMSGSIZE: '1001' }, 2502, 10_008],
    [{ CORE_PEER_GOSSIP_MAXRECVBYTESINFLIGHT: '10' }, 10, 40],
    [{ CORE_PEER_GOSSIP_MAXRECVBYTESINFLIGHT: '0' }, Infinity, 1000 * MIB],
    [{ CORE_PEER_GOSSIP_MAXRECVBYTESTOTAL: '-1' }, 250 * MIB, Infinity],
  ])('for gossip follow %j', (environment, perConnection, total) => {
    expect(peer(environment).gossip.connection.receiveBytes).toEqual({ perConnection, total });
  });

  it('for read-write sets are turned off by 0, but not by a mistyped value', () => {
    expect(peer({}).maxReadWriteSetBytes).toBe(100 * MIB);
    expect(peer({ CORE_LEDGER_STATE_MAXRWSETSIZE: '0' }).maxReadWriteSetBytes).toBe(Infinity);
    expect(() => peer({ CORE_LEDGER_STATE_MAXRWSETSIZE: 'much' })).toThrow('not a valid integer');
  });
});

import { orderer } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { VERSIONS, vendoredBlocks } from '#test/kit/blocks/recordedBlocks.ts';
import { bundleOf, OrdererNetwork } from '#test/kit/orderer/ordererNetwork.ts';
import { checkedRaftMetadata, hasPublicKeyOf } from './raftMetadata.ts';

const consenterIndex = (consenters: readonly orderer.etcdraft.Consenter[], own: Certificate): number =>
  consenters.findIndex((one) => hasPublicKeyOf(one.getServerTlsCert_asU8(), own));

describe.each(VERSIONS)('the configuration of a Go network (%s)', (version) => {
  const { blocks } = vendoredBlocks(version);
  const bundle = ChannelBundle.fromBlock(BlockView.fromBytes((blocks[0] as (typeof blocks)[0]).bytes));

  it('reads consenters with valid certificates, and finds each consenter in the list by its certificate', () => {
    const consenters = checkedRaftMetadata(bundle).getConsentersList();
    expect(consenters.length).toBeGreaterThan(0);
    for (const [index, consenter] of consenters.entries()) {
      expect(consenterIndex(consenters, Certificate.fromPem(consenter.getServerTlsCert_asU8()))).toBe(index);
    }
    expect(consenterIndex(consenters, new OrdererNetwork().server.certificate)).toBe(-1);
  });
});

describe('a configuration of etcdraft', () => {
  const network = new OrdererNetwork();

  it('accepts consenters whose certificates have expired, or are not valid yet', () => {
    for (const [notBefore, notAfter] of [
      ['2001-01-01', '2002-01-01'],
      ['2090-01-01', '2091-01-01'],
    ] as const) {
      const tls = { notBefore: new Date(notBefore), notAfter: new Date(notAfter) };
      const genesis = network.genesis({}, [network.tlsHolder('orderer0', tls)]);
      expect(checkedRaftMetadata(bundleOf(genesis)).getConsentersList()).toHaveLength(1);
    }
  });

  it('refuses a configuration with a duplicate consenter or invalid options', () => {
    const twice = network.genesis({}, [network.server, network.server]);
    expect(() => checkedRaftMetadata(bundleOf(twice))).toThrow('duplicate consenter: orderer1.example.com:7050');
    const none = network.genesis({ maxInflightBlocks: 0 });
    expect(() => checkedRaftMetadata(bundleOf(none))).toThrow(
      'none of HeartbeatTick (1), ElectionTick (10) and MaxInflightBlocks (0) can be zero',
    );
  });
});

const { etcdraft } = orderer;
type Options = readonly [tick: string, election: number, heartbeat: number, inflight: number];

/** The error that this metadata causes. There is always an error if it lists no consenters. */
function errorOf(options: Options | null, serverTlsCert?: Uint8Array): string {
  const metadata = new etcdraft.ConfigMetadata();
  if (options !== null) {
    const message = new etcdraft.Options();
    message.setTickInterval(options[0]);
    message.setElectionTick(options[1]);
    message.setHeartbeatTick(options[2]);
    message.setMaxInflightBlocks(options[3]);
    metadata.setOptions(message);
  }
  if (serverTlsCert !== undefined) {
    const consenter = new etcdraft.Consenter();
    consenter.setServerTlsCert(serverTlsCert);
    metadata.addConsenters(consenter);
  }
  return checkedError(() => metadata);
}

function checkedError(raftMetadata: () => unknown): string {
  const bundle = { orderer: { consensusType: 'other', organizations: [], raftMetadata } } as unknown as ChannelBundle;
  try {
    checkedRaftMetadata(bundle);
    return 'none';
  } catch (error) {
    return (error as Error).message;
  }
}

// Fabric, orderer/consensus/etcdraft/util.go, `validateConsenterTLSCerts` and `VerifyConfigMetadata`.
it.each<readonly [options: Options | null, error: string]>([
  [['500ms', 10, 1, 5], 'empty consenter set'],
  [['1ns', 2, 1, 1], 'empty consenter set'],
  [null, 'nil Raft config metadata options'],
  [['500ms', 0, 1, 5], 'none of HeartbeatTick (1), ElectionTick (0) and MaxInflightBlocks (5) can be zero'],
  [['500ms', 10, 0, 5], 'none of HeartbeatTick (0), ElectionTick (10) and MaxInflightBlocks (5) can be zero'],
  [['500ms', 5, 5, 5], 'ElectionTick (5) must be greater than HeartbeatTick (5)'],
  [['soon', 10, 1, 5], 'failed to parse TickInterval (soon) to time duration'],
  [['0s', 10, 1, 5], 'TickInterval (0s) must be positive'],
  [['-500ms', 10, 1, 5], 'TickInterval (-500ms) must be positive'],
])('validates the etcdraft options %j: %s', (options, error) => {
  expect(errorOf(options)).toBe(error);
});

const broken = (): never => {
  throw new ProtoError('malformed', 'etcdraft.ConfigMetadata', 'cut off');
};

it('requires readable etcdraft metadata with readable certificates', () => {
  expect(checkedError(() => null)).toBe('consensus type other is not etcdraft');
  expect(checkedError(broken)).toContain('failed to unmarshal etcdraft metadata configuration');
  expect(errorOf(['500ms', 10, 1, 5], Uint8Array.of(1))).toContain('has invalid certificate: parsing tls client cert');
});

it('finds a consenter that is listed after one with an unreadable certificate', () => {
  const { server } = new OrdererNetwork();
  const consenters = [Uint8Array.of(1), server.pem].map((pem) => {
    const consenter = new etcdraft.Consenter();
    consenter.setServerTlsCert(pem);
    return consenter;
  });
  expect(consenterIndex(consenters, server.certificate)).toBe(1);
});

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { discovery } from '@hyperledger/fabric-protos';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { discoveryRequest, missingEndorsers } from '#fabric/client/discovery.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { readSigner } from '#fabric/msp/mspFolder.ts';
import { keyPolicyQuery, MALFORMED_KEY_POLICIES } from '../kit/discovery/keyPolicies.ts';
import { deploy, joinOrderer, joinPeers } from './channel.ts';
import { discoverAt } from './discoverCommand.ts';
import { GoTools } from './goTools.ts';
import { CHANNEL } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { serveChaincode } from './serviceChaincode.ts';
import { until } from './until.ts';

const CONTRACT = fileURLToPath(new URL('../chaincode/contract', import.meta.url));
const [OURS, GO, OTHER] = ['peer0.org1.example.com', 'peer1.org1.example.com', 'peer0.org2.example.com'] as const;

interface ListedPeer {
  readonly MSPID: string;
  readonly Endpoint: string;
}

interface Descriptor {
  readonly EndorsersByGroups: Readonly<Record<string, readonly ListedPeer[]>>;
  readonly Layouts: readonly { readonly quantities_by_group: Readonly<Record<string, number>> }[];
}

const byEndpoint = (peers: readonly ListedPeer[]): readonly ListedPeer[] =>
  peers.toSorted((one, other) => (one.Endpoint < other.Endpoint ? -1 : 1));

/** Returns the layouts with organisations in place of group names, which are arbitrary. */
function layoutsOf({ EndorsersByGroups: groups, Layouts }: Descriptor): readonly object[] {
  return Layouts.map(({ quantities_by_group: quantities }) =>
    Object.fromEntries(
      Object.entries(quantities).map(([group, count]) => [
        groups[group]?.[0]?.MSPID,
        { count, peers: byEndpoint(groups[group] ?? []) },
      ]),
    ),
  );
}

const all = await GoTools.all();

describe.each(all)("Discovery at FTL's and Go's peers of one channel ($release)", (tools) => {
  let network: InteropNetwork;
  const stack = new AsyncDisposableStack();

  beforeAll(async () => {
    network = stack.use(
      await InteropNetwork.start(tools, {
        material: 'ours',
        nodes: { [GO]: 'go', [OTHER]: 'go' },
        organizations: { Org1: 2, Org2: 1 },
      }),
    );
    await joinOrderer(network);
    await joinPeers(network, OURS, GO, OTHER);
    const every = await serveChaincode(network, stack, { name: 'every', folder: CONTRACT });
    await deploy(network, { ...every, hosts: [OURS, OTHER], definition: ['--sequence', '1'] });
    await network.peerOf(GO).run('lifecycle', 'chaincode', 'install', every.packageFile);
  });
  afterAll(() => stack.disposeAsync());

  const atBoth = (...command: [string, ...string[]]): Promise<readonly [unknown, unknown]> =>
    Promise.all([discoverAt(network, OURS, command), discoverAt(network, GO, command)]);

  it.each([[[]], [['--channel', CHANNEL]]])('lists the same peers (%s)', async (args) => {
    let answers: readonly (readonly ListedPeer[])[] = [];
    await until('both know all peers, and their height', async () => {
      answers = ((await atBoth('peers', ...args)) as typeof answers).map(byEndpoint);
      return isDeepStrictEqual(answers[0], answers[1]) && answers[0]?.length === 3;
    });
    expect(answers[0]).toHaveLength(3);
  });

  it('shows the same configuration', async () => {
    const [ours, go] = await atBoth('config', '--channel', CHANNEL);
    expect(ours).toEqual(go);
    expect(ours).toMatchObject({ msps: { Org1MSP: {} }, orderers: { OrdererMSP: { endpoint: [{}] } } });
  });

  function adminAt(host: string) {
    const organization = network.organization('Org1');
    const paths = network.folder.organization(organization);
    const address = `127.0.0.1:${organization.peers.find((one) => one.host === host)?.port}`;
    const client = connect({ address, tlsRoots: readFileSync(paths.tlsCaCertificate) });
    stack.defer(() => client.close());
    return { client, signer: readSigner(paths.user('Admin').msp, organization.mspId) };
  }

  // Go's source has a check of the TLS binding, but its peer never enables that check, and its `discover` would fail it.
  it.each([OURS, GO])('does not bind a request to a TLS certificate without mutual TLS (%s)', async (host) => {
    const { client, signer } = adminAt(host);
    expect(await missingEndorsers(client, { channelId: CHANNEL, chaincode: 'every' }, signer)).toBeNull();
  });

  // An older Go peer hangs or crashes on these.
  it.each(tools.isAtLeast('3.1.6') ? [OURS, GO] : [OURS])('refuses malformed key policies (%s)', async (host) => {
    const { client, signer } = adminAt(host);
    for (const [policy, reason] of MALFORMED_KEY_POLICIES) {
      const request = await discoveryRequest(keyPolicyQuery(CHANNEL, 'every', policy), signer);
      const answer = discovery.Response.deserializeBinary(await client.unary('/discovery.Discovery/Discover', request));
      expect(answer.getResultsList()[0]?.getError()?.getContent()).toBe(
        `invalid key policy 1 of chaincode every: ${reason}`,
      );
    }
  });

  it('finds the same endorsers', async () => {
    let [ours, go]: (readonly object[] | undefined)[] = [];
    // The responses contain ledger heights, which gossip may not have delivered yet.
    await until('both have heard the same heights', async () => {
      const answers = await atBoth('endorsers', '--channel', CHANNEL, '--chaincode', 'every');
      [ours, go] = answers.map((answer) => layoutsOf((answer as [Descriptor])[0]));
      return isDeepStrictEqual(ours, go);
    });
    expect(ours).toEqual(go);
    expect(ours).toMatchObject([{ Org1MSP: { count: 1 }, Org2MSP: { count: 1 } }]);
  });
});

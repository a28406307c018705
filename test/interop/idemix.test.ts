import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { broadcast } from '#fabric/client/broadcast.ts';
import { deliverBlocks } from '#fabric/client/deliverClient.ts';
import { missingEndorsers } from '#fabric/client/discovery.ts';
import { processProposal } from '#fabric/client/endorse.ts';
import { GatewayClient } from '#fabric/client/gateway.ts';
import { createProposal, type Proposal, signProposal } from '#fabric/client/proposal.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import { OLDER_RELEASES } from '#fabric/validation/ruleSets.ts';
import type { Tree } from '../kit/channel/ownChannel.ts';
import { credentialSigner } from '../kit/idemix/credentialSigner.ts';
import { flipped, withValue } from '../kit/idemix/changes.ts';
import { MATERIAL } from '../kit/idemix/material.ts';
import { TestRevocationAuthority } from '../kit/idemix/revocationAuthority.ts';
import {
  type Accepted,
  anonymousOrganization,
  CREATORS,
  endorsedWrite,
  ENDORSERS,
  POLICIES,
} from '../kit/idemix/transactions.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { makeUpdate } from './configUpdate.ts';
import { GoTools } from './goTools.ts';
import { CHANNEL } from './interopLayout.ts';
import { type IdemixNetwork, PEERS, startIdemixNetwork } from './idemixNetwork.ts';
import { onlyFrom } from './releasesFrom.ts';

const cases = (await GoTools.all()).map((tools) => [tools.release, tools] as const);

/** Whether the call succeeds. An error that is not about access is returned, so that it shows in the comparison. */
const isGranted = (call: Promise<unknown>): Promise<boolean | string> =>
  call.then(
    () => true,
    (error: unknown) =>
      /access denied|FORBIDDEN|PERMISSION_DENIED|failed evaluating policy/i.test(String(error)) ? false : String(error),
  );

const open = ({ channel_group: root }: Tree) => {
  root.policies.Writers.policy = { type: 1, value: { identities: [], rule: { n_out_of: { n: 0, rules: [] } } } };
};

const upgrade = ({ channel_group: root }: Tree) => {
  root.values.Capabilities.value.capabilities = { V3_0: {} };
  delete root.values.OrdererAddresses;
};

describe.each(cases)("Idemix clients of FTL's and Go's nodes (%s)", (_, tools) => {
  let mixed: IdemixNetwork;
  const stack = new AsyncDisposableStack();

  const isCurrent = tools.isAtLeast('3.1.6');
  /** The verdicts of FTL's node and of Go's. */
  const verdicts = (accepted: Accepted) => [accepted === true, accepted === 'formerly' ? !isCurrent : accepted];
  const codesOf = (accepted: Accepted, refusal: string) =>
    verdicts(accepted).map((isValid) => (isValid ? 'VALID' : refusal));

  beforeAll(async () => {
    mixed = await startIdemixNetwork(tools, stack, POLICIES);
  });
  afterAll(() => stack.disposeAsync());

  /** @returns the validation codes of FTL's peer and of Go's */
  async function commit(chaincode: string, creator: Signer, endorsers: readonly Signer[]) {
    const { txId, envelope } = await endorsedWrite(chaincode, creator, endorsers);
    const statuses = mixed.watchers.map((watcher) => watcher.commitStatus(txId, AbortSignal.timeout(120_000)));
    await broadcast(mixed.orderers[0] as GrpcClient, envelope);
    return { txId, codes: (await Promise.all(statuses)).map(({ codeName }) => codeName) };
  }

  it("answers Go's peer command with an Idemix MSP", async () => {
    const { network } = mixed;
    const query = [
      'chaincode',
      'query',
      '-C',
      CHANNEL,
      '-n',
      'qscc',
      '-x',
      '-c',
      `{"Args":["GetChainInfo","${CHANNEL}"]}`,
    ];
    const [ours, go] = await Promise.all(PEERS.map((host) => mixed.anonymous('member', host).run(...query)));
    expect(ours).toEqual(go);
    const fetch = ['channel', 'fetch', 'newest', network.file('anonymous.block'), '-c', CHANNEL];
    await mixed.anonymous('member').run(...fetch, ...network.ordererFlags);
  });

  it('grants and denies Idemix clients access as Go 3.1.6 does, in every service', async () => {
    const { txId } = await commit('plain', credentialSigner(), [mixed.endorser]);
    for (const [name, [signer, accepted]] of Object.entries(CREATORS)) {
      const proposal = createProposal(
        { channelId: CHANNEL, chaincode: 'qscc', args: ['GetChainInfo', CHANNEL] },
        signer,
      );
      const deliver = (client: GrpcClient, service: 'peer' | 'orderer') =>
        Array.fromAsync(deliverBlocks({ client, signer, service, channelId: CHANNEL, from: 0, to: 0 }));
      const calls = [
        ...mixed.peers.flatMap((client) => [
          signProposal(proposal, signer).then(async (signed) => {
            const { response } = await processProposal(client, signed);
            return response.status === 200 || Promise.reject(new Error(response.message));
          }),
          deliver(client, 'peer'),
          new GatewayClient(client).commitStatus({ txId, channelId: CHANNEL } as Proposal, signer),
          missingEndorsers(client, { channelId: CHANNEL, chaincode: 'plain' }, signer).then((missing) =>
            missing?.includes('access denied') ? Promise.reject(new Error(missing)) : null,
          ),
        ]),
        ...mixed.orderers.flatMap((client) => [
          deliver(client, 'orderer'),
          endorsedWrite('plain', signer, [mixed.endorser]).then(({ envelope }) => broadcast(client, envelope)),
        ]),
      ];
      const expected = [4, 2].flatMap((services) =>
        verdicts(accepted).flatMap((one) => Array<boolean>(services).fill(one)),
      );
      expect([name, await Promise.all(calls.map(isGranted))]).toEqual([name, expected]);
    }
  });

  it('gives Idemix endorsers the validation codes of Go 3.1.6', async () => {
    for (const [name, [chaincode, endorsers, accepted]] of Object.entries(ENDORSERS)) {
      const codes = codesOf(accepted, 'ENDORSEMENT_POLICY_FAILURE');
      expect([name, (await commit(chaincode, credentialSigner(), endorsers)).codes]).toEqual([name, codes]);
    }
  });

  it('refuses an invalid issuer key at both orderers', async () => {
    const { network } = mixed;
    const file = await makeUpdate(network, network.peerOf(PEERS[0]), (config: Tree) => {
      const forged = anonymousOrganization({ issuerKey: withValue(MATERIAL.issuerKey, '9', flipped) });
      config.channel_group.groups.Application.groups.AnonMSP = forged;
    });
    for (const orderer of network.ordering.orderers) {
      const update = ['channel', 'update', '-f', file, '-c', CHANNEL, ...network.flagsOf(orderer)];
      expect(await mixed.anonymous('admin').fails(...update)).toMatch(/BAD_REQUEST.*issuer public key/);
    }
  });

  it("requires the anonymous administrator's signature on an update that lets everybody write", async () => {
    const { network } = mixed;
    const others = [network.peerOf(PEERS[0]), network.ordererAdmin];
    await expect(mixed.update(open, mixed.anonymous('member'), ...others)).rejects.toThrow('not satisfied');
    await mixed.update(open, mixed.anonymous('admin'), ...others);
  });

  it('gives valid and forged creators the validation codes of Go 3.1.6', async () => {
    for (const [name, [creator, accepted]] of Object.entries(CREATORS)) {
      const codes = codesOf(accepted, 'BAD_CREATOR_SIGNATURE');
      expect([name, (await commit('plain', creator, [mixed.endorser])).codes]).toEqual([name, codes]);
    }
  });

  it('keeps the Idemix organisation with the channel capability V3_0', onlyFrom('3.1.6', tools), async () => {
    const { network } = mixed;
    await mixed.update(upgrade, mixed.anonymous('admin'), network.peerOf(PEERS[0]), network.ordererAdmin);
    expect((await commit('plain', credentialSigner(), [mixed.endorser])).codes).toEqual(['VALID', 'VALID']);
  });

  it('accepts only credentials of the epoch that the MSP names', async () => {
    const authority = new TestRevocationAuthority();
    await mixed.update(({ channel_group: root }: Tree) => {
      const { values } = anonymousOrganization({ revocationKey: authority.publicKey, epoch: 2 }) as Tree;
      root.groups.Application.groups.AnonMSP.values.MSP.value = values.MSP.value;
    }, mixed.anonymous('admin'));
    for (const [epoch, accepted] of [
      [1n, 'formerly'],
      [2n, true],
      [3n, 'formerly'],
    ] as const) {
      const { codes } = await commit('plain', credentialSigner(MATERIAL.member, authority.epoch(epoch)), [
        mixed.endorser,
      ]);
      expect([epoch, codes]).toEqual([epoch, codesOf(accepted, 'BAD_CREATOR_SIGNATURE')]);
    }
  });

  it("verifies the validation codes and commit hashes in the Go peer's ledger, and names the releases that explain an old verdict", async () => {
    await mixed.network.stopNode(PEERS[1]);
    const folder = join(mixed.network.folder.node(PEERS[1]).data, 'ledgersData');
    const { status, stdout } = await runFtl(['ledger', 'verify', '--ledger', folder, '--channel', CHANNEL]);
    expect(status).toBe(0);
    expect(stdout.includes(OLDER_RELEASES)).toBe(!isCurrent);
  });
});

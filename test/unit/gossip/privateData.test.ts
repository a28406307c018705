import { describe, expect, it } from 'vitest';
import { privateNamespace } from '#fabric/state/namespaces.ts';
import { CHANNEL, ELECTED, GossipingPeers } from '#test/kit/peer/gossipingPeers.ts';
import { until } from '#test/kit/until.ts';

const [FIRST, SECOND] = ['peer0.org1.example.com', 'peer1.org1.example.com'] as const;
const POLICY = 'CORE_PEER_GOSSIP_PVTDATA_IMPLICITCOLLECTIONDISSEMINATIONPOLICY';

/** Whether a peer has the details of an approval, which are in the implicit collection of its organisation. */
async function knowsApproval(network: GossipingPeers, name: string, chaincode: string): Promise<boolean> {
  const state = network.peer(name).channels.channel(CHANNEL)?.ledger.state;
  const found = await state?.get(
    privateNamespace('_lifecycle', '_implicit_org_Org1MSP'),
    `namespaces/fields/${chaincode}#1/EndorsementInfo`,
  );
  return found != null;
}

describe('private data of one peer', () => {
  it.each([
    ['is sent to another before it endorses', '1'],
    ['is fetched by another', '0'],
  ])('%s, over a real connection', async (_, others) => {
    const policy = { [`${POLICY}_REQUIREDPEERCOUNT`]: others, [`${POLICY}_MAXPEERCOUNT`]: others };
    await using network = await GossipingPeers.start([2], { ...ELECTED, ...policy });
    // The peer cannot endorse until it has discovered the other peer.
    await until(() =>
      network.approve(FIRST, 'bonds').then(
        () => true,
        () => false,
      ),
    );
    await until(() => knowsApproval(network, SECOND, 'bonds'));
    expect(await knowsApproval(network, FIRST, 'bonds')).toBe(true);
  });
});

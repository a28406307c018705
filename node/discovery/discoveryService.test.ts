import { createHash, X509Certificate } from 'node:crypto';
import { discovery, peer } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { CallContext } from '#fabric/grpc/service.ts';
import { channelConfig, makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { fakePeer, FakePeers } from '#test/kit/discovery/fakePeers.ts';
import { keyPolicyQuery, MALFORMED_KEY_POLICIES } from '#test/kit/discovery/keyPolicies.ts';
import { ownOrganization } from '#test/kit/organization/ownOrganization.ts';
import { DiscoveryAccess, type DiscoveryAccessOptions } from './discoveryAccess.ts';
import { DiscoveryService } from './discoveryService.ts';
import { EndorsementAnalyzer } from './endorsementAnalyzer.ts';

const CHANNEL = 'mychannel';
const org1 = ownOrganization('Org1MSP');
const org2 = makeOrganization('Org2MSP', 'peer');
const outsider = makeOrganization('Org3MSP', 'peer');
const orderers = makeOrganization('OrdererMSP', 'orderer');
const bundle = ChannelBundle.fromConfig(CHANNEL, channelConfig([org1, org2], orderers));

function rig(options: Partial<DiscoveryAccessOptions> & { readonly mutualTls?: boolean } = {}) {
  const peers = new FakePeers();
  peers.channels.set(CHANNEL, [
    fakePeer(org1.node),
    fakePeer(org2.node),
    fakePeer(org1.other, { pkiId: 'hidden', endpoint: '' }),
  ]);
  peers.others = [fakePeer(outsider.node)];
  const channels = { channel: (channelId: string) => (channelId === CHANNEL ? { bundle } : null) };
  const refusals: string[] = [];
  const access = new DiscoveryAccess(
    {
      orgMembersAllowedAccess: false,
      authCache: { enabled: true, maxSize: 10, purgeRetentionRatio: 0.5 },
      ...options,
    },
    { localMsp: org1.msp },
  );
  const endorsers = new EndorsementAnalyzer({
    peers,
    channels,
    definitions: { definition: () => Promise.resolve(null) },
  });
  const service = new DiscoveryService(
    { mutualTls: options.mutualTls ?? false },
    { peers, channels, endorsers, access, onRefused: (_, reason) => refusals.push(reason) },
  );
  return { service, refusals };
}

const context = (certificate: CallContext['certificate'] = null): CallContext => ({
  address: '127.0.0.1:50000',
  certificate,
  traceparent: null,
  signal: new AbortController().signal,
});

function query(channel: string, set: (query: discovery.Query) => void = () => {}): discovery.Query {
  const one = new discovery.Query();
  one.setChannel(channel);
  set(one);
  return one;
}

const configQuery = (channel: string) => query(channel, (one) => one.setConfigQuery(new discovery.ConfigQuery()));
const peerQuery = (channel: string) => query(channel, (one) => one.setPeerQuery(new discovery.PeerMembershipQuery()));
const localQuery = (channel = '') => query(channel, (one) => one.setLocalPeers(new discovery.LocalPeerQuery()));

/** @param interests chaincodes that are called together */
const endorsersQuery = (...interests: readonly (readonly string[])[]) =>
  query(CHANNEL, (one) => {
    const chaincodes = new discovery.ChaincodeQuery();
    for (const names of interests) {
      const interest = new peer.ChaincodeInterest();
      names.forEach((name) => interest.addChaincodes().setName(name));
      chaincodes.addInterests(interest);
    }
    one.setCcQuery(chaincodes);
  });

async function request(signer: Signer, queries: readonly discovery.Query[], tlsHash = new Uint8Array(0)) {
  const content = new discovery.Request();
  const authentication = new discovery.AuthInfo();
  authentication.setClientIdentity(signer.identity);
  authentication.setClientTlsCertHash(tlsHash);
  content.setAuthentication(authentication);
  content.setQueriesList([...queries]);
  const signed = new discovery.SignedRequest();
  signed.setPayload(content.serializeBinary());
  signed.setSignature(await signer.sign(content.serializeBinary()));
  return signed.serializeBinary();
}

async function ask(
  { service }: ReturnType<typeof rig>,
  signer: Signer,
  ...queries: readonly discovery.Query[]
): Promise<readonly discovery.QueryResult[]> {
  const answer = await service.discover(await request(signer, queries), context());
  return discovery.Response.deserializeBinary(answer).getResultsList();
}

const errors = (results: readonly discovery.QueryResult[]) =>
  results.map((one) => one.getError()?.getContent() ?? null);

/** The texts in the envelopes of each organisation's peers. */
function members(result: discovery.QueryResult | undefined): Readonly<Record<string, readonly string[]>> {
  const found: Record<string, readonly string[]> = {};
  result
    ?.getMembers()
    ?.getPeersByOrgMap()
    .forEach((list, mspId) => {
      found[mspId] = list
        .getPeersList()
        .map((one) =>
          [one.getMembershipInfo(), one.getStateInfo()]
            .map((envelope) => Buffer.from(envelope?.getPayload_asU8() ?? []).toString())
            .join(),
        );
    });
  return found;
}

describe('the discovery service', () => {
  it('lists the peers of a channel, with their state', async () => {
    const [channel] = await ask(rig(), org2.client, peerQuery(CHANNEL));
    expect(members(channel)).toEqual({
      Org1MSP: ['alive peer.Org1MSP,state peer.Org1MSP'],
      Org2MSP: ['alive peer.Org2MSP,state peer.Org2MSP'],
    });
    const identities = channel?.getMembers()?.getPeersByOrgMap().get('Org2MSP')?.getPeersList();
    expect(identities?.map((one) => one.getIdentity_asU8())).toEqual([org2.node.identity]);
  });

  it('lists all known peers to administrators of its own organisation', async () => {
    const peers = {
      Org1MSP: ['alive peer.Org1MSP,'],
      Org2MSP: ['alive peer.Org2MSP,'],
      Org3MSP: ['alive peer.Org3MSP,'],
    };
    expect(members((await ask(rig(), org1.admin, localQuery()))[0])).toEqual(peers);
    expect(errors(await ask(rig(), org1.client, localQuery()))).toEqual(['access denied']);
    expect(errors(await ask(rig(), org2.client, localQuery()))).toEqual(['access denied']);
    const open = rig({ orgMembersAllowedAccess: true });
    expect(members((await ask(open, org1.client, localQuery()))[0])).toEqual(peers);
    expect(errors(await ask(open, org2.client, localQuery()))).toEqual(['access denied']);
  });

  it('answers only writers of the channel, and does not reveal which channels the peer has joined', async () => {
    const { service, refusals } = rig();
    expect(errors(await ask({ service, refusals }, outsider.client, configQuery(CHANNEL)))).toEqual(['access denied']);
    expect(errors(await ask({ service, refusals }, org1.client, configQuery('other')))).toEqual(['access denied']);
    expect(refusals).toEqual(['access denied', 'no such channel']);
    const bytes = await request(org1.client, [configQuery(CHANNEL)]);
    const forged = discovery.SignedRequest.deserializeBinary(bytes);
    forged.setSignature(await org1.client.sign(Buffer.from('another request')));
    const answer = await service.discover(forged.serializeBinary(), context());
    expect(errors(discovery.Response.deserializeBinary(answer).getResultsList())).toEqual(['access denied']);
  });

  it('answers each query independently', async () => {
    const results = await ask(rig(), org1.client, query(CHANNEL), configQuery(CHANNEL), configQuery('other'));
    expect(errors(results)).toEqual(['unknown or missing request type', null, 'access denied']);
    expect(results[1]?.getConfigResult()?.getMspsMap().getLength()).toBe(3);
  });

  it('does not mix channel queries with local peer queries', async () => {
    expect(errors(await ask(rig(), org1.admin, configQuery(''), localQuery(CHANNEL)))).toEqual([
      'unknown or missing request type',
      'unknown or missing request type',
    ]);
  });

  it('returns the endorsers of an invocation', async () => {
    const [result] = await ask(rig(), org1.client, endorsersQuery(['_lifecycle']));
    const [descriptor] = result?.getCcQueryRes()?.getContentList() ?? [];
    expect(descriptor?.getChaincode()).toBe('_lifecycle');
    expect(descriptor?.getLayoutsList().map((one) => one.getQuantitiesByGroupMap().toObject())).toEqual([
      [
        ['G0', 1],
        ['G1', 1],
      ],
    ]);
    const groups = descriptor?.getEndorsersByGroupsMap();
    expect(
      groups
        ?.get('G1')
        ?.getPeersList()
        .map((one) => one.getIdentity_asU8()),
    ).toEqual([org2.node.identity]);
  });

  it('reports with Go’s message which invocation has no endorsers', async () => {
    const given = rig();
    const queries = [endorsersQuery(), endorsersQuery([]), endorsersQuery(['']), endorsersQuery(['none', 'other'])];
    expect(errors(await ask(given, org1.client, ...queries))).toEqual([
      'chaincode query must have at least one chaincode interest',
      'chaincode interest must contain at least one chaincode',
      'chaincode name in interest cannot be empty',
      'failed constructing descriptor for chaincodes:{name:"none"} chaincodes:{name:"other"}',
    ]);
    expect(given.refusals.at(-1)).toContain('No metadata was found for chaincode none in channel mychannel');
  });

  it('refuses a malformed key policy with Go’s message', async () => {
    const queries = MALFORMED_KEY_POLICIES.map(([policy]) => keyPolicyQuery(CHANNEL, 'basic', policy));
    expect(errors(await ask(rig(), org1.client, ...queries))).toEqual(
      MALFORMED_KEY_POLICIES.map(([, reason]) => `invalid key policy 1 of chaincode basic: ${reason}`),
    );
  });
});

const refusal = async (bytes: Uint8Array, options = {}, certificate: CallContext['certificate'] = null) =>
  rig(options)
    .service.discover(bytes, context(certificate))
    .then(
      () => null,
      (error: Error) => error.message,
    );

describe('a request', () => {
  it('refuses a request that is malformed or has no client identity', async () => {
    expect(await refusal(Buffer.from([1, 2, 3]))).toMatch(/^failed parsing request: /);
    const empty = new discovery.SignedRequest();
    expect(await refusal(empty.serializeBinary())).toBe('access denied, no authentication info in request');
    const content = new discovery.Request();
    content.setAuthentication(new discovery.AuthInfo());
    empty.setPayload(content.serializeBinary());
    expect(await refusal(empty.serializeBinary())).toBe("access denied, client identity wasn't supplied");
  });

  it("requires a request to name its connection's TLS certificate if client certificates are required", async () => {
    const certificate = { der: org1.client.certificate.raw, hash: Buffer.from('hash') };
    const bytes = await request(org1.client, [configQuery(CHANNEL)], certificate.hash);
    const mutualTls = true;
    expect(await refusal(bytes, { mutualTls }, certificate)).toBeNull();
    expect(await refusal(bytes, { mutualTls })).toBe("client didn't send a TLS certificate");
    expect(await refusal(bytes, { mutualTls }, { ...certificate, hash: Buffer.from('other') })).toBe(
      "client claimed TLS hash doesn't match computed TLS hash from gRPC stream",
    );
    expect(await refusal(bytes)).toBeNull();
    // Hash the certificate's PEM file, as Fabric's `discover` command does.
    const ofPem = createHash('sha256').update(new X509Certificate(certificate.der).toString()).digest();
    expect(await refusal(await request(org1.client, [], ofPem), { mutualTls }, certificate)).toBeNull();
  });
});

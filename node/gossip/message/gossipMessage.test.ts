import { gossip, peer } from '@hyperledger/fabric-protos';
import { describe, expect, test } from 'vitest';
import { decodeGossip } from './decodeGossip.ts';
import { encodeGossip } from './encodeGossip.ts';
import { decodeEnvelope, encodeEnvelope, encodeSecret, internalEndpointIn } from './gossipEnvelope.ts';
import { type GossipContent, type GossipMessage, PULL, TAG } from './gossipMessage.ts';

const bytes = (text: string): Uint8Array => Uint8Array.from(Buffer.from(text));
const ID = 'c0ffee';
const ID_BYTES = Uint8Array.from(Buffer.from(ID, 'hex'));

/** Sets fields of a message of the official classes. */
function made<T extends object>(message: T, fields: Readonly<Record<string, unknown>>): T {
  const setters = message as Record<string, (value: unknown) => void>;
  for (const [name, value] of Object.entries(fields)) {
    setters[`set${name}`]?.(value);
  }
  return message;
}

const envelope = (payload: string): gossip.Envelope => made(new gossip.Envelope(), { Payload: bytes(payload) });
const serialized = (payload: string): Uint8Array => envelope(payload).serializeBinary();
const time = (): gossip.PeerTime => made(new gossip.PeerTime(), { IncNum: 1_700_000, SeqNum: 3 });
const timestamp = { incarnation: 1_700_000n, sequence: 3n };
const payload = { number: 7, block: bytes('block'), privateData: [bytes('one'), bytes('')] };
const officialPayload = (): gossip.Payload =>
  made(new gossip.Payload(), { SeqNum: 7, Data: payload.block, PrivateDataList: payload.privateData });
const digest = { txId: 'tx', namespace: 'basic', collection: 'secrets', block: 9, tx: 2 };
const officialDigest = (): gossip.PvtDataDigest =>
  made(new gossip.PvtDataDigest(), {
    TxId: 'tx',
    Namespace: 'basic',
    Collection: 'secrets',
    BlockSeq: 9,
    SeqInBlock: 2,
  });

/** Each kind of content, with the same message built from the official protobuf classes. */
const EXAMPLES: readonly (readonly [GossipContent, string, () => object])[] = [
  [
    { kind: 'alive', pkiId: ID, endpoint: 'peer0:7051', timestamp, identity: bytes('identity') },
    'AliveMsg',
    () =>
      made(new gossip.AliveMessage(), {
        Membership: made(new gossip.Member(), { Endpoint: 'peer0:7051', PkiId: ID_BYTES }),
        Timestamp: time(),
        Identity: bytes('identity'),
      }),
  ],
  [
    { kind: 'membershipRequest', self: serialized('self') },
    'MemReq',
    () => made(new gossip.MembershipRequest(), { SelfInformation: envelope('self') }),
  ],
  [
    { kind: 'membershipResponse', alive: [serialized('a'), serialized('b')], dead: [serialized('c')] },
    'MemRes',
    () =>
      made(new gossip.MembershipResponse(), { AliveList: [envelope('a'), envelope('b')], DeadList: [envelope('c')] }),
  ],
  [{ kind: 'block', payload }, 'DataMsg', () => made(new gossip.DataMessage(), { Payload: officialPayload() })],
  [{ kind: 'block', payload: null }, 'DataMsg', () => new gossip.DataMessage()],
  [
    { kind: 'hello', nonce: 5n, pull: PULL.BLOCK },
    'Hello',
    () => made(new gossip.GossipHello(), { Nonce: 5, MsgType: gossip.PullMsgType.BLOCK_MSG }),
  ],
  [
    { kind: 'digest', nonce: 5n, pull: PULL.IDENTITY, digests: [bytes('1'), bytes('2')] },
    'DataDig',
    () =>
      made(new gossip.DataDigest(), {
        Nonce: 5,
        MsgType: gossip.PullMsgType.IDENTITY_MSG,
        DigestsList: [bytes('1'), bytes('2')],
      }),
  ],
  [
    { kind: 'request', nonce: 5n, pull: PULL.BLOCK, digests: [bytes('1')] },
    'DataReq',
    () =>
      made(new gossip.DataRequest(), { Nonce: 5, MsgType: gossip.PullMsgType.BLOCK_MSG, DigestsList: [bytes('1')] }),
  ],
  [
    { kind: 'update', nonce: 5n, pull: PULL.BLOCK, data: [serialized('block')] },
    'DataUpdate',
    () =>
      made(new gossip.DataUpdate(), { Nonce: 5, MsgType: gossip.PullMsgType.BLOCK_MSG, DataList: [envelope('block')] }),
  ],
  [{ kind: 'empty' }, 'Empty', () => new gossip.Empty()],
  [
    { kind: 'connection', pkiId: ID, identity: bytes('identity'), tlsCertHash: bytes('hash'), probe: true },
    'Conn',
    () =>
      made(new gossip.ConnEstablish(), {
        PkiId: ID_BYTES,
        Identity: bytes('identity'),
        TlsCertHash: bytes('hash'),
        Probe: true,
      }),
  ],
  [
    {
      kind: 'stateInfo',
      pkiId: ID,
      timestamp,
      channelMac: bytes('mac'),
      properties: { ledgerHeight: 8, leftChannel: true, chaincodes: [{ name: 'basic', version: '1.0' }] },
    },
    'StateInfo',
    () =>
      made(new gossip.StateInfo(), {
        Timestamp: time(),
        PkiId: ID_BYTES,
        ChannelMac: bytes('mac'),
        Properties: made(new gossip.Properties(), {
          LedgerHeight: 8,
          LeftChannel: true,
          ChaincodesList: [made(new gossip.Chaincode(), { Name: 'basic', Version: '1.0' })],
        }),
      }),
  ],
  [
    { kind: 'stateInfoSnapshot', elements: [serialized('a')] },
    'StateSnapshot',
    () => made(new gossip.StateInfoSnapshot(), { ElementsList: [envelope('a')] }),
  ],
  [
    { kind: 'stateInfoRequest', channelMac: bytes('mac') },
    'StateInfoPullReq',
    () => made(new gossip.StateInfoPullRequest(), { ChannelMac: bytes('mac') }),
  ],
  [
    { kind: 'stateRequest', first: 3, last: 12 },
    'StateRequest',
    () => made(new gossip.RemoteStateRequest(), { StartSeqNum: 3, EndSeqNum: 12 }),
  ],
  [
    { kind: 'stateResponse', payloads: [payload] },
    'StateResponse',
    () => made(new gossip.RemoteStateResponse(), { PayloadsList: [officialPayload()] }),
  ],
  [
    { kind: 'leadership', pkiId: ID, timestamp, isDeclaration: true },
    'LeadershipMsg',
    () => made(new gossip.LeadershipMessage(), { PkiId: ID_BYTES, Timestamp: time(), IsDeclaration: true }),
  ],
  [
    { kind: 'identity', pkiId: ID, identity: bytes('identity') },
    'PeerIdentity',
    () => made(new gossip.PeerIdentity(), { PkiId: ID_BYTES, Cert: bytes('identity') }),
  ],
  [{ kind: 'acknowledgement', error: 'no' }, 'Ack', () => made(new gossip.Acknowledgement(), { Error: 'no' })],
  [
    { kind: 'privateDataRequest', digests: [digest] },
    'Privatereq',
    () => made(new gossip.RemotePvtDataRequest(), { DigestsList: [officialDigest()] }),
  ],
  [
    { kind: 'privateDataResponse', elements: [{ digest, rwsets: [bytes('rwset')] }] },
    'Privateres',
    () =>
      made(new gossip.RemotePvtDataResponse(), {
        ElementsList: [made(new gossip.PvtDataElement(), { Digest: officialDigest(), PayloadList: [bytes('rwset')] })],
      }),
  ],
  [
    {
      kind: 'privateData',
      payload: {
        collection: 'secrets',
        namespace: 'basic',
        txId: 'tx',
        rwset: bytes('rwset'),
        endorsedAt: 4,
        collectionConfigs: new Uint8Array(0),
      },
    },
    'PrivateData',
    () =>
      made(new gossip.PrivateDataMessage(), {
        Payload: made(new gossip.PrivatePayload(), {
          CollectionName: 'secrets',
          Namespace: 'basic',
          TxId: 'tx',
          PrivateRwset: bytes('rwset'),
          PrivateSimHeight: 4,
          CollectionConfigs: new peer.CollectionConfigPackage(),
        }),
      }),
  ],
];

describe('gossip.GossipMessage', () => {
  test.each(EXAMPLES)('encodes and decodes %o as the official classes do', (content, field, official) => {
    const message: GossipMessage = { nonce: 12n, channel: 'mychannel', tag: TAG.CHAN_AND_ORG, content };
    const expected = made(new gossip.GossipMessage(), {
      Nonce: 12,
      Channel: bytes('mychannel'),
      Tag: gossip.GossipMessage.Tag.CHAN_AND_ORG,
      [field]: official(),
    }).serializeBinary();
    expect(Buffer.from(encodeGossip(message)).toString('hex')).toBe(Buffer.from(expected).toString('hex'));
    expect(decodeGossip(expected)).toEqual(message);
  });

  test('preserves timestamps and nonces of up to 64 bits exactly', () => {
    const max = 2n ** 64n - 1n;
    const incarnation = 1_700_000_000_123_456_789n;
    const message: GossipMessage = {
      nonce: max,
      channel: '',
      tag: TAG.UNDEFINED,
      content: { kind: 'leadership', pkiId: '', timestamp: { incarnation, sequence: max }, isDeclaration: false },
    };
    const encoded = [
      '08ffffffffffffffffff01', // nonce
      'a20117', // leadership message
      '1215', // its time
      '08959a97ece39fe7cb17', // incarnation
      '10ffffffffffffffffff01', // sequence
    ].join('');
    expect(Buffer.from(encodeGossip(message)).toString('hex')).toBe(encoded);
    expect(decodeGossip(Buffer.from(encoded, 'hex'))).toEqual(message);
  });

  test('refuses a message that has no known content, or has two contents', () => {
    expect(() => decodeGossip(Buffer.from('0801', 'hex'))).toThrow('no content of a known kind');
    expect(() => decodeGossip(Buffer.from('6a004a00', 'hex'))).toThrow('more than one content');
  });
});

describe('gossip.Envelope', () => {
  test('encodes an envelope as the official classes do', () => {
    const secret = { payload: encodeSecret('peer0:7051'), signature: bytes('other') };
    const own = encodeEnvelope({ payload: bytes('payload'), signature: bytes('signature'), secret });
    const expected = made(new gossip.Envelope(), {
      Payload: bytes('payload'),
      Signature: bytes('signature'),
      SecretEnvelope: made(new gossip.SecretEnvelope(), {
        Payload: made(new gossip.Secret(), { Internalendpoint: 'peer0:7051' }).serializeBinary(),
        Signature: bytes('other'),
      }),
    }).serializeBinary();
    expect(Buffer.from(own).toString('hex')).toBe(Buffer.from(expected).toString('hex'));
    expect(internalEndpointIn(decodeEnvelope(own))).toBe('peer0:7051');
  });

  test('returns no internal address if the secret envelope is missing or malformed', () => {
    const parts = { payload: bytes('payload'), signature: bytes('signature') };
    expect(internalEndpointIn({ ...parts, secret: null })).toBe('');
    expect(internalEndpointIn({ ...parts, secret: { payload: bytes('\u00ff'), signature: bytes('') } })).toBe('');
  });
});

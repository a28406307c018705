import { peer } from '@hyperledger/fabric-protos';
import type { Signer } from '#fabric/crypto/sign.ts';
import { parsePolicy } from '#fabric/policy/policyDsl.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { BOTH, chaincodeData, collectionsOf, lsccCall, type LsccParts, ORG1, ORG2 } from './lsccTransactions.ts';
import { type NamespaceWrites, readWriteSet, type TransactionParts } from './signedBlocks.ts';

/** A title, and how a transaction differs from one that Org1's client sends and both peers endorse. Equal titles get equal IDs. */
export type Case = readonly [title: string, parts: Partial<TransactionParts>];
/** The cases of each block. */
export type Blocks = readonly (readonly Case[])[];

export interface Members {
  readonly client1: Signer;
  readonly client2: Signer;
  readonly peer1: Signer;
  readonly peer2: Signer;
  readonly orderer: Signer;
}

const NOTHING = new Uint8Array(0);
const GARBAGE = Uint8Array.of(255);
/** Before V2_0, a signature policy of another version than 0 is never satisfied. */
const VERSION_1 = Buffer.concat([Uint8Array.of(8, 1), ORG1]);
const SECRETS = collectionsOf({ name: 'kept' }, { name: 'brief', blockToLive: 1 });

const put = (namespace: string, key: string): NamespaceWrites => ({ namespace, writes: [{ key, value: 'v' }] });
const call = (chaincode: string, ...namespaces: NamespaceWrites[]) => ({
  chaincode,
  results: readWriteSet(namespaces),
});
const withWrites = (name: string, ...keys: string[]) => ({
  name,
  writes: keys.map((key) => ({ key, value: chaincodeData({ name }) })),
});

/** Instantiates the chaincodes that the other cases use, whose names end in `n`, and tries every kind of invalid instantiation. */
export function instantiations(n: string, { client2, peer1, orderer }: Members): Blocks {
  let count = 0;
  const deploy = (parts: Partial<LsccParts>) => lsccCall('deploy', { name: `try${count++}${n}`, ...parts });
  const twice = { name: `twice${n}`, reads: [{ key: `twice${n}`, version: null }] };
  const and = parsePolicy("AND('Org1MSP.member','Org2MSP.member')");
  const first: Case[] = [
    ['deploy', { ...deploy({ name: `both${n}`, init: [put(`both${n}`, 'init')] }), endorsers: [peer1] }],
    ['deploy for Org2', deploy({ name: `second${n}`, policy: ORG2 })],
    ['deploy Node.js', deploy({ name: `node${n}`, language: peer.ChaincodeSpec.Type.NODE })],
    ['deploy with collections', deploy({ name: `private${n}`, collections: SECRETS })],
    ['deploy without a plugin', deploy({ name: `noPlugin${n}`, plugin: '' })],
    ['deploy without a policy', deploy({ name: `noPolicy${n}`, policy: NOTHING })],
    ['deploy with a damaged policy', deploy({ name: `damaged${n}`, policy: GARBAGE })],
    ['deploy with a policy of version 1', deploy({ name: `versioned${n}`, policy: VERSION_1 })],
    ['deploy twice, first', deploy(twice)],
    ['deploy twice, second', deploy(twice)],
    ['call in the block of its deploy', call(`both${n}`, put(`both${n}`, 'early'))],
    ['deploy endorsed by an orderer', { ...deploy({}), endorsers: [orderer] }],
    ['deploy against the instantiation policy', { ...deploy({}), creator: client2 }],
    ['deploy without an instantiation policy', deploy({ instantiationPolicy: NOTHING })],
    ['deploy an unknown language', deploy({ language: 0 })],
    ['deploy an invalid name', deploy({ name: `a--${n}` })],
    ['deploy a reserved name', deploy({ name: 'qscc' })],
    ['deploy an invalid version', deploy({ version: '1 0' })],
    ['deploy with two arguments', deploy({ args: (usual) => usual.slice(0, 3) })],
    ['deploy with one argument', deploy({ args: (usual) => usual.slice(0, 2) })],
    ['deploy with an empty sixth argument', deploy({ args: (usual) => [...usual, ''] })],
    ['deploy with seven arguments', deploy({ args: (usual) => [...usual, '', ''] })],
    ['deploy a damaged spec', deploy({ args: (usual) => usual.with(2, GARBAGE) })],
    ['deploy an empty spec', deploy({ args: (usual) => usual.with(2, '') })],
    ['lscc without arguments', deploy({ args: () => [] })],
    ['lscc install', lsccCall('install', { name: `install${n}` })],
    ['deploy without writes', deploy({ writes: [] })],
    ['deploy to another key', deploy(withWrites(`key${n}`, `else${n}`))],
    ['deploy with a second key', deploy(withWrites(`keys${n}`, `keys${n}`, `else${n}`))],
    ['deploy damaged data', deploy({ name: `data${n}`, writes: [{ key: `data${n}`, value: GARBAGE }] })],
    ['deploy data of another version', deploy({ ...withWrites(`version${n}`, `version${n}`), version: '2' })],
    ['deploy writing elsewhere', deploy({ init: [put(`second${n}`, 'foreign')] })],
    ['deploy unwritten collections', deploy({ ...withWrites(`half${n}`, `half${n}`), collections: SECRETS })],
    ['deploy damaged collections', deploy({ collections: GARBAGE })],
    ['deploy a collection twice', deploy({ collections: collectionsOf({ name: 'a' }, { name: 'a' }) })],
    ['deploy a collection named _a', deploy({ collections: collectionsOf({ name: '_a' }) })],
    ['deploy a collection named a.b', deploy({ collections: collectionsOf({ name: 'a.b' }) })],
    ['deploy too few peers', deploy({ collections: collectionsOf({ name: 'a', requiredPeerCount: 1 }) })],
    ['deploy negative peers', deploy({ collections: collectionsOf({ name: 'a', requiredPeerCount: -1 }) })],
    ['deploy members with AND', deploy({ collections: collectionsOf({ name: 'a', memberOrgsPolicy: and }) })],
  ];
  return [first, [['deploy again', deploy({ name: `both${n}`, version: '2' })]]];
}

/** Calls the chaincodes whose names end in `n`. @param key unique to the call of this function */
export function calls(n: string, key: string, { peer1, peer2 }: Members): Blocks {
  const [both, second] = [`both${n}`, `second${n}`];
  const write = call(both, put(both, key));
  const by1 = { endorsers: [peer1] };
  const forged = { identity: peer2.identity, signSync: (data: Uint8Array) => peer1.signSync(data) } as Signer;
  const unreadable = { identity: GARBAGE, signSync: (data: Uint8Array) => peer1.signSync(data) } as Signer;
  const setPolicy = (name: string, policy: Uint8Array) => ({ ...put(both, name), policies: [{ key: name, policy }] });
  const [owned, damaged, versioned, fresh] = [`owned${key}`, `damaged${key}`, `versioned${key}`, `fresh${key}`];
  const first: Case[] = [
    ['write', write],
    ['write with one endorsement', { ...write, ...by1 }],
    ['read with one endorsement', { ...call(both, { namespace: both, reads: [{ key: '?', version: null }] }), ...by1 }],
    ['stale read', call(both, { namespace: both, reads: [{ key, version: null }] })],
    ['ID twice in the block', write],
    ['ID twice in the block', call(both, put(both, `again${key}`))],
    ['other version', { ...write, version: '0.9' }],
    ['other version, read only', { ...call(both), version: '0.9' }],
    ['other version after a failed policy', { ...call(both, put(second, key), put(both, key)), version: '0', ...by1 }],
    ['no version', { ...write, version: '' }],
    ['no name', call('', put(both, key))],
    ['other chaincode ran', { ...write, ranChaincode: second }],
    ['event of another chaincode', { ...write, event: new WireWriter().string(1, second).finish() }],
    ['damaged event', { ...write, event: GARBAGE }],
    ['damaged results', { chaincode: both, results: GARBAGE }],
    ['namespace twice', call(both, put(both, key), put(both, key))],
    ['undefined chaincode', call('nothing', put('nothing', key))],
    ['undefined chaincode, read only', call('nothing')],
    ['write to an undefined chaincode', call(both, put(both, key), put('nothing', key))],
    ['write to a second chaincode', call(both, put(both, key), put(second, key))],
    ['write only to a second chaincode', { ...call(both, put(second, key)), endorsers: [peer2] }],
    ...['lscc', 'cscc', 'qscc', 'escc', 'vscc', '_lifecycle'].flatMap((system): Case[] => [
      [`write to ${system}`, call(both, put(system, `x${key}`))],
      [`call ${system}`, { ...call(system, put(both, `system${key}`)), ...by1 }],
    ]),
    ...['noPlugin', 'noPolicy', 'damaged', 'versioned'].map((name): Case => {
      return [`call ${name}`, call(`${name}${n}`, put(`${name}${n}`, key))];
    }),
    ['forged, then valid endorsement', { ...write, endorsers: [peer1, forged, peer2] }],
    ['unreadable endorser', { ...write, endorsers: [peer1, peer2, unreadable] }],
    ['one endorser twice', { ...write, endorsers: [peer1, peer1] }],
    ['key policy', call(both, setPolicy(owned, ORG1), put(second, key))],
    ['key policy of version 1', call(both, setPolicy(versioned, VERSION_1))],
    ['damaged key policy', call(both, setPolicy(damaged, GARBAGE))],
    ['key policy with one endorsement', { ...call(both, setPolicy(fresh, BOTH)), ...by1 }],
    ['write after a refused key policy', call(both, put(both, fresh))],
    ['write in the block of its key policy', call(both, put(both, owned))],
    [
      'only a key policy',
      { ...call(second, { namespace: both, policies: [{ key, policy: BOTH }] }), endorsers: [peer2] },
    ],
  ];
  const next: Case[] = [
    // This transaction's ID is already in the ledger.
    ['write', write],
    ['write by the key policy', { ...call(both, put(both, owned)), ...by1 }],
    ['write against the key policy', { ...call(both, put(both, owned)), endorsers: [peer2] }],
    ['write by a key policy of version 1', call(both, put(both, versioned))],
  ];
  return [first, next];
}

/** Calls that would stop a channel with V2_0. */
export function unreadableState(n: string, key: string): Blocks {
  const collections = `private${n}~collection`;
  return [
    [
      ['write by a damaged key policy', call(`both${n}`, put(`both${n}`, `damaged${key}`))],
      ['call the key of collections', call(collections, put(collections, key))],
    ],
  ];
}

/** Writes private data, and then its metadata, which is in the commit hash only while the data has not expired. */
export function privateCalls(n: string, key: string, { peer1, peer2 }: Members): Blocks {
  const namespace = `private${n}`;
  const write = (name: string): NamespaceWrites => ({ namespace, collections: [{ name, keys: [key] }] });
  const touch = (name: string): NamespaceWrites => ({
    namespace,
    collections: [{ name, keys: [], metadataOf: [key] }],
  });
  const fromSecond = (writes: NamespaceWrites) => ({ ...call(`second${n}`, writes), endorsers: [peer2] });
  const owned = (name: string) => ({ name, keys: [`owned${key}`] });
  const own = (name: string) =>
    call(namespace, { namespace, collections: [{ ...owned(name), metadataOf: [`owned${key}`], policy: ORG1 }] });
  const byOwner = (name: string) => ({
    ...call(namespace, { namespace, collections: [owned(name)] }),
    endorsers: [peer1],
  });
  return [
    [
      ['private key policy', own('kept')],
      ['private write', call(namespace, write('kept'))],
      ['private write that expires', call(namespace, write('brief'))],
      ['private write with one endorsement', fromSecond(write('kept'))],
    ],
    [['private metadata with one endorsement', fromSecond(touch('kept'))]],
    [['private write by the key policy', byOwner('kept')]],
    [
      ['private metadata', call(namespace, touch('kept'))],
      ['private metadata after the expiry', call(namespace, touch('brief'))],
    ],
  ];
}

/** Upgrades the chaincodes whose names end in `n`. */
export function upgrades(n: string, { client2 }: Members): Blocks {
  const upgrade = (name: string, version: string, parts: Partial<LsccParts> = {}) =>
    lsccCall('upgrade', { name: `${name}${n}`, version, ...parts });
  const write = (name: string, version = '1.0') => ({ ...call(`${name}${n}`, put(`${name}${n}`, 'k')), version });
  const more = collectionsOf({ name: 'kept' }, { name: 'brief', blockToLive: 1 }, { name: 'new' });
  const longer = collectionsOf({ name: 'kept' }, { name: 'brief', blockToLive: 2 });
  const unwritten = { writes: [{ key: `twice${n}`, value: chaincodeData({ name: `twice${n}`, version: '2' }) }] };
  return [
    [
      ['upgrade what does not exist', upgrade('nothing', '2')],
      ['upgrade to the same version', upgrade('both', '1.0')],
      ['upgrade against the old policy', { ...upgrade('both', '2', { instantiationPolicy: ORG2 }), creator: client2 }],
      ['upgrade against the new policy', upgrade('damaged', '2', { instantiationPolicy: ORG2 })],
      ['upgrade without a new policy', upgrade('versioned', '2', { instantiationPolicy: NOTHING })],
      ['upgrade with unwritten collections', upgrade('twice', '2', { ...unwritten, collections: SECRETS })],
      ['upgrade removing a collection', upgrade('private', '2', { collections: collectionsOf({ name: 'kept' }) })],
      ['upgrade with empty collections', upgrade('private', '2', { collections: NOTHING })],
      ['upgrade changing blockToLive', upgrade('private', '2', { collections: longer })],
      ['call beside refused upgrades', write('both')],
    ],
    [
      ['call before an upgrade', write('both')],
      ['first upgrade', upgrade('both', '2')],
      ['last upgrade', upgrade('both', '3')],
      ['call after an upgrade', write('both')],
      ['invalid call after an upgrade', { ...write('both'), endorsers: [] }],
      ['write from another chaincode', call(`second${n}`, put(`both${n}`, 'k'))],
      ['upgrade Node.js', upgrade('node', '2', { language: peer.ChaincodeSpec.Type.NODE })],
      ['call after an upgrade of Node.js', write('node')],
      ['upgrade adding a collection', upgrade('private', '2', { collections: more })],
    ],
    [
      ['call the old version', write('both')],
      ['call the new version', write('both', '3')],
      ['upgrade with one ID twice', upgrade('second', '2')],
      ['upgrade with one ID twice', upgrade('second', '2')],
      ['upgrade with a stale read', upgrade('node', '3', { reads: [{ key: `node${n}`, version: null }] })],
      ['call after an upgrade with a stale read', write('node', '2')],
      ['upgrade omitting the collections', upgrade('private', '3')],
    ],
  ];
}

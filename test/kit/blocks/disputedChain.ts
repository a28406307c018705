import { common } from '@hyperledger/fabric-protos';
import type { Config } from '#fabric/channel/configGroup.ts';
import { policyReference, signaturePolicyAsApplicationPolicy } from '#fabric/policy/applicationPolicy.ts';
import { nOutOf, signedBy, signedByNOutOf } from '#fabric/policy/policyDsl.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { channelConfig, genesisEnvelope } from '../channel/signedChannel.ts';
import { withOrderers } from '../orderer/deliveringOrderer.ts';
import {
  combined,
  nestedLists,
  ORG1_PEER,
  outOf,
  repeatedName,
  withElements,
  withLevels,
  withNegativeThreshold,
  withParts,
  withPolicies,
} from '../policies/craftedPolicies.ts';
import { type ChainParts, configTransaction } from './configTransaction.ts';
import {
  BlockMaker,
  definitionWrites,
  type NamespaceWrites,
  readWriteSet,
  signedTransaction,
  type TransactionParts,
} from './signedBlocks.ts';

/** Blocks that Fabric 3.1.6 judges differently than the releases before it. Each transaction's nonce is its title. */

const FAILURE = 'ENDORSEMENT_POLICY_FAILURE';
type Writes = Omit<NamespaceWrites, 'namespace'>;
/** The code under Fabric 3.1.6, and under the releases before it. */
type Codes = readonly [current: string, older: string];
const [VALID, DISPUTED, FAILED]: readonly [Codes, Codes, Codes] = [
  ['VALID', 'VALID'],
  [FAILURE, 'VALID'],
  [FAILURE, FAILURE],
];

const put = (key: string): Writes => ({ writes: [{ key, value: 'v' }] });
const putWith = (key: string, policy: Uint8Array): Writes => ({ ...put(key), policies: [{ key, policy }] });

/** A channel whose chaincode `basic` needs both organisations. */
export class CraftedChain {
  readonly blocks: Uint8Array[] = [];
  /** As `titledCodes` lists them, from block 1 on. */
  readonly expected = { current: [] as string[], older: [] as string[] };
  config: Config;
  readonly #parts: ChainParts;
  readonly #maker: BlockMaker;
  #lastConfig = 0;

  constructor(parts: ChainParts) {
    const { channelId, org1, org2, orderers, ordererAddress } = parts;
    this.#parts = parts;
    this.#maker = new BlockMaker(orderers.node);
    this.config = withOrderers(channelConfig([org1, org2], orderers), [ordererAddress], 'etcdraft');
    this.add(genesisEnvelope(channelId, this.config));
    this.add(this.definition('basic', policyReference('/Channel/Application/Endorsement')));
  }

  add(...data: Uint8Array[]): void {
    this.blocks.push(this.#maker.next(data, this.#lastConfig));
  }

  /** Adds a block with the configuration, in the entries that `entries` makes of its transaction. */
  async update(wanted: Config, entries = (envelope: Uint8Array): Uint8Array[] => [envelope]): Promise<void> {
    const { config, envelope } = await configTransaction(this.config, wanted, this.#parts);
    this.config = config;
    this.#lastConfig = this.#maker.number;
    this.#expect('configuration', VALID);
    this.add(...entries(envelope));
  }

  definition(name: string, policy: Uint8Array): Uint8Array {
    const results = readWriteSet([definitionWrites({ name, policy })]);
    return this.transaction(`define ${name}`, VALID, {}, { chaincode: '_lifecycle', results });
  }

  /** Both organisations endorse it, unless `more` says otherwise. */
  transaction(title: string, codes: Codes, writes: Writes, more: Partial<TransactionParts> = {}): Uint8Array {
    const { channelId, org1, org2 } = this.#parts;
    const { chaincode = 'basic' } = more;
    this.#expect(title, codes);
    return signedTransaction({
      channelId,
      creator: org1.client,
      endorsers: [org1.node, org2.node],
      chaincode,
      results: readWriteSet([{ namespace: chaincode, ...writes }]),
      nonce: Buffer.from(title),
      ...more,
    });
  }

  /** Adds a block that gives each key its policy. */
  setPolicies(policies: Iterable<readonly [key: string, policy: Uint8Array, ...unknown[]]>): void {
    this.add(...Array.from(policies, ([key, policy]) => this.transaction(`set ${key}`, VALID, putWith(key, policy))));
  }

  #expect(title: string, [current, older]: Codes): void {
    this.expected.current.push(`${title}: ${current}`);
    this.expected.older.push(`${title}: ${older}`);
  }
}

type KeyCase = readonly [key: string, policy: Uint8Array, codes: Codes];

/** Sets the policies in one block, and writes the keys in the next. */
function addKeys(chain: CraftedChain, cases: readonly KeyCase[]): void {
  chain.setPolicies(cases);
  chain.add(...cases.map(([key, , codes]) => chain.transaction(key, codes, put(key))));
}

/** Every release commits these blocks, but with different codes. */
export function disputedChain(parts: ChainParts): CraftedChain {
  const chain = new CraftedChain(parts);
  const negative = outOf(-1, ORG1_PEER);
  const innerNegative = signedByNOutOf(1, [ORG1_PEER]);
  innerNegative.setRule(nOutOf(1, [signedBy(0), nOutOf(-1, [])]));
  addKeys(chain, [
    ['threshold -1', negative, DISPUTED],
    ['threshold -1 in a list that is not needed', innerNegative.serializeBinary(), DISPUTED],
    ['threshold 0', outOf(0), VALID],
    ['8 levels', outOf(1, withLevels(8)), VALID],
    ['9 levels', outOf(1, withLevels(9)), DISPUTED],
    ['9 levels or a peer', outOf(1, withLevels(9), ORG1_PEER), VALID],
    ['1,024 parts', outOf(1, withParts(1_024)), VALID],
    ['1,025 parts', outOf(1, withParts(1_025)), DISPUTED],
    ['1,025 parts on two levels', outOf(1, combined([withParts(1_000), withParts(25)])), DISPUTED],
    ['no rule', Uint8Array.of(8, 0), FAILED],
  ]);
  const written = { key: 'threshold -1', version: { block: chain.blocks.length - 1, tx: 0 } };
  chain.add(
    chain.transaction('read of a disputed write', ['MVCC_READ_CONFLICT', 'VALID'], { reads: [written], ...put('a') }),
  );
  chain.add(
    chain.transaction('no endorsement', DISPUTED, put('threshold -1'), { endorsers: [] }),
    chain.transaction('new policy', DISPUTED, putWith('9 levels', outOf(1, ORG1_PEER))),
    chain.transaction('outdated read', [FAILURE, 'MVCC_READ_CONFLICT'], { reads: [written], ...put('1,025 parts') }),
    chain.definition('open', signaturePolicyAsApplicationPolicy(negative)),
  );
  chain.add(
    chain.transaction('chaincode with threshold -1', DISPUTED, put('a'), { chaincode: 'open', endorsers: [] }),
    chain.transaction('disputed change of a policy', DISPUTED, {
      ...putWith('b', negative),
      writes: ['b', 'threshold -1'].map((key) => ({ key, value: 'v' })),
    }),
    chain.transaction('write after that change', ['VALID', FAILURE], put('b')),
  );
  return chain;
}

/** Every release commits these blocks, but FTL could not tell the older ones' codes, or once stopped at them. */
export function extremeChain(parts: ChainParts): CraftedChain {
  const chain = new CraftedChain(parts);
  addKeys(chain, [
    ['257 levels', outOf(1, withLevels(257)), DISPUTED],
    ['10,001 parts', outOf(1, withParts(10_001)), DISPUTED],
    ['1,100 lists', nestedLists(1_100), VALID],
    ['4,998 lists', nestedLists(4_998), VALID],
    ['a long name, repeated', repeatedName(), FAILED],
  ]);
  return chain;
}

/** `disputedChain`, continued under a configuration that only releases before 3.1.6 accept. */
export async function olderChain(parts: ChainParts): Promise<CraftedChain> {
  const chain = disputedChain(parts);
  await chain.update(withNegativeThreshold(chain.config));
  chain.add(chain.transaction('without Org1', VALID, put('c'), { endorsers: [parts.org2.node] }));
  return chain;
}

export interface LastBlockCase {
  /** Adds blocks, the last of which the releases disagree about. */
  readonly build: (chain: CraftedChain) => Promise<void> | void;
  /** The releases that changed it, and whether they commit the block. The earlier ones do the opposite. */
  readonly since: readonly string[];
  readonly isCommitted: boolean;
  /** Fabric 2.5 decodes a policy of any depth. */
  readonly isValidInFabric2?: boolean;
  /** What a peer of FTL or Go logs when it does not commit the block. */
  readonly refusal: RegExp;
}

const withSpare = ({ config }: CraftedChain): Config => withPolicies(config, ['Application'], [['Spare', outOf(0)]]);
const extra = (chain: CraftedChain, more?: Partial<TransactionParts>) =>
  chain.transaction('extra', VALID, put('x'), more);
const MALFORMED = { since: ['2.5.17', '3.1.6'], isCommitted: false };
const NOT_ALONE = { ...MALFORMED, refusal: /must be alone|is a config transaction but/ };
const NOT_CANONICAL = {
  ...MALFORMED,
  refusal: /the configuration (is not encoded|has unexpected)|trailing bytes|does not match its raw form/,
};
const UNREADABLE = { since: ['3.1.6'], isCommitted: true, refusal: /Aborting chain processing/ };

const reencoded = (encode: (payload: Uint8Array, signature: Uint8Array) => Uint8Array[]) => (chain: CraftedChain) =>
  chain.update(withSpare(chain), (bytes) => {
    const payload = new WireWriter().bytes(1, EnvelopeView.fromBytes(bytes).payloadBytes).finish();
    return [Buffer.concat(encode(payload, bytes.subarray(payload.length)))];
  });

export const LAST_BLOCK_CASES: Readonly<Record<string, LastBlockCase>> = {
  'a transaction and a configuration': {
    ...NOT_ALONE,
    build: (chain) => chain.update(withSpare(chain), (config) => [extra(chain), config]),
  },
  'a transaction and one of the type of a system channel': {
    ...NOT_ALONE,
    build: (chain) => chain.add(extra(chain), extra(chain, { type: common.HeaderType.ORDERER_TRANSACTION })),
  },
  'a transaction and a configuration in one entry': {
    ...NOT_CANONICAL,
    build: (chain) => chain.update(withSpare(chain), (config) => [Buffer.concat([extra(chain), config])]),
  },
  'a configuration whose signature comes first': {
    ...NOT_CANONICAL,
    build: reencoded((payload, signature) => [signature, payload]),
  },
  'a configuration with the threshold -1': {
    since: ['3.1.6'],
    isCommitted: false,
    refusal: /negative (threshold|predicate) -1/,
    build: (chain) => chain.update(withNegativeThreshold(chain.config)),
  },
  "the byte 0xff as a key's policy": {
    ...UNREADABLE,
    build: (chain) => addKeys(chain, [['0xff', Uint8Array.of(0xff), FAILED]]),
  },
  // Fabric 3 decodes this policy, but not with the one level that its evaluator adds.
  "4,999 lists as a key's policy": {
    ...UNREADABLE,
    since: ['3.0.0'],
    isValidInFabric2: true,
    build: (chain) => addKeys(chain, [['4,999 lists', nestedLists(4_999), FAILED]]),
  },
  "5,000 lists as a key's policy": {
    ...UNREADABLE,
    isValidInFabric2: true,
    build: (chain) => addKeys(chain, [['5,000 lists', nestedLists(5_000), FAILED]]),
  },
};

/** Apart from the others, because it takes many seconds. */
export const TOO_MANY_ELEMENTS: LastBlockCase = {
  since: ['3.1.6'],
  isCommitted: false,
  refusal: /more than 100000|maximum supported 100000 entries/,
  build: (chain) => chain.update(withElements(chain.config, 100_001)),
};

import type { BlockView } from '#fabric/protos/blockView.ts';
import type { KeyInChannel } from '#trace/keys/keySet.ts';
import { BlockMaker } from '../blocks/signedBlocks.ts';
import { Dice } from '../simulation/dice.ts';
import { ChannelPolicies, type Members, type Settings } from './channelPolicies.ts';
import { ANY_MEMBER, type Definition, definitionOperations, LIFECYCLE, sequenceKey } from './definitions.ts';
import { expectedPolicies } from './expectedPolicies.ts';
import { idOfKey } from './keyOperations.ts';
import { LedgerModel } from './ledgerModel.ts';
import type { TransactionTruth } from './policyTruth.ts';
import { type Call, canFollow, CHAINCODES, OPEN, RandomCalls } from './randomCalls.ts';
import { outOf, randomPolicy } from './randomPolicies.ts';
import { type Endorser, type Envelope, signCall } from './signedCalls.ts';

export interface Cast extends Members {
  readonly peers: readonly Endorser[];
  /** Administrators and clients. Peers accept their endorsements too, if a policy names their role or any member. */
  readonly users: readonly Endorser[];
}

/** The updates of the configuration, by block. */
const UPDATES: Readonly<Record<number, Settings>> = {
  15: { 'Org1MSP/Endorsement': outOf(2, 'Org1MSP.peer', 'Org1MSP.peer') },
  30: { 'Org2MSP/Endorsement': outOf(1, 'Org2MSP.member', 'Org3MSP.peer'), Endorsement: 'ALL Endorsement' },
  42: { 'Org3MSP/Endorsement': null, Endorsement: 'MAJORITY Endorsement', LifecycleEndorsement: 'ANY Endorsement' },
  54: { 'Org1MSP/Endorsement': outOf(1, 'Org1MSP.admin', 'Org1MSP.peer'), Endorsement: 'ANY Endorsement' },
  66: { 'Org3MSP/Endorsement': outOf(1, 'Org3MSP.peer'), Endorsement: outOf(2, 'Org1MSP.member', 'Org2MSP.peer') },
};

const lastConfigAt = (block: number): number =>
  Object.keys(UPDATES)
    .map(Number)
    .findLast((one) => one <= block) ?? 0;

/** Draws a channel's blocks one by one. Each block builds on the validation codes that a peer gave to the blocks before it. */
export class PolicyScenario {
  readonly model = new LedgerModel();
  readonly transactions: TransactionTruth[] = [];
  readonly keys = new Map<string, KeyInChannel>();
  readonly #cast: Cast;
  readonly #dice: Dice;
  readonly #calls: RandomCalls;
  readonly #channel: ChannelPolicies;
  readonly #maker: BlockMaker;
  readonly #definitions = new Map<string, Definition>();
  readonly #blocks: (readonly Envelope[])[] = [];
  #pending: readonly Call[] = [];
  /** Calls that were endorsed before the previous block. */
  #late: readonly Call[] = [];

  constructor(seed: number, cast: Cast) {
    this.#cast = cast;
    this.#dice = new Dice(seed);
    this.#calls = new RandomCalls(this.#dice, this.model);
    this.#channel = new ChannelPolicies(cast);
    this.#maker = new BlockMaker(cast.orderers.node);
  }

  async nextBlock(): Promise<Uint8Array> {
    const block = this.#maker.number;
    const update = UPDATES[block];
    const config = block === 0 ? this.#channel.genesis() : update && (await this.#channel.update(block, update));
    this.#pending = config ? [] : this.#draw(block);
    const envelopes = config ? [() => config] : this.#pending.map((call, index) => this.#sign(call, block, index));
    this.#blocks.push(envelopes);
    return this.#maker.next(
      envelopes.map((envelope) => envelope([])),
      lastConfigAt(block),
    );
  }

  /** Takes the peer's copy of the last block. */
  committed(block: BlockView): void {
    for (const [index, { operations, defines }] of this.#pending.entries()) {
      if (block.validationCodeName(index) === 'VALID') {
        this.model.apply(operations, { block: block.number, index });
        if (defines !== undefined) {
          this.#definitions.set(defines.name, defines);
        }
      }
    }
    this.model.expire(block.number);
  }

  /** Returns the same chain, in which the transactions lack some endorsements. */
  chainWithout(endorsersAt: (block: number, index: number) => readonly string[]): Uint8Array[] {
    const maker = new BlockMaker(this.#cast.orderers.node);
    return this.#blocks.map((all, block) =>
      maker.next(
        all.map((one, index) => one(endorsersAt(block, index))),
        lastConfigAt(block),
      ),
    );
  }

  #draw(block: number): Call[] {
    const dice = this.#dice;
    if (block === 1) {
      return [...CHAINCODES, OPEN].map((name) => this.#define(name));
    }
    const drawn = Array.from({ length: 1 + dice.below(12) }, () => this.#calls.next(block));
    const redefinitions = dice.chance(0.3) ? [this.#define(dice.pick(CHAINCODES))] : [];
    const calls: Call[] = [];
    for (const call of dice.shuffled([...this.#late, ...drawn, ...redefinitions])) {
      if (canFollow(call, calls)) {
        calls.push(call);
      }
    }
    this.#late = dice.chance(0.4) ? [this.#calls.next(block)] : [];
    return calls;
  }

  #define(name: string): Call {
    const dice = this.#dice;
    const guarded = ['guarded', ...['brief', 'short'].filter(() => dice.chance(0.5))];
    const defines = {
      name,
      sequence: (this.#definitions.get(name)?.sequence ?? 0) + 1,
      policy: name === OPEN ? ANY_MEMBER : randomPolicy(dice),
      collections: Object.fromEntries(guarded.map((collection) => [collection, randomPolicy(dice)])),
    };
    const operations = [this.#calls.read(sequenceKey(name)), ...definitionOperations(defines)];
    return { chaincode: LIFECYCLE, operations, defines };
  }

  #sign(call: Call, block: number, index: number): Envelope {
    const before = { model: this.model, channel: this.#channel, definitions: this.#definitions };
    const { applied, kinds } = expectedPolicies(call, this.#pending.slice(0, index), before);
    const endorsers = block === 1 ? this.#cast.peers : this.#endorsers();
    const byUser = endorsers.some((one) => this.#cast.users.includes(one)) ? ['endorsed by a user'] : [];
    const twice = new Set(endorsers).size < endorsers.length ? ['endorsed twice by one peer'] : [];
    this.transactions.push({ block, index, applied, kinds: [...kinds, ...byUser, ...twice], twins: [] });
    for (const { name } of call.operations.filter((one) => one.name.namespace !== LIFECYCLE)) {
      this.keys.set(idOfKey(name), name);
    }
    return signCall(call, this.transactions.length, this.#cast.organizations[0]!.client, endorsers);
  }

  #endorsers(): Endorser[] {
    const dice = this.#dice;
    const { peers, users } = this.#cast;
    const share = dice.pick([0.35, 0.6, 0.85]);
    const some = [...peers.filter(() => dice.chance(share)), ...users.filter(() => dice.chance(0.1))];
    return dice.shuffled(some.length === 0 || dice.chance(0.05) ? [...some, dice.pick(peers)] : some);
  }
}

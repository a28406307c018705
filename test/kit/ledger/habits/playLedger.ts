import { hash } from 'node:crypto';
import { Dice } from '../../simulation/dice.ts';
import type { Application, Value } from '../reference/generator/application.ts';
import type { TrueBlock, TrueTransaction } from '../reference/generator/trueLedger.ts';
import type { Business, Step } from './business.ts';

/** How many stories of a business are under way at once. */
const OPEN_STORIES = 6;

export interface Plan {
  readonly seed: number;
  readonly businesses: readonly Business[];
  readonly blockSize: number;
  /** When the block with this number is ordered, in milliseconds. */
  readonly timeOf: (block: number) => number;
  /** The probability of an exception at each place where a story can have one. */
  readonly exceptionRate: number;
  /** The share of the calls that are first committed as invalid, and then sent again. */
  readonly invalidRate: number;
}

/** One chaincode's state, and its stories that are under way. */
class Stage {
  readonly application: Application;
  readonly #world = new Map<string, Value>();
  readonly #writers = new Map<string, TrueTransaction>();
  readonly #stories: (Iterator<Step> | undefined)[] = [];
  readonly #newStory: () => Iterator<Step>;
  readonly #dice: Dice;
  #failed: Step | undefined;

  constructor(business: Business, dice: Dice, exceptionRate: number) {
    let serial = 0;
    const departs = () => dice.chance(exceptionRate);
    this.#dice = dice;
    this.#newStory = () => business.story({ dice, world: this.#world, serial: ++serial, departs })[Symbol.iterator]();
    this.application = { ...business, assets: null, run: () => ({ ...this.#nextStep(), moves: [] }) };
  }

  #nextStep(): Step {
    const at = this.#dice.below(OPEN_STORIES);
    const next = this.#stories[at]?.next();
    return (next?.done === false ? next : (this.#stories[at] = this.#newStory()).next()).value as Step;
  }

  run(place: Pick<TrueTransaction, 'id' | 'block' | 'index' | 'stated' | 'isValid'>): TrueTransaction {
    const step = this.#failed ?? this.#nextStep();
    const written = step.writes.map(([key]) => key);
    const versionOf = (key: string) => [key, this.#world.has(key) ? this.#writers.get(key)! : null] as const;
    const call = { application: this.application, seed: 0, falseBy: 0, isLong: false, isBlind: false };
    // A writer is kept without its own predecessors, so that a long ledger need not stay in memory.
    const alone = { ...step, ...place, ...call, moves: [], previous: new Map(), readSet: new Map() };
    const transaction = {
      ...alone,
      previous: new Map(written.flatMap((key) => (this.#writers.has(key) ? [[key, this.#writers.get(key)!]] : []))),
      readSet: new Map([...written, ...(step.reads ?? [])].map(versionOf)),
    };
    this.#failed = place.isValid ? undefined : step;
    for (const [key, value] of place.isValid ? step.writes : []) {
      this.#writers.set(key, alone);
      void (value === null ? this.#world.delete(key) : this.#world.set(key, value));
    }
    return transaction;
  }
}

/** An endless ledger, in blocks that are numbered from 1. Unlike `trueLedger`, a call costs the same however long the ledger is. */
export function* playLedger(plan: Plan): Generator<TrueBlock, never> {
  const dice = new Dice(plan.seed);
  const stages = plan.businesses.map((business) => new Stage(business, dice, plan.exceptionRate));
  for (let block = 1; ; block++) {
    const time = plan.timeOf(block);
    const transactions = Array.from({ length: plan.blockSize }, (_, index) =>
      dice.pick(stages).run({
        id: hash('sha256', `${plan.seed} ${block} ${index}`),
        block,
        index,
        stated: time - 1000 + index,
        isValid: !dice.chance(plan.invalidRate),
      }),
    );
    yield {
      number: block,
      time,
      committedAt: time + 50,
      calls: transactions,
      transactions,
      logs: 'none',
      collected: 'whole',
    };
  }
}

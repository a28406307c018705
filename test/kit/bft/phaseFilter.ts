import type { Message } from '#node/orderer/consensus/bft/core/messages.ts';
import type { Dice } from '../simulation/dice.ts';

/** The message types whose loss leaves a phase half done, each with the fraction of addresses that miss it in a storm. */
const STORM_LOSS = {
  prePrepare: 0.15,
  prepare: 0.5,
  lock: 0.5,
  commit: 0.8,
  viewChange: 0,
  viewData: 0.2,
  newView: 0.25,
};

export const PHASE_MESSAGES = Object.keys(STORM_LOSS) as readonly (keyof typeof STORM_LOSS)[];

/** Drops all messages of a type on some links. Random loss rarely stops a phase halfway, because messages are sent again. */
export class PhaseFilter {
  readonly #dice: Dice;
  readonly #blocked = new Map<Message['type'], { readonly until: number; readonly addresses: readonly number[] }>();

  constructor(dice: Dice) {
    this.#dice = dice;
  }

  /** Whether a message is dropped. View data has only one receiver, so it is filtered by its sender instead. */
  drops(type: Message['type'], from: number, to: number, round: number): boolean {
    const blocked = this.#blocked.get(type);
    return (
      blocked !== undefined && round < blocked.until && blocked.addresses.includes(type === 'viewData' ? from : to)
    );
  }

  blockOnePhase(addresses: readonly number[], round: number): void {
    const dice = this.#dice;
    const blocked = { until: round + 20 + dice.below(100), addresses: addresses.filter(() => dice.chance(0.7)) };
    this.#blocked.set(dice.pick(PHASE_MESSAGES), blocked);
  }

  /** Called for each view. It drags one sequence through many views, with different nodes making progress in each view. */
  storm(addresses: readonly number[], round: number): void {
    for (const type of PHASE_MESSAGES) {
      const blocked = addresses.filter(() => this.#dice.chance(STORM_LOSS[type]));
      this.#blocked.set(type, { until: round + 150, addresses: blocked });
    }
  }

  clear(): void {
    this.#blocked.clear();
  }
}

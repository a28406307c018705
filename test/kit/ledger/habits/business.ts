import type { Dice } from '../../simulation/dice.ts';
import { type Application, type Client, CLIENTS, type Effect, type World } from '../reference/generator/application.ts';

export interface Step extends Omit<Effect, 'moves'> {
  readonly signer: Client;
}

export interface Setting {
  readonly dice: Dice;
  /** The chaincode's keys. They change between the steps of a story, because stories overlap. */
  readonly world: World;
  /** No other story of the ledger has this number. */
  readonly serial: number;
  /** Whether to plant an exception here. It is always false on an honest ledger. */
  readonly departs: () => boolean;
}

/** A chaincode with its users. A story is the sequence of calls about one matter, such as a trade from its request to its payment. */
export interface Business {
  readonly name: string;
  /** The fields that a scenario may mask. A mask also hides the copies of a value, so these are fields whose values have none. */
  readonly masks: readonly string[];
  story(setting: Setting): Iterable<Step>;
}

/** An application that was written to test other features. Its calls follow no plan, and anybody signs them. */
export const unplanned = (application: Application): Business => ({
  name: application.name,
  masks: [],
  *story({ dice, world, serial }) {
    const signer = dice.pick(CLIENTS);
    yield { ...application.run({ dice, world, signer, serial, noted: (fields) => fields }), signer };
  },
});

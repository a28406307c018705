import { DAY_MS, HOUR_MS } from '#base/timeUnits.ts';
import { Dice } from '../../simulation/dice.ts';
import { CLIENTS } from '../reference/generator/application.ts';
import type { Scenario } from '../reference/generator/scenario.ts';
import type { TrueBlock } from '../reference/generator/trueLedger.ts';
import { BUSINESSES, UNPLANNED } from './businesses.ts';
import { playLedger } from './playLedger.ts';

const FIRST_DAY = Date.UTC(2024, 0, 1);
const day = (number: number) => FIRST_DAY + number * DAY_MS;

/** In milliseconds. Both edges are midnights, and no block is near a midnight. */
export interface Period {
  readonly from?: number;
  readonly to?: number;
}

export interface HabitScenario extends Scenario {
  readonly blocks: readonly TrueBlock[];
  readonly periods: readonly Period[];
  /** The blocks that the store gets first, in batches. FTL is asked after each batch, so its counts must grow and rewind. */
  readonly arrivals: readonly (readonly TrueBlock[])[];
}

/** FTL saves its totals after each thousand transactions, so some ledgers must have several thousand. */
const LONG_EVERY = 25;

const DAMAGES = ['none', 'gaps', 'mask', 'none', 'retention', 'limited', 'holes', 'all'] as const;

/** Consecutive seeds have each kind of damage in turn. */
export function habitScenario(seed: number): HabitScenario {
  const dice = new Dice(seed + 1);
  const damage = DAMAGES[seed % DAMAGES.length]!;
  const has = (kind: typeof damage) => damage === kind || (damage === 'all' && dice.chance(0.5));
  // A mask applies to all chaincodes, and the unplanned ones copy their values into other fields and keys.
  const isMasked = has('mask');
  const businesses = dice.shuffled([
    BUSINESSES[Math.floor(seed / DAMAGES.length) % BUSINESSES.length]!,
    ...(dice.chance(0.6) && !isMasked ? [dice.pick(UNPLANNED)] : []),
  ]);
  const [blocksADay, days] = [dice.pick([1, 3, 8]), 8 + dice.below(6)];
  const losses = [
    ...(has('gaps') ? (['nothing'] as const) : []),
    ...(has('holes') ? (['noContents', 'noCodes'] as const) : []),
  ];
  const played = playLedger({
    seed,
    businesses,
    blockSize: Math.ceil((seed % LONG_EVERY === 0 ? 250 : dice.pick([16, 32])) / blocksADay),
    timeOf: (block) =>
      FIRST_DAY + Math.floor((block - 1) / blocksADay) * DAY_MS + (4 + ((block - 1) % blocksADay)) * HOUR_MS,
    exceptionRate: dice.pick([0.01, 0.03, 0.1]),
    invalidRate: dice.pick([0, 0.1]),
  });
  const blocks = Array.from(played.take(days * blocksADay), (block) =>
    losses.length > 0 && dice.chance(0.2 / blocksADay) ? { ...block, collected: dice.pick(losses) } : block,
  );
  const [middle, start, late] = [days >> 1, 1 + dice.below(days - 2), dice.pick(blocks)];
  const [mask, isIndexedEarly] = [
    isMasked ? (dice.pick(businesses.flatMap(({ masks }) => masks)) ?? null) : null,
    dice.chance(0.25),
  ];
  const prompt = blocks.filter((block) => block !== late);
  const cut = dice.below(prompt.length);
  return {
    seed,
    blocks,
    periods: [
      {},
      { to: day(middle) },
      { from: day(middle), to: day(2 * middle) },
      { from: day(start), to: day(start + 1 + dice.below(2)) },
    ],
    arrivals:
      !isIndexedEarly && dice.chance(0.7)
        ? [prompt.slice(0, cut), prompt.slice(cut, cut + 1), prompt.slice(cut + 1)]
        : [],
    isIndexedEarly,
    isConfigured: false,
    mask,
    dropBefore: has('retention') ? day(1 + dice.below(3)) : null,
    dropContentsBefore: has('holes') && dice.chance(0.3) ? day(1 + dice.below(3)) : null,
    organization: has('limited') ? dice.pick(CLIENTS).msp : null,
  };
}

import { Dice } from '../simulation/dice.ts';
import { codeAt, type PolicyRun } from './policyComparison.ts';

/** Tests whether a block was collected. */
export type Cut = (block: number) => boolean;

/** Ways in which a store can lack blocks of the run, by name. */
export function randomCuts(seed: number, run: PolicyRun): Readonly<Record<string, Cut>> {
  const dice = new Dice(seed);
  const height = run.blocks.length;
  const first = Math.floor(height / 4) + dice.below(height / 4);
  const missing = new Set(Array.from({ length: height / 8 }, () => 2 + dice.below(height - 2)));
  const [start, length] = [2 + dice.below(height / 2), 5 + dice.below(15)];
  const definitions = run.transactions.filter(
    (one) => one.kinds.includes('definition') && codeAt(run, one) === 'VALID',
  );
  const updates = run.blocks.filter(({ envelopes }) => envelopes[0]!.channelHeader.typeName === 'CONFIG');
  return {
    'the beginning': (block) => block >= first,
    'single blocks': (block) => !missing.has(block),
    'a range of blocks': (block) => block < start || block >= start + length,
    'every second redefinition': (block) =>
      block === 1 || !definitions.some((one, n) => n % 2 === seed % 2 && one.block === block),
    // No later sequence number shows that these are missing.
    'the last updates of the configuration': (block) => !updates.slice(-3).some(({ number }) => number === block),
  };
}

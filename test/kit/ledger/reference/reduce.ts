import type { Failure } from './compare.ts';
import type { PlannedBlock, PlannedCall, Scenario } from './generator/scenario.ts';

/** Removes blocks, calls and damage from a scenario for as long as it shows the same fault. */
export async function reduce(
  failuresOf: (scenario: Scenario, also: Failure['question']) => Promise<Failure[]>,
  scenario: Scenario,
  failure: Failure,
  maxTries: number,
): Promise<[Scenario, Failure]> {
  let smallest: [Scenario, Failure] = [scenario, failure];
  let simpler = simplifications(scenario);
  // It goes round the list, and ends once no entry of the list fails.
  for (let tries = 0, at = 0, passed = 0; tries < maxTries && passed < simpler.length; tries++) {
    const candidate = simpler[at % simpler.length]!;
    const found = (await failuresOf(candidate, smallest[1].question)).find(({ title }) => title === failure.title);
    if (found === undefined) {
      [at, passed] = [(at + 1) % simpler.length, passed + 1];
    } else {
      [smallest, simpler, passed] = [[candidate, found], simplifications(candidate), 0];
    }
  }
  return smallest;
}

const PLAIN_SCENARIO: Partial<Scenario> = {
  isConfigured: false,
  mask: null,
  dropBefore: null,
  dropContentsBefore: null,
  organization: null,
  isIndexedEarly: false,
};
const PLAIN_BLOCK: Partial<PlannedBlock> = { logs: 'none', collected: 'whole' };
const PLAIN_CALL: Partial<PlannedCall> = { isValid: true, falseBy: 0, isLong: false, isBlind: false };

/** Copies of an object, each with one more field that has its plain value. */
const plainer = <T extends object>(one: T, plain: Partial<T>): T[] =>
  Object.entries(plain)
    .filter(([name, value]) => one[name as keyof T] !== value)
    .map(([name, value]) => Object.assign({}, one, { [name]: value }));

const shorter = <T>(list: readonly T[]): T[][] =>
  list.length < 2 ? [] : list.map((_, at) => list.toSpliced(at, 1)).toReversed();

const withOneChanged = <T>(list: readonly T[], variants: (one: T) => T[]): T[][] =>
  list.flatMap((one, at) => variants(one).map((variant) => list.with(at, variant)));

function simplifications(scenario: Scenario): Scenario[] {
  const simplerBlocks = (block: PlannedBlock): PlannedBlock[] => [
    ...plainer(block, PLAIN_BLOCK),
    ...[...shorter(block.calls), ...withOneChanged(block.calls, (call) => plainer(call, PLAIN_CALL))].map((calls) =>
      Object.assign({}, block, { calls }),
    ),
  ];
  const lists = [...shorter(scenario.blocks), ...withOneChanged(scenario.blocks, simplerBlocks)];
  return [...plainer(scenario, PLAIN_SCENARIO), ...lists.map((blocks) => Object.assign({}, scenario, { blocks }))];
}

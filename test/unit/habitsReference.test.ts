import { expect, test } from 'vitest';
import { HABIT_TYPES } from '#ledger/habits/answers.ts';
import { compareHabits, spansOf } from '../kit/ledger/habits/compareHabits.ts';
import { habitScenario } from '../kit/ledger/habits/habitScenario.ts';
import { habitsIn, judgeHabits } from '../kit/ledger/habits/judgeHabits.ts';
import { casesOf } from '../kit/ledger/habits/model/cases.ts';
import { Evidence } from '../kit/ledger/reference/model/evidence.ts';
import { simulationSeeds } from '../kit/simulation/seeds.ts';

/** Each of the six applications meets each of the eight kinds of damage. */
const USUAL_LEDGERS = 48;

test('lists the broken habits that a naive count of the true ledger finds, with the same counts', async () => {
  const seeds = simulationSeeds(USUAL_LEDGERS);
  const seen = new Set<string>();
  for (const seed of seeds) {
    const { answers, faults } = await compareHabits(habitScenario(seed));
    expect(faults, `failed with TEST_SEED=${seed} TEST_RUNS=1`).toEqual([]);
    for (const { subject, basis } of answers.flatMap(habitsIn)) {
      [subject.type, `basis ${basis}`, `related by ${subject.related?.by}`].forEach((name) => seen.add(name));
    }
  }
  // Agreement about empty lists would prove nothing. A replay of a few seeds may lack some kinds.
  const wanted = [
    ...HABIT_TYPES,
    'basis period',
    'basis ledger',
    'basis previous',
    'related by id',
    'related by field',
    'related by read',
  ];
  expect(seeds.length < USUAL_LEDGERS ? [] : wanted.filter((name) => !seen.has(name))).toEqual([]);
});

test('notices a missing entry, a wrong count and a wrong transaction', async () => {
  const scenario = habitScenario(48);
  const evidence = new Evidence(scenario, scenario.blocks);
  const [answer] = (await compareHabits(scenario)).answers;
  const [first, ...others] = answer!.items;
  const judge = (...items: typeof others) =>
    judgeHabits({ ...answer!, items }, evidence, casesOf(evidence), spansOf(evidence, {})).join('\n');
  const period = { ...first!.period, conforming: first!.period.conforming + 1 };
  const exceptions = first!.exceptions.with(0, { ...first!.exceptions[0]!, txId: 'other' });
  expect(judge(first!, ...others)).toBe('');
  expect(judge(...others)).toContain('is not listed');
  expect(judge({ ...first!, period }, ...others)).toContain('instead of');
  expect(judge({ ...first!, exceptions }, ...others)).toContain('lists other transactions');
});

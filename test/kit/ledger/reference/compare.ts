import type { TraceStore } from '#store/traceStore.ts';
import { type Answer, Ftl } from './askFtl.ts';
import { fillStore } from './fillStore.ts';
import { generateQuestions } from './generator/questions.ts';
import type { Scenario } from './generator/scenario.ts';
import { trueLedger } from './generator/trueLedger.ts';
import { type Fault, judge } from './judge.ts';
import { Dates } from './model/dates.ts';
import { Evidence } from './model/evidence.ts';
import { isAboutTables, isByDate, type Question } from './model/question.ts';

/** Lends an empty store, and removes it afterwards. */
export type WithStore = <T>(use: (store: TraceStore) => Promise<T>) => Promise<T>;

export interface Failure extends Fault {
  readonly question?: Question;
  readonly answer?: Answer;
}

/** How often each kind of question got each verdict, and each omission was named. */
export type Counts = Map<string, number>;

interface Options {
  readonly counts?: Counts;
  /** A question to ask before the generated ones. */
  readonly also?: Question | undefined;
}

/** Asks FTL all questions about a scenario, and returns those that it answered wrongly. */
export async function compare(withStore: WithStore, scenario: Scenario, { counts, also }: Options): Promise<Failure[]> {
  const count = (name: string) => counts?.set(name, (counts.get(name) ?? 0) + 1);
  const blocks = trueLedger(scenario);
  const evidence = new Evidence(scenario, blocks);
  const dates = new Dates(evidence);
  if (!evidence.blocks.some((block) => evidence.hasBlock(block))) {
    return [];
  }
  const questions = generateQuestions(scenario.seed, evidence.blocks, (scope) => dates.trueRange(scope));
  const kept = also && questions.some(({ application }) => application === also.application) ? [also] : [];
  return withStore(async (store) => {
    const ftl = new Ftl(store, scenario);
    const failures: Failure[] = [];
    try {
      await fillStore(store, scenario, blocks, () => ftl.read());
      await ftl.read();
      for (const question of [...kept, ...questions]) {
        const name = `${question.kind} by ${isByDate(question.scope) ? 'date' : 'block'}`;
        if (!isAboutTables(question) && !ftl.hasAssets(question.application)) {
          count(`${name}: no assets`);
          if (evidence.showsAssets(question.application)) {
            failures.push({ title: 'FTL recognises no assets', details: [], question });
          }
          continue;
        }
        const answer = await ftl.answer(question);
        const verdict = judge(evidence, dates, question, answer);
        answer.omissions.forEach((kind) => count(`omission ${kind}`));
        if (typeof verdict === 'string') {
          count(`${name}: ${verdict}`);
        } else {
          failures.push({ ...verdict, question, answer });
        }
      }
    } finally {
      ftl.close();
    }
    return failures;
  });
}

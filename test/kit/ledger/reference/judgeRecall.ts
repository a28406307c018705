import { Ftl } from './askFtl.ts';
import type { WithStore } from './compare.ts';
import { fillStore } from './fillStore.ts';
import { applicationsIn } from './generator/questions.ts';
import { generateScenario } from './generator/scenario.ts';
import { trueLedger } from './generator/trueLedger.ts';
import { Dates } from './model/dates.ts';
import { TrueDescent } from './model/descent.ts';
import { Evidence } from './model/evidence.ts';
import { omissionRoles } from './model/omissions.ts';

/** Where FTL shows a true descendant. `excused`: nowhere, but the answer names an omission that applies. */
export type Finding = 'first tier' | 'step 1' | 'later step' | 'excused' | 'missed';

export interface JudgedRecall {
  readonly seed: number;
  readonly key: string;
  /** How many groups the page shows before the user opens a step. */
  readonly firstGroups: number;
  /** Whether any evidence that could hide a descendant is missing. */
  readonly isDamaged: boolean;
  readonly descendants: readonly (readonly [key: string, Finding])[];
  /** The records of the first tier that do not descend from the recalled one. */
  readonly strangers: readonly string[];
}

/** Recalls each record of a generated supply chain that has descendants. Both tiers together must show every one of them. */
export async function judgeRecalls(withStore: WithStore, seed: number): Promise<JudgedRecall[]> {
  const scenario = generateScenario(seed, 'goods');
  const blocks = trueLedger(scenario);
  const evidence = new Evidence(scenario, blocks);
  const [application] = applicationsIn(evidence.blocks);
  if (application === undefined || !evidence.blocks.some((block) => evidence.hasBlock(block))) {
    return [];
  }
  const truth = new TrueDescent(evidence.blocks, application);
  const dates = new Dates(evidence);
  return withStore(async (store) => {
    const ftl = new Ftl(store, scenario);
    const judged: JudgedRecall[] = [];
    try {
      await fillStore(store, scenario, blocks, () => ftl.read());
      await ftl.read();
      for (const key of new Set(truth.links.map(({ parent }) => parent))) {
        const { descendants, groups, omissions } = await ftl.recall(application, key);
        const question = { kind: 'lineage', application, scope: {}, key, isChosen: false } as const;
        const roles = omissionRoles(evidence, dates, question, dates.trueRange({}));
        const isDamaged = omissions.some((kind) => roles[kind] === 'excuses');
        const findingOf = (wanted: string): Finding => {
          const step = groups.find(({ keys }) => keys.includes(wanted))?.step;
          if (descendants.includes(wanted)) {
            return 'first tier';
          }
          return step === undefined ? (isDamaged ? 'excused' : 'missed') : step === 1 ? 'step 1' : 'later step';
        };
        // Where evidence is missing, FTL cannot know when a link was made, or that a record is a step.
        const possible = isDamaged
          ? truth.relatives(key, 'wentInto', truth.links.length, truth.linksWithActivities())
          : truth.relatives(key, 'wentInto');
        judged.push({
          seed,
          key,
          firstGroups: groups.filter(({ step }) => step === 1).length,
          isDamaged,
          descendants: Array.from(truth.relatives(key, 'wentInto').keys(), (one) => [one, findingOf(one)]),
          strangers: descendants.filter((one) => !possible.has(one)),
        });
      }
    } finally {
      ftl.close();
    }
    return judged;
  });
}

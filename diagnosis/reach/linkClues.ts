import { paragraph } from '#trace/texts/templates.ts';
import { APART_MS } from '../checks/durations.ts';
import type { Answer, Question } from '../clues/clue.ts';
import { endOf, MINUTE } from '../signals/time.ts';
import { cutsOf, shareEnd } from './cuts.ts';
import { clearestFailure, describeLinks, faultsAmong, nodesOf } from './describeLinks.ts';
import { failedLinksOf } from './matrix.ts';

/** In a long incident, the same links fail again and again. */
const MAX_LINKS = 200;

/** Who did not reach whom during the incident? */
export const whoReachesWhom: Question = ({ timeline }) => {
  const ofCuts = new Set(cutsOf(timeline).flatMap(({ reports }) => reports));
  // Healthy connections close now and then.
  const all = failedLinksOf(timeline).filter(
    ({ from, failedUntil, reports }) => failedUntil - from >= APART_MS || reports[0]!.failure !== 'closed',
  );
  return (scene) => {
    const during = all.filter(({ from, failedUntil }) => from <= endOf(scene) && failedUntil >= scene.from - APART_MS);
    const failedCalls = new Set(
      scene.transactions.flatMap(({ errors }) => errors.map(({ by, called }) => [by, called].join())),
    );
    return faultsAmong(during.slice(0, MAX_LINKS), shareEnd).map((links): Answer => {
      const { from: at } = links[0]!;
      const { text, report } = clearestFailure(links);
      const isAtPlace = nodesOf(links).some((id) => scene.involved.has(id));
      const isDecisive = links.some(({ ends, reports }) => failedCalls.has(ends.join()) || ofCuts.has(reports[0]!));
      // A link that had long been failing does not explain why the harm began now.
      const weight = at < scene.from - MINUTE ? 0.5 : 1;
      return {
        type: 'link',
        at,
        node: report.node,
        text: paragraph(describeLinks(links), text),
        records: [report.record],
        about: { channel: report.channel },
        links: [...new Map(links.map(({ ends: [from, to] }) => [`${from} ${to}`, { from, to }])).values()],
        score: weight * (!isAtPlace ? 0.3 : isDecisive ? 0.9 : 0.6),
      };
    });
  };
};

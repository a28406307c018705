import { MINUTE_MS } from '#base/timeUnits.ts';
import { paragraph } from '#trace/texts/templates.ts';
import { APART_MS, NOTICE_MS } from '../signals/durations.ts';
import type { Answer, Question } from './clue.ts';
import { endOf, overlaps } from '../signals/time.ts';
import { cutsOf, shareEnd } from '../reach/cuts.ts';
import { clearestFailure, describeLinks, faultsAmong, nodesOf } from '../reach/describeLinks.ts';
import { failedLinksOf, type Link } from '../reach/matrix.ts';
import { probeFailuresOf } from '../signals/probeFailures.ts';
import { nodeList } from '../signals/seen.ts';
import { linkWords, starText } from '../checks/linkWords.ts';
import { PROBE_TEXTS } from '../observations/ofNodes/probeTexts.ts';
import { patternOf } from '../reach/linkPatterns.ts';
import type { Timeline } from '../signals/timeline.ts';

/** In a long incident, the same links fail again and again. */
const MAX_LINKS = 200;

/** Who did not reach whom during the incident? */
export const whoReachesWhom: Question = ({ timeline }) => {
  const ofCuts = new Set(cutsOf(timeline).flatMap(({ reports }) => reports));
  return (scene) => {
    if (scene.isOfRequests) {
      return [];
    }
    // A timer may report a fault long after its first call was harmed.
    const since = Math.min(scene.from, scene.transactions[0]?.at ?? Infinity);
    const near = failedLinksOf(timeline)
      .filter(({ from, failedUntil }) => from <= endOf(scene) && failedUntil >= since - APART_MS)
      .slice(0, MAX_LINKS);
    const didRun = ({ ends, from }: Link) => ends.every((id) => timeline.ranThrough(id, from - NOTICE_MS, from));
    const isMutual = (link: Link) =>
      didRun(link) && near.some(({ ends: [by, called] }) => by === link.ends[1] && called === link.ends[0]);
    // Healthy connections close now and then, but not in both directions. Go's BFT orderers log little else about a partition.
    const during = near.filter(
      (one) => one.failedUntil - one.from >= APART_MS || one.reports[0]!.failure !== 'closed' || isMutual(one),
    );
    const failedCalls = new Set(
      scene.transactions.flatMap(({ errors }) => errors.map(({ by, called }) => [by, called].join())),
    );
    return faultsAmong(during, shareEnd).map((links): Answer => {
      const { from: at } = links[0]!;
      const { text, report } = clearestFailure(links);
      const isAtPlace = nodesOf(links).some((id) => scene.involved.has(id));
      const isCut = links.some((one) => ofCuts.has(one.reports[0]!) || isMutual(one));
      const isDecisive = isCut || links.some(({ ends }) => failedCalls.has(ends.join()));
      // A link that had long been failing does not explain why the harm began now.
      const weight = at < scene.from - MINUTE_MS ? 0.5 : 1;
      const answer: Answer = {
        type: 'link',
        at,
        node: report.node,
        text: paragraph(describeLinks(links), text),
        records: [report.record],
        about: { channel: report.channel },
        links: [...new Map(links.map(({ ends: [from, to] }) => [`${from} ${to}`, { from, to }])).values()],
        score: weight * (!isAtPlace ? 0.3 : isDecisive ? 0.9 : 0.6),
      };
      return Object.assign(answer, isCut && { suspicion: suspicionOf(timeline, links) });
    });
  };
};

function suspicionOf(timeline: Timeline, links: readonly Link[]): NonNullable<Answer['suspicion']> {
  const pattern = patternOf(timeline, links);
  const { title, statements, nextStep } = linkWords(links, pattern);
  return {
    id: `${pattern.name} ${pattern.nodes.join()}`,
    name: pattern.name === 'star' ? starText(timeline, links, pattern.centre, links[0]!.from) : title,
    suspects: pattern.nodes,
    reasons: [statements[0]!],
    test: nextStep,
    ...(pattern.name === 'new_address' && { channel: pattern.channel }),
  };
}

/** Which of the incident's nodes did FTL not reach? Its links are no part of the network, so they never make a cut. */
export const whomProbesReach: Question = ({ timeline }) => {
  const silent = probeFailuresOf(timeline).filter(({ topic }) => topic === 'silence' || topic === 'own_link');
  const clueOf = ({ at, node, record }: (typeof silent)[number]): Answer => {
    const text = PROBE_TEXTS.unreached({ nodes: nodeList([node]) });
    return { type: 'link', at, node, text, records: [record], links: [{ from: 'FTL', to: node }], score: 0.3 };
  };
  return (scene) => silent.filter((one) => scene.involved.has(one.node) && overlaps(one, scene)).map(clueOf);
};

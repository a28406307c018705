import { paragraph } from '#trace/texts/templates.ts';
import { isWithin, overlaps } from '../../signals/time.ts';
import type { Check } from '../check.ts';
import { APART_MS } from '../durations.ts';
import { explained, nodeList, seenIn } from '../hypothesis.ts';
import { faultOf } from '../faultOf.ts';
import { cutOff } from './links.ts';
import { CAUSES } from '../../outages/outageTexts.ts';
import { gatewayCutsOf } from '../../outages/submissions.ts';

/** Finds gateways whose link breaks for only seconds at a time. Their submissions fail, although the peer never falls behind. */
export const cutOffGateway: Check = ({ timeline, outages }) =>
  gatewayCutsOf(timeline)
    .filter((cut) => !outages.some((one) => one.node === cut.node && overlaps(one, cut)))
    .map(({ node, orderers, from, to, run }) => {
      const links = orderers.map((id) => ({ ends: [node, id] as const, from, to, reports: [] }));
      const what = CAUSES.cutOff({ node: { node }, others: nodeList(orderers) });
      return faultOf(timeline, [node], {
        ...cutOff(links, node),
        needsTransactions: run.length === 1,
        cause: paragraph(what, CAUSES.orderingWentOn(), explained(null, run[0]!)),
        evidence: run.map(seenIn),
        fit: ({ at, errors }) =>
          isWithin(at, { from, to }, APART_MS) && errors.some((one) => one.by === node && one.isOfOrdering)
            ? 'by_node'
            : null,
      });
    });

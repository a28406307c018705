import type { Incident } from '#diagnosis/basics/incident.ts';
import { isNewWeakening } from '#diagnosis/report/lists.ts';
import { inIso } from '#diagnosis/report/period.ts';
import type { PeriodReport } from '#diagnosis/report/periodReport.ts';
import { TEXTS } from '#diagnosis/report/texts.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { RuleChange } from '#trace/changes/ruleChange.ts';
import { readUpdates } from '../changes/routes.ts';
import type { ReportRequest } from './reportQuery.ts';
import { sentenceOf } from './selection.ts';

type Reported = PeriodReport['changes'][number];

const MAX_UPDATES = 1000;
const RANKS: Readonly<Record<RuleChange['kind'], number>> = {
  member: 0,
  policy: 1,
  chaincode: 1,
  revocation: 1,
  consenter: 2,
  collection: 2,
  unknown: 3,
  setting: 4,
};

/** The summary has room for few changes. Weakened policies come first, then the causes of incidents, then undos. */
function rankOf(change: Reported): number {
  const reasons = [isNewWeakening(change), change.incident !== undefined, change.undoes !== undefined];
  return reasons.includes(true) ? reasons.indexOf(true) : reasons.length + RANKS[change.kind];
}

/** The changes of a period, each with the incident whose cause names its block, and with the change that it undid. */
export async function reportedChanges(store: UserStore, incidents: readonly Incident[], request: ReportRequest) {
  const list = await readUpdates(store, { ...inIso(request.period), channel: request.channel, limit: MAX_UPDATES });
  const blamed = new Map(incidents.flatMap((one) => (one.blamedBlocks ?? []).map((n) => [`${one.channel} ${n}`, one])));
  const changes: Reported[] = [];
  for (const { at, channel, block, author, signers, changes: all } of list.items.toReversed()) {
    const harm = blamed.get(`${channel} ${block}`);
    const update = {
      at,
      channel,
      block,
      author,
      signers,
      incident: harm && { id: harm.id, title: sentenceOf(request, harm.title) },
    };
    for (const { kind, text, strength, undoes, policy } of all) {
      const isUndo = undoes !== undefined;
      const message = sentenceOf(request, isUndo && policy !== undefined ? TEXTS.restored({ policy }) : text);
      changes.push({
        ...update,
        kind,
        message,
        isWeakening: strength === 'weakened',
        ...(isUndo && { undoes }),
      });
    }
  }
  return {
    changes: changes.toSorted((a, b) => rankOf(a) - rankOf(b)),
    omittedUpdates: list.total - list.items.length,
    channelsWithoutBlocks: list.channelsWithoutBlocks,
  };
}

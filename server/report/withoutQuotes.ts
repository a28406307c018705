import { DASHBOARD_TEXTS } from '#diagnosis/report/dashboardTexts.ts';
import { withoutChaincodeText } from '#store/visible/withoutChaincodeText.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import type { RequestContext } from '../http/operation.ts';
import { plainPrincipal, type Principal } from '../http/principal.ts';
import { sentenceOf } from '../worthALook/readWorthALook.ts';
import type { Gap, Report } from '../worthALook/schemas.ts';
import type { Dashboard } from './readDashboard.ts';

// A report is passed on to people who have no account. Unless quotes are requested, it is read without the right to see contents.

export function withoutContentsRight<C extends RequestContext & ContentsContext>(context: C, principal: Principal) {
  return {
    context: { ...context, store: withoutChaincodeText(context.store), contents: context.contents.withoutRight() },
    principal: { ...plainPrincipal(principal), contents: false },
  };
}

const withoutNotes = (report: Report): Report => ({
  ...report,
  followUp: report.followUp && { ...report.followUp, notes: [] },
});

/** Removes the notes of follow-ups, and no longer blames the account for what is left out. */
export function dashboardWithoutQuotes(dashboard: Dashboard): Dashboard {
  const { worthALook } = dashboard;
  if (worthALook === null) {
    return dashboard;
  }
  const { no_right: hidden = [] } = Object.groupBy(worthALook.gaps, ({ kind }) => kind);
  const sources = [...new Set(hidden.flatMap((gap) => gap.sources))];
  const notQuoted: Gap = { kind: 'no_right', sources, ...sentenceOf(DASHBOARD_TEXTS.entriesNotQuoted()) };
  return {
    ...dashboard,
    worthALook: {
      ...worthALook,
      items: worthALook.items.map((entry) => Object.assign({}, entry, { reports: entry.reports.map(withoutNotes) })),
      gaps: [notQuoted, ...worthALook.gaps.filter((gap) => !hidden.includes(gap))],
    },
  };
}

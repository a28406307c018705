import { checkConfiguration } from '#diagnosis/configuration/checkConfiguration.ts';
import { shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { StoreError } from '#store/errors.ts';
import { shownLag } from '#trace/lag.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { listedFollowUps } from '../decisions/followUpRoutes.ts';
import { openFindings } from '../decisions/openFindingRoutes.ts';
import { asUtc, given } from '../http/given.ts';
import type { Principal } from '../http/principal.ts';
import { summarizeIncident } from '../incidents/describeIncident.ts';
import { filterIncidents } from '../incidents/findIncidents.ts';
import { ACKNOWLEDGEMENTS } from '../journal/acknowledgements.ts';
import { FOLLOW_UPS } from '../journal/followUps.ts';
import type { JournalContext } from '../journal/journal.ts';
import { textOfSubject } from '../journal/subjects.ts';
import { type AlertsContext, listedAlerts, MAX_ALERTS } from '../monitoring/alertRoutes.ts';
import { MonitoringError, NO_TROUBLE, troubleOf } from '../monitoring/monitoringError.ts';
import { listedNetworkFindings } from '../register/networkFindingRoutes.ts';
import { type RuleListContext, shownRuleStates } from '../rules/routes.ts';
import { outcomeOf } from '../rules/schemas.ts';
import { listedSilences } from '../silences/routes.ts';
import { type Figures, findingKinds } from './findingKinds.ts';
import { allReports, isExplained, oneForEachFault } from './inboxItems.ts';
import { DEFAULT_ENDED, type FindingKind, type Inbox, type InboxQuery, type Report } from './schemas.ts';

const TEXTS = defineTexts('readInbox', {
  storeUnreadable: ['The store cannot be read, so items may be missing', '无法读取存储，因此可能缺少部分事项'],
});

export type InboxContext = JournalContext & AlertsContext & RuleListContext;

/**
 * Reads everything that may need attention, from the same lists as the routes of incidents, alerts, findings, rules and follow-ups.
 * If a source fails, the others are still listed, and `problem` gives the reason.
 * @throws StoreError if neither incidents nor alerts are known
 */
export async function readInbox(context: InboxContext, principal: Principal, query: InboxQuery): Promise<Inbox> {
  const { store, journal } = context;
  const { view = 'all', limit = DEFAULT_ENDED, from, to, channel, node } = query;
  const failures: (StoreError | MonitoringError)[] = [];
  const orNull = <T>(source: Promise<T>) =>
    source.catch((error: unknown) => {
      if (!(error instanceof MonitoringError || (error instanceof StoreError && error.code !== 'invalid_query'))) {
        throw error;
      }
      failures.push(error);
      return null;
    });
  // The lag is read first. Otherwise FTL could catch up in between, and outdated items would seem current.
  const lag = await orNull(shownLag(store));
  const [report, alerts, networkFindings, kinds, rules, followUps, acknowledged, silences, checks] = await Promise.all([
    orNull(shownIncidents(store)),
    orNull(listedAlerts(context, principal)),
    orNull(listedNetworkFindings(context)),
    orNull(readKinds(context, query)),
    // The view `needed` skips rules, because every page requests it and the audit trail would record each read of a contents rule.
    view === 'needed' ? null : orNull(shownRuleStates(context, principal)),
    orNull(listedFollowUps(context, principal)),
    orNull(journal.state(ACKNOWLEDGEMENTS)),
    orNull(listedSilences(context, principal)),
    view === 'checks' || view === 'findings' ? orNull(checkConfiguration(store)) : null,
  ]);
  if (report === null && !alerts?.items.length) {
    throw failures.find((error) => error instanceof StoreError)!;
  }
  const acknowledgements = acknowledged ?? new Map();
  const open = filterIncidents(report?.incidents ?? [], { channel, node, open: true });
  const ended = filterIncidents(report?.incidents ?? [], { channel, node, from, to, open: false });
  const reports = allReports({
    incidents: [...open, ...ended.slice(0, limit)].map((incident) => summarizeIncident(incident, acknowledgements)),
    alerts: alerts?.items.slice(0, MAX_ALERTS) ?? [],
    networkFindings: networkFindings ?? [],
    kinds: kinds ?? [],
    rules: (rules ?? []).map((state) =>
      Object.assign(
        { outcome: state.result && outcomeOf(state.result, state.open), hasFailed: state.hasFailed },
        state.rule,
      ),
    ),
    followUps: followUps ?? [],
    acknowledgements,
    silencedIds: silences?.flatMap((silence) => silence.incidents.concat(silence.rules)) ?? [],
  });
  const checkIds = new Set(checks?.map(({ id }) => id));
  const items = oneForEachFault(reports.filter((one) => isInView(one, query, checkIds)));
  const failure = failures[0] instanceof StoreError ? messageOf(TEXTS.storeUnreadable()) : failures[0];
  return {
    at: report?.at ?? null,
    isLive: report?.isLive ?? false,
    items: view === 'needed' ? items.filter(({ group }) => group === 'needed') : items,
    endedCount: ended.length,
    ...(lag !== null && { lag }),
    ...(failure === undefined ? (alerts?.trouble ?? NO_TROUBLE) : troubleOf(failure)),
  };
}

async function readKinds(context: JournalContext, query: InboxQuery): Promise<FindingKind[]> {
  const { findingsFrom: from = query.from, findingsTo: to = query.to } = query;
  const range = given({ from: from && asUtc(from), to: to && asUtc(to) });
  const { breakdown } = await context.store.statistics({ ...range, by: ['finding'] });
  const figures = breakdown?.finding ?? [];
  const followed = await context.journal.state(FOLLOW_UPS);
  // Counting the open findings takes several searches for each code, so the view `needed` skips the codes that cannot need attention.
  const isWanted = ({ code, severity }: Figures[number]) =>
    query.view !== 'needed' || severity === 'critical' || followed.has(textOfSubject({ type: 'finding_kind', code }));
  const codes = [...new Set(figures.filter(isWanted).map(({ code }) => code))];
  const kinds = findingKinds(figures, await openFindings(context, { codes, range, explain: true }));
  return kinds.filter(({ code }) => codes.includes(code));
}

function isInView(report: Report, query: InboxQuery, checkIds: ReadonlySet<string>): boolean {
  const { id, incident, alert, finding, kind, rule, followUp } = report;
  const isInViews = {
    all: (query.node ?? query.channel) === undefined ? !isExplained(report) : incident !== undefined,
    alerts: (incident ?? alert) !== undefined,
    findings: !checkIds.has(id) && (kind ?? rule ?? finding) !== undefined,
    checks: checkIds.has(id),
    'follow-up': followUp !== undefined && query.state?.includes(followUp.state) !== false,
  };
  return isInViews[query.view === 'needed' ? 'all' : (query.view ?? 'all')];
}

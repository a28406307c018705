import type { Request } from 'express';
import { shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { isBound } from '#trace/visibility.ts';
import type { DecisionContext } from '../decisions/existingSubject.ts';
import { jsonOperation } from '../http/operation.ts';
import { hasRole, type Principal } from '../http/principal.ts';
import { ApiProblem } from '../http/problems.ts';
import { omitFromTrail, replaceInTrail } from '../http/soughtContents.ts';
import { deciderOf } from '../journal/decisionSchemas.ts';
import type { MonitoringContext } from '../monitoring/monitoring.ts';
import { MAX_SILENCES, requireSilence, saveEnd, saveSilence } from './changeSilences.ts';
import { matchesIncident, matchesRule } from './matching.ts';
import { readSilences } from './savedSilences.ts';
import { NewSilence, Silence, SilenceEnd, SilenceList } from './schemas.ts';
import { trailDetail } from './trailDetail.ts';

const TEXTS = defineTexts('silenceRoutes', {
  onlyOperators: [
    'Only operators without limits on what they see can add and end silences.',
    '只有可以查看全部内容的运维人员才能添加和结束静默。',
  ],
});

type Context = DecisionContext & MonitoringContext;

const DECISION = { at: '2026-11-21T08:00:00.000Z', by: 'Ann Meyer', verified: false, note: 'Upgrade' };
const EXAMPLE: Silence = {
  id: '9d41c07be2a5',
  state: 'active',
  match: { organization: ['Org1MSP'] },
  from: DECISION.at,
  to: '2026-11-21T10:00:00.000Z',
  created: DECISION,
  ended: null,
};
const PROBLEMS = ['forbidden', 'decision_not_saved'] as const;

export const listSilences = jsonOperation({
  id: 'listSilences',
  shows: 'recordsAndContents',
  path: '/api/v1/silences',
  tag: 'decisions',
  summary: 'Silences and maintenance windows',
  description: 'Users with limits on what they see get an empty list. Silences in Alertmanager are not included.',
  answer: {
    name: 'SilenceList',
    schema: SilenceList,
    description: `Active and scheduled silences by their start, then the latest ended silences, up to ${MAX_SILENCES} in all`,
    example: {
      decider: { mayDecide: true, name: null },
      receivers: ['webhook'],
      items: [{ ...EXAMPLE, incidents: [], rules: [] }],
    },
  },
  async handle({ principal }, context: Context) {
    const mayDecide = maySilence(principal);
    return {
      body: {
        decider: { ...deciderOf(principal), mayDecide },
        receivers: (mayDecide && context.monitoring.push?.states().map(({ format }) => format)) || [],
        items: await listedSilences(context, principal),
      },
    };
  },
});

export const addSilence = jsonOperation({
  id: 'addSilence',
  shows: 'wholeNetwork',
  path: '/api/v1/silences',
  method: 'post',
  tag: 'decisions',
  summary: 'Stop notifications for a time, from now or from a later start',
  description:
    'A silence applies to the notifications of `--receivers` and `--alert-push`. Incidents, alerts, metrics and the verdict stay as they are. Requires the role `operator`, without limits on what the user sees.',
  body: {
    name: 'NewSilence',
    schema: NewSilence,
    example: { match: EXAMPLE.match, duration: '2h', note: DECISION.note, by: DECISION.by },
  },
  answer: { name: 'Silence', schema: Silence, description: 'The saved silence', example: EXAMPLE },
  problems: [...PROBLEMS, 'incident_not_found'],
  handle: ({ body, principal, request }, { store, journal, rules }: Context) =>
    change(principal, request, async () => {
      const ruleIds = (await rules.rules(principal)).map(({ id }) => id);
      return saveSilence({ store, journal, ruleIds }, principal, body);
    }),
});

export const endSilence = jsonOperation({
  id: 'endSilence',
  shows: 'wholeNetwork',
  path: '/api/v1/silences/ends',
  method: 'post',
  tag: 'decisions',
  summary: 'End a silence now, or cancel a maintenance window',
  description: 'Requires the same rights as adding one. A silence that has ended stays as it is.',
  body: { name: 'SilenceEnd', schema: SilenceEnd, example: { id: EXAMPLE.id, by: DECISION.by } },
  answer: {
    name: 'Silence',
    schema: Silence,
    description: 'The ended silence',
    example: { ...EXAMPLE, state: 'ended', ended: { ...DECISION, at: '2026-11-21T08:40:00.000Z', note: null } },
  },
  problems: [...PROBLEMS, 'silence_not_found'],
  handle: ({ body, principal, request }, context: Context) =>
    change(principal, request, async () => {
      requireSilence(await shownSilences(context, principal), body.id);
      return saveEnd(context.journal, principal, body);
    }),
});

/** Limited users may not silence even their own organisation's faults, because the receivers serve the whole network. */
const maySilence = ({ role, visibility }: Principal): boolean => hasRole(role, 'operator') && !isBound(visibility);

async function change(principal: Principal, request: Request, save: () => Promise<Silence>) {
  // The note stays out of the audit trail even if the request is refused, because a note about a rule may quote contents.
  omitFromTrail(request, 'note');
  if (!maySilence(principal)) {
    throw new ApiProblem('forbidden', { detail: TEXTS.onlyOperators() });
  }
  const silence = await save();
  replaceInTrail(request, trailDetail(silence));
  return { body: silence };
}

/** Returns the silences, each with the IDs of the open incidents and custom rules that it covers now. */
export async function listedSilences(context: DecisionContext, principal: Principal) {
  const silences = (await shownSilences(context, principal)).slice(0, MAX_SILENCES);
  const report = silences.some(({ state }) => state === 'active') ? await shownIncidents(context.store) : null;
  const open = report?.incidents.filter(({ to }) => to === null) ?? [];
  const rules = await context.rules.rules(principal);
  const coveredBy = ({ state, match }: Silence) =>
    report === null || state !== 'active'
      ? { incidents: [] as string[], rules: [] }
      : {
          incidents: open.filter((one) => matchesIncident(match, one, report)).map(({ id }) => id),
          rules: rules.map(({ id }) => id).filter((id) => matchesRule(match, id)),
        };
  return silences.map((one) => Object.assign(one, coveredBy(one)));
}

/** Filters only by rule, because the journal of a limited user contains no silences anyway. */
async function shownSilences({ journal, rules }: DecisionContext, principal: Principal): Promise<Silence[]> {
  const isShown = await rules.shownRules(principal);
  return (await readSilences(journal)).filter(({ match }) => match.rule?.every(isShown) ?? true);
}

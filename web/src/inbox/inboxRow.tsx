import { useState } from 'react';
import { Link, useLocation } from 'react-router';
import { responsibleFor } from '#diagnosis/incidents/isFaultOf.ts';
import type { Report } from '../shared/api/inbox.ts';
import type { FollowUp } from '../shared/api/types.ts';
import { AcknowledgeButton } from '../shared/decisions/acknowledgeButton.tsx';
import { DecidedBy } from '../shared/decisions/decisionHistory.tsx';
import { FollowUpButton } from '../shared/decisions/followUpButton.tsx';
import { decisionTexts } from '../shared/decisions/texts.ts';
import { useSubjectWords } from '../shared/decisions/useSubjectWords.ts';
import { IncidentCost } from '../shared/incidents/incidentParts.tsx';
import {
  effectsOf,
  formatLength,
  formatSecond,
  incidentText,
  periodWords,
  responsibilityWords,
} from '../shared/incidents/incidentWords.ts';
import { incidentTexts } from '../shared/incidents/texts.ts';
import { findingTitle } from '../shared/model/findingTitles.ts';
import { mspOf, organisation, withShortNames } from '../shared/model/names.ts';
import { incidentPath, rulePath } from '../shared/model/paths.ts';
import { userText } from '../shared/model/userText.ts';
import { networkFindingWords } from '../shared/networkFindings/networkFindingWords.ts';
import { NetworkFindingText } from '../shared/networkFindings/networkFindings.tsx';
import { AlertText, AlertTitle } from '../shared/parts/alertItems.tsx';
import { ItemRow } from '../shared/parts/itemRow.tsx';
import { Toggle } from '../shared/parts/toggle.tsx';
import { useNodeNames } from '../shared/parts/useNodeNames.ts';
import { useNow } from '../shared/parts/useNow.ts';
import { withCode } from '../shared/parts/withCode.tsx';
import type { PageRange } from '../shared/range/pageRange.ts';
import { IncidentSilence } from '../shared/silences/silenceButton.tsx';
import { KindCount, KindFacts } from './kindParts.tsx';
import { inboxTexts } from './texts.ts';

interface Props {
  readonly item: Report & { readonly repeats?: readonly Report[] };
  readonly range: PageRange | undefined;
  readonly openAt: number | null;
  /** Whether the details are shown without a click. */
  readonly isExpanded: boolean;
}

/** One line with severity, title, owner, time and cost. A row that needs attention is open, and shows its remedy. */
export function InboxRow(props: Props) {
  const text = inboxTexts.useText();
  const { item, range, isExpanded } = props;
  const { id, group, severity, incident, alert, kind, followUp } = item;
  const { hash } = useLocation();
  const [toggled, setToggled] = useState<boolean | null>(null);
  const isOpen = toggled ?? (group === 'needed' || hash === `#${id}` || (isExpanded && !incident));
  const line = (
    <>
      <div className="inbox-title">
        <Title item={item} />
      </div>
      <p>
        <span className={kind || item.rule ? 'muted' : 'visually-hidden'}>
          {text(kind || item.rule ? 'concerns' : 'whose')}
        </span>{' '}
        {userText(whoseOf(item)) || <span className="muted">{text('unknown')}</span>}
      </p>
      <p className="muted">{whenOf(props, useNow(60_000))}</p>
      <p className="muted inbox-cost">
        {incident && effectsOf(incident).length > 0 && <IncidentCost incident={incident} />}
        {kind && range && <KindCount kind={kind} range={range} />}
      </p>
      <Toggle label={text('details')} isOpen={isOpen} onToggle={() => setToggled(!isOpen)} />
    </>
  );
  return (
    <ItemRow id={id} severity={severity} line={line} data-group={group} data-alert={alert?.name}>
      {isOpen && <Details {...props} />}
      {/* Hidden instead of removed, so that an open dialog survives when the row closes. */}
      <div hidden={!isOpen && group !== 'handled' && !(isExpanded && followUp)}>
        <Decisions item={item} />
      </div>
    </ItemRow>
  );
}

function Title({ item: { id, incident, alert, finding, kind, rule, followUp } }: Pick<Props, 'item'>) {
  const text = inboxTexts.useText();
  const names = useNodeNames();
  if (incident) {
    const { channel, certainty } = incident;
    const title = withShortNames(incidentText(incident, 'title'), names);
    const notes = [
      channel !== null && !title.includes(channel) && userText(channel),
      certainty !== 'established' && !incident.hasGuessInTitle && incidentTexts.text(certainty),
    ];
    return (
      <>
        <Link to={incidentPath(id)}>{title}</Link> <small className="muted">{notes.filter(Boolean).join(' · ')}</small>
      </>
    );
  }
  if (rule) {
    return (
      <>
        <Link to={rulePath(id)}>{userText(rule.name)}</Link>{' '}
        {rule.outcome === null || rule.hasFailed
          ? text('ruleUnknown')
          : text('ruleCounts', { total: rule.outcome.total, open: rule.outcome.open })}
      </>
    );
  }
  if (alert) {
    return <AlertTitle alert={alert} />;
  }
  const title = finding ? networkFindingWords(finding).title : kind && findingTitle(kind.code);
  return title ? <b>{title}</b> : followUp && <Followed subject={followUp.subject} />;
}

function whenOf({ item: { incident, alert, kind }, openAt }: Props, now: number): string | null {
  if (incident) {
    const { from, to } = incident;
    return to === null
      ? periodWords(incident, openAt, now)
      : `${formatSecond(from, now)}, ${formatLength(from, Date.parse(to))}`;
  }
  if (alert?.since) {
    return periodWords({ from: alert.since, to: null }, null, now);
  }
  const last = kind?.latest[0]?.startedAt;
  return last ? inboxTexts.text('lastAt', { time: formatSecond(last, now) }) : null;
}

function Details({ item: { incident, alert, finding, kind, repeats }, ...shown }: Props) {
  const text = inboxTexts.useText();
  return (
    <>
      {incident && <p>{withCode(incidentText(incident, 'cause'))}</p>}
      {incident?.to === null && (
        <p>
          <b>{incidentTexts.text('whatToDo')}</b> {withCode(incidentText(incident, 'remedy'))}
        </p>
      )}
      {alert && <AlertText alert={alert} />}
      {finding && <NetworkFindingText finding={finding} />}
      {kind && shown.range && <KindFacts kind={kind} range={shown.range} />}
      {repeats !== undefined && repeats.length > 0 && (
        <details open={shown.isExpanded}>
          <summary>{text('repeats', { count: repeats.length })}</summary>
          {repeats.map((one) => (
            <InboxRow key={one.id} item={one} {...shown} isExpanded />
          ))}
        </details>
      )}
    </>
  );
}

function Followed({ subject }: Pick<FollowUp, 'subject'>) {
  const { kind, title, path } = useSubjectWords([subject])(subject);
  return (
    <p>
      {kind} <Link to={path}>{userText(title)}</Link>
    </p>
  );
}

function Decisions({ item }: Pick<Props, 'item'>) {
  const text = decisionTexts.useText();
  const { subject, kind, acknowledgement, followUp } = item;
  const followed = subject ?? followUp?.subject;
  const until = kind?.latest[0]?.startedAt;
  const isCovered = kind ? kind.open === 0 : acknowledgement !== null;
  const decisions = [
    ['acknowledged', acknowledgement],
    ['followUp', followUp?.history.find(({ note }) => note !== null) ?? followUp?.history[0]],
  ] as const;
  return (
    <div className="inbox-decisions">
      {subject && <AcknowledgeButton subject={subject} isCovered={isCovered} {...(until != null && { until })} />}
      {followed && <FollowUpButton subject={followed} />}
      {item.incident?.to === null && <IncidentSilence id={item.id} />}
      {decisions.map(
        ([name, entry]) =>
          entry && (
            <p key={name} className="decision-note">
              {text(name)} · <DecidedBy entry={entry} />
              {entry.note !== null && ` · ${userText(entry.note)}`}
            </p>
          ),
      )}
    </div>
  );
}

/** If an incident cannot tell whose problem it is, its place or another report of the fault may still name somebody. */
function whoseOf(item: Props['item']): string {
  const { incident } = item;
  const isKnown = incident?.responsibility !== undefined && incident.responsibility.side !== 'unknown';
  return isKnown ? responsibilityWords(incident)! : ownersOf(item).join(', ');
}

/** Returns the most specific owners that the evidence names: organisations, or else nodes, a service, a chaincode or a channel. */
function ownersOf({ incident, alert, finding, kind, rule, followUp, repeats = [] }: Props['item']): string[] {
  const { text } = inboxTexts;
  const place = incident?.place;
  const subject = followUp?.subject;
  const channel = (incident ?? alert)?.channel ?? (subject && 'channel' in subject && subject.channel);
  const candidates = [
    finding?.organizations ?? [place?.organization ?? alert?.msp],
    (incident ? responsibleFor(incident) : alert)?.nodes ??
      kind?.identities.map(({ id }) => id) ?? [subject?.type === 'identity' && subject.id],
    kind?.organizations.map(({ msp }) => msp) ?? rule?.outcome?.findings.map((one) => one.subject) ?? [],
    repeats.flatMap((one) => one.finding?.organizations ?? []),
    [place?.party === 'ordering' && text('ordering'), alert?.node, finding?.subject],
    [place?.chaincode && text('chaincode', { name: place.chaincode })],
    [channel && text('channel', { name: channel })],
  ];
  const names = candidates.find((some) => some.some(Boolean)) ?? [];
  return [...new Set(names.flatMap((name) => (name ? organisation(mspOf(name) ?? name)! : [])))];
}

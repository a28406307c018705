import { Link } from 'react-router';
import type { Report } from '../shared/api/inbox.ts';
import type { FollowUp } from '../shared/api/types.ts';
import { AcknowledgeButton } from '../shared/decisions/acknowledgeButton.tsx';
import { DecidedBy } from '../shared/decisions/decisionHistory.tsx';
import { FollowUpButton } from '../shared/decisions/followUpButton.tsx';
import { decisionTexts } from '../shared/decisions/texts.ts';
import { useSubjectWords } from '../shared/decisions/useSubjectWords.ts';
import { IncidentCost, IncidentHead } from '../shared/incidents/incidentParts.tsx';
import { effectsOf, incidentText } from '../shared/incidents/incidentWords.ts';
import { incidentTexts } from '../shared/incidents/texts.ts';
import { mspOf } from '../shared/model/names.ts';
import { rulePath } from '../shared/model/paths.ts';
import { userText } from '../shared/model/userText.ts';
import { NetworkFindingText } from '../shared/networkFindings/networkFindings.tsx';
import { AlertText } from '../shared/parts/alertItems.tsx';
import { ItemRow } from '../shared/parts/itemRow.tsx';
import { withCode } from '../shared/parts/withCode.tsx';
import type { PageRange } from '../shared/range/pageRange.ts';
import { IncidentSilence } from '../shared/silences/silenceButton.tsx';
import { KindText } from './kindParts.tsx';
import { inboxTexts } from './texts.ts';

interface Props {
  readonly item: Report & { readonly repeats?: readonly Report[] };
  readonly range: PageRange | undefined;
  readonly openAt: number | null;
  /** Whether the details are shown without a click. */
  readonly isExpanded: boolean;
}

/** Shows a fault, the organisation or node that it belongs to, and the decisions about it. */
export function InboxRow({ item, ...shown }: Props) {
  const text = inboxTexts.useText();
  const { id, group, severity, incident, alert, finding, kind, rule, acknowledgement, followUp, repeats = [] } = item;
  const { range, openAt, isExpanded } = shown;
  const source = incident ? 'incident' : alert ? 'alert' : rule ? 'rule' : (finding ?? kind) ? 'finding' : 'followUp';
  const decisions = [
    ['acknowledged', acknowledgement],
    ['followUp', followUp?.history.find(({ note }) => note !== null) ?? followUp?.history[0]],
  ] as const;
  return (
    <ItemRow
      id={id}
      severity={severity}
      label={text(source)}
      aside={<Aside item={item} />}
      data-group={group}
      data-alert={alert?.name}
    >
      {incident && (
        <>
          <IncidentHead incident={incident} openAt={openAt} />
          <p>{withCode(incidentText(incident, 'cause'))}</p>
          {incident.to === null && (
            <p>
              <b>{incidentTexts.text('whatToDo')}</b> {withCode(incidentText(incident, 'remedy'))}
            </p>
          )}
          {effectsOf(incident).length > 0 && <IncidentCost incident={incident} />}
        </>
      )}
      {alert && <AlertText alert={alert} />}
      {finding && <NetworkFindingText finding={finding} />}
      {kind && range && <KindText kind={kind} range={range} isExpanded={isExpanded} />}
      {rule && (
        <p>
          <Link className="incident-title" to={rulePath(id)}>
            {userText(rule.name)}
          </Link>{' '}
          {rule.outcome === null || rule.hasFailed
            ? text('ruleUnknown')
            : text('ruleCounts', { total: rule.outcome.total, open: rule.outcome.open })}
        </p>
      )}
      {source === 'followUp' && followUp && <Followed subject={followUp.subject} />}
      {decisions.map(
        ([name, entry]) =>
          entry && (
            <p key={name} className="decision-note">
              {decisionTexts.text(name)} · <DecidedBy entry={entry} />
              {entry.note !== null && ` · ${userText(entry.note)}`}
            </p>
          ),
      )}
      {repeats.length > 0 && (
        <details open={isExpanded}>
          <summary>{text('repeats', { count: repeats.length })}</summary>
          {repeats.map((one) => (
            <InboxRow key={one.id} item={one} {...shown} />
          ))}
        </details>
      )}
    </ItemRow>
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

function Aside({ item }: Pick<Props, 'item'>) {
  const text = inboxTexts.useText();
  const { subject, kind, acknowledgement, followUp } = item;
  const followed = subject ?? followUp?.subject;
  const until = kind?.latest[0]?.startedAt;
  const isCovered = kind ? kind.open === 0 : acknowledgement !== null;
  const owners = ownersOf(item);
  return (
    <div className="inbox-aside">
      <p>
        <span className="muted">{text(kind || item.rule ? 'concerns' : 'whose')}</span>{' '}
        {owners.length === 0 ? text('unknown') : <b>{userText(owners.join(', '))}</b>}
      </p>
      {subject && <AcknowledgeButton subject={subject} isCovered={isCovered} {...(until != null && { until })} />}
      {followed && <FollowUpButton subject={followed} />}
      {item.incident?.to === null && <IncidentSilence id={item.id} />}
    </div>
  );
}

/** Returns the most specific owners that the evidence names: organisations, or else nodes, a service, a chaincode or a channel. */
function ownersOf({ incident, alert, finding, kind, rule, followUp, repeats = [] }: Props['item']): string[] {
  const { text } = inboxTexts;
  const place = incident?.place;
  const subject = followUp?.subject;
  const channel = (incident ?? alert)?.channel ?? (subject && 'channel' in subject && subject.channel);
  const candidates = [
    finding?.organizations ?? [place?.organization ?? alert?.msp],
    (incident ?? alert)?.nodes ?? kind?.identities.map(({ id }) => id) ?? [subject?.type === 'identity' && subject.id],
    kind?.organizations.map(({ msp }) => msp) ?? rule?.outcome?.findings.map((one) => one.subject) ?? [],
    repeats.flatMap((one) => one.finding?.organizations ?? []),
    [place?.party === 'ordering' && text('ordering'), alert?.node, finding?.subject],
    [place?.chaincode && text('chaincode', { name: place.chaincode })],
    [channel && text('channel', { name: channel })],
  ];
  const names = candidates.find((some) => some.some(Boolean)) ?? [];
  return [...new Set(names.flatMap((name) => (name ? (mspOf(name) ?? name) : [])))];
}

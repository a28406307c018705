import { nodePath, tracePath } from '../api/client.ts';
import type { ListedRule } from '../api/rules.ts';
import type { IncidentSummary, NetworkFinding, NetworkNode, Subject } from '../api/types.ts';
import type { EntryReport } from '../api/worthALook.ts';
import { incidentText } from '../incidents/incidentWords.ts';
import { findingTitle } from '../model/findingTitles.ts';
import { shortTxId } from '../model/names.ts';
import { incidentPath, identityPath, rulePath, searchPath, worthALookPath } from '../model/paths.ts';
import { serverText } from '../model/serverText.ts';
import { formatMinute } from '../model/time.ts';
import { withToken } from '../model/query.ts';
import { networkFindingPath } from '../networkFindings/networkFindingPath.ts';
import { networkFindingWords } from '../networkFindings/networkFindingWords.ts';
import { isSameSubject } from './model/isSameSubject.ts';
import { decisionTexts } from './texts.ts';

/** The page of findings, scrolled to one kind of finding. */
export const findingsPath = (code?: string): string => (code === undefined ? '/findings' : `/findings#${code}`);
export const followUpPath = (): string => '/follow-up';

export interface SubjectWords {
  readonly kind: string;
  readonly title: string;
  readonly path: string;
}

/** The data from which the texts of findings are built. */
export interface Known {
  readonly networkFindings: readonly NetworkFinding[];
  readonly incidents: readonly IncidentSummary[];
  readonly nodes: readonly Pick<NetworkNode, 'id' | 'kind'>[];
  readonly rules: readonly ListedRule[];
  readonly entries: readonly EntryReport[];
}

export function subjectWords(
  subject: Subject,
  { networkFindings, incidents, nodes, rules, entries }: Known,
): SubjectWords {
  const { text } = decisionTexts;
  const kind = text(subject.type);
  switch (subject.type) {
    case 'transaction':
      return { kind, title: shortTxId(subject.txId), path: tracePath(subject.channel, subject.txId) };
    case 'identity': {
      const isNode = nodes.some(({ id, kind: what }) => id === subject.id && (what === 'peer' || what === 'orderer'));
      const path = isNode
        ? nodePath(subject.id)
        : subject.id.indexOf('/') > 0
          ? identityPath(subject.id)
          : searchPath(withToken('', 'client', subject.id));
      return { kind, title: subject.id, path };
    }
    case 'finding': {
      const title = text('findingOf', { title: findingTitle(subject.code), tx: shortTxId(subject.txId) });
      return { kind, title, path: tracePath(subject.channel, subject.txId) };
    }
    case 'finding_kind':
      return { kind, title: findingTitle(subject.code), path: findingsPath(subject.code) };
    case 'incident': {
      const incident = incidents.find(({ id }) => id === subject.id);
      const title = incident === undefined ? subject.id : incidentText(incident, 'title');
      return { kind, title, path: incidentPath(subject.id) };
    }
    case 'rule_finding': {
      const [id = ''] = subject.id.split('-');
      const rule = rules.find((one) => one.id === id);
      const finding = rule?.outcome?.findings.find((one) => one.id === subject.id);
      const which = finding === undefined ? [] : [finding.subject ?? [], formatMinute(finding.firstAt)].flat();
      return { kind, title: [rule?.name ?? subject.id, ...which].join(' · '), path: rulePath(id) };
    }
    case 'entry': {
      const report = entries.find((one) => isSameSubject(one.subject, subject));
      // The list may no longer have the entry, or only for a shorter period. The ID still names its source.
      const title = report === undefined ? subject.id : serverText(report.message, report.translations).text;
      return { kind, title, path: worthALookPath({ source: subject.id.split('-', 1)[0] }) };
    }
    default: {
      const finding = networkFindings.find(({ id }) => id === subject.id);
      // Fall back to the ID, because the finding may have been resolved since the decision.
      return finding === undefined
        ? { kind, title: subject.id, path: findingsPath() }
        : {
            kind,
            title: `${networkFindingWords(finding).title}: ${finding.subject}`,
            path: networkFindingPath(finding),
          };
    }
  }
}

import { useIncidents } from '../api/incidents.ts';
import { useNodes } from '../api/monitoring.ts';
import { useRules } from '../api/rules.ts';
import type { Subject } from '../api/types.ts';
import { useEntryReports } from '../api/worthALook.ts';
import { useNetworkFindings } from '../networkFindings/useNetworkFindings.ts';
import { type SubjectWords, subjectWords } from './subjects.ts';

/** Returns a function that gives the display name and link of each of these subjects. */
export function useSubjectWords(subjects: readonly Subject[]): (subject: Subject) => SubjectWords {
  const networkFindings = useNetworkFindings().data?.items ?? [];
  const incidents = useIncidents({}).data?.items ?? [];
  const nodes = useNodes().data?.items ?? [];
  const rules = useRules(subjects.some(({ type }) => type === 'rule_finding')).data?.items ?? [];
  const entries = useEntryReports(subjects.some(({ type }) => type === 'entry'));
  return (subject) => subjectWords(subject, { networkFindings, incidents, nodes, rules, entries });
}

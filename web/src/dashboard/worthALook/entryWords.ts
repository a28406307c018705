import type { EntryReport } from '../../shared/api/worthALook.ts';
import { serverText } from '../../shared/model/serverText.ts';

export const inWords = ({ message, translations }: Pick<EntryReport, 'message' | 'translations'>): string =>
  serverText(message, translations).text;

export const isAfter = (time: string, other: string | null): boolean =>
  other !== null && Date.parse(time) > Date.parse(other);

export const isExpected = ({ at, expectedUntil }: EntryReport): boolean =>
  expectedUntil !== null && !isAfter(at, expectedUntil);

/** The form for a rule, filled in with the draft of a report. */
export function ruleFormPath({ search, changes, question }: NonNullable<EntryReport['rule']>): string {
  const parameters =
    question === undefined
      ? { search, ...(changes && { changes: changes.chaincode, channel: changes.channel }) }
      : { question: JSON.stringify(question) };
  return `/rules?${new URLSearchParams(parameters)}`;
}

// Checks what incidents state against the raw records. It shares no code with the diagnosis, and needs no list of faults.
import { memoised } from '#base/memoised.ts';
import type { IncidentReport } from '#diagnosis/basics/incident.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { CHANGES } from './checkChanges.ts';
import { citationProblems } from './checkCitations.ts';
import { orderProblems } from './checkOrders.ts';
import { foreignErrors } from './checkErrors.ts';
import { proofProblems } from './checkProofs.ts';
import { STATEMENTS } from './checkStatements.ts';
import { contraryRecords } from './contraryRecords.ts';
import { Recorded } from './recorded.ts';
import { REFUTATIONS, refutedFields } from './refutations.ts';
import { caseOf, failing, statementsOf } from './statements.ts';

const recordedOf = memoised((records: readonly StoredRecord[]) => new Recorded(records));

/**
 * Returns the statements of incidents that their records do not support, or that the whole recording refutes.
 * @param part the records from which the incidents were derived
 */
export function falseClaims(report: IncidentReport, part: readonly StoredRecord[], all = part): string[] {
  const whole = recordedOf(all);
  const given = part === all ? whole : new Recorded(part, whole);
  return report.incidents.flatMap((incident) => {
    const one = caseOf(report, incident, given, whole);
    const statements = statementsOf(one);
    const problems = new Set([
      ...proofProblems(one),
      ...citationProblems(one),
      ...failing({ ...STATEMENTS, ...CHANGES }, statements).map((text) => `its records do not show ${text}`),
      ...failing(REFUTATIONS, statements).map((text) => `the recording refutes ${text}`),
      ...refutedFields(one),
      ...contraryRecords(one),
      ...orderProblems(one),
      ...foreignErrors(one),
    ]);
    return Array.from(problems, (problem) => `${incident.kind} at ${incident.from}: ${problem}`);
  });
}

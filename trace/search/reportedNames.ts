import type { ApplicationReport } from '../record/clientCall.ts';
import { among, any, type Condition, replaceTests, type TraceKey } from './condition.ts';
import { MATCHES } from './predicate.ts';

/** The names of a call that only its application reported. They are claims, so its stored summary lacks them. */
export type ReportedName = TraceKey & Pick<ApplicationReport, 'creator' | 'chaincode' | 'function'>;

export interface ReportedNames {
  readonly calls: readonly ReportedName[];
  /** There are older calls, whose names were not read. */
  readonly isCut: boolean;
}

const FIELDS = new Map<string, readonly (keyof ReportedName)[]>([
  ['participants', ['creator']],
  ['chaincode', ['chaincode']],
  ['function', ['function']],
  ['words', ['creator', 'chaincode', 'function']],
]);

/** Lets the tests of clients, chaincodes and functions match the reported names too. */
export const orReported = (condition: Condition, reported: ReportedNames | undefined): Condition =>
  reported === undefined
    ? condition
    : replaceTests(condition, (test) => {
        const fields = FIELDS.get(test.attribute);
        if (fields === undefined || !('values' in test)) {
          return test;
        }
        const fits = (name: string | null) =>
          name !== null && test.values.some((value) => MATCHES[test.kind](name, value));
        const matching = reported.calls.filter((call) => fields.some((field) => fits(call[field])));
        return matching.length === 0 ? test : any(test, among(matching));
      });

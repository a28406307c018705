import { tryParseJson } from '#base/json.ts';
import { type Span, VerificationMark } from '#trace/checkpoints/verificationMarks.ts';

/**
 * A verifier's mark without what it says about the blocks of the recreated network.
 * @param hashes of the new network's blocks
 */
export function earlierVerification(text: string, hashes: ReadonlySet<string>, since: number): string {
  const mark = VerificationMark.safeParse(tryParseJson(text)).data;
  const isEarlier = ({ from }: Span) => from < since - (since % 1000);
  return mark === undefined
    ? text
    : JSON.stringify({
        ...mark,
        genesis: mark.genesis.filter((hash) => !hashes.has(hash)),
        runs: mark.runs.filter(({ hash }) => !hashes.has(hash)),
        faults: mark.faults.filter(isEarlier),
        doubts: mark.doubts.filter(isEarlier),
        backlog: null,
      } satisfies VerificationMark);
}

import { asReturned } from '../record/returnedErrors.ts';
import { defineTexts, paragraph } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import type { BareFinding, QuotedError } from '../trace.ts';

/** What an error message means. */
export interface KnownCause {
  /** ID of the catalogue's entry, such as `raft_log_lost`. */
  readonly id: string;
  readonly cause: Text;
  readonly remedy: Text;
  /** The message only reports that a step failed, and another message has the reason. */
  readonly isSymptom: boolean;
}

/** Explains the error messages that findings quote. */
export interface CauseCatalogue {
  readonly findCause: (message: string) => KnownCause | null;
  /** Higher is more specific. */
  readonly rankOf: (cause: KnownCause) => number;
}

const TEXTS = defineTexts('explanation', {
  plain: ['Cause: {cause} Remedy: {remedy}', '原因：{cause}处理：{remedy}'],
});

export const inPlainWords = ({ cause, remedy }: KnownCause): Text => TEXTS.plain({ cause, remedy });

/** The finding's own sentences, followed by the catalogue's cause and remedy for the most informative quoted error. */
export function explained({ text, errors = [] }: BareFinding, catalogue: CauseCatalogue): Text {
  const cause = best(
    errors.map((error) => causeOf(error, catalogue)),
    catalogue,
  );
  return cause === null ? text : paragraph(text, inPlainWords(cause));
}

/** Keeps a chaincode's text from being explained as an error of the peer. */
const causeOf = (error: QuotedError, { findCause }: CauseCatalogue): KnownCause | null =>
  typeof error === 'string' ? findCause(error) : findCause(error.returned) && findCause(asReturned(error.returned));

/** The most specific cause. If several are equally specific, the first wins. */
const best = (causes: readonly (KnownCause | null)[], { rankOf }: CauseCatalogue): KnownCause | null =>
  causes
    .filter((one): one is KnownCause => one !== null && !one.isSymptom)
    .toSorted((a, b) => rankOf(b) - rankOf(a))[0] ?? null;

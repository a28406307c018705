import { redact, redactExcerpt } from '#base/redaction.ts';
import { queryShape } from './queryShape.ts';

/** Decoders and nodes omit the middle of an error only above 500 characters. */
const MIN_EXCERPT = 490;

/** The query in CouchDB's warning. If the words after it were cut off, it reaches to the end. */
const WARNED_QUERY = /(?<=The query \[)(\s?\{[^]*?)(?=\] caused the following warning|$)/;

/**
 * Removes secrets from a text of a node or an application, and the values from a query that CouchDB warns about. These values are contents
 * of transactions, which need a right, and the advice on indexes needs only the shape of the query.
 */
export const redactQuote = (text: string): string =>
  withQueryShapes(text, text.length < MIN_EXCERPT ? redact : redactExcerpt);

/** Like `redactQuote`, for a text that an earlier release has derived from a quotation. It may have been shortened to any length. */
export const redactEarlierQuote = (text: string): string => withQueryShapes(text, redactExcerpt);

function withQueryShapes(text: string, withoutSecrets: (text: string) => string): string {
  if (!text.includes('The query [')) {
    return withoutSecrets(text);
  }
  // The pattern has one group, so every second part is a query. A shape has no values, and must stay JSON even if it has a field `token`.
  return text
    .split(WARNED_QUERY)
    .map((part, n) => (n % 2 === 0 ? withoutSecrets(part) : queryShape(part)))
    .join('');
}

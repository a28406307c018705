import { mapStrings } from '#base/mapStrings.ts';
import type { Citation, Incident } from '#diagnosis/basics/incident.ts';
import { splitAtChaincodeText } from '#diagnosis/causes/chaincodeText.ts';
import { isLastWords } from '#diagnosis/signals/lastWordsTexts.ts';
import type { NodeEvent } from '#trace/record/nodeEvents.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { redactStored } from '#trace/record/redactRecord.ts';
import { returnedErrors } from '#trace/record/returnedErrors.ts';
import type { SpanList } from '#trace/spans/span.ts';
import { HIDDEN_VALUE } from '#trace/texts/hiddenValue.ts';
import { mapValues, quotesIn } from '#trace/texts/mapValues.ts';
import { english } from '#trace/texts/render.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';
import type { Trace } from '#trace/trace.ts';
import { changeValues } from './hideTrace.ts';

// Removes the errors and the output of chaincodes, which can contain any value. A node's words before them stay, and so does the status.

const HIDDEN = english(HIDDEN_VALUE);
/** A shorter error is hidden only at the end of a text, because its letters also occur by chance. */
const MIN_DISTINCT_LENGTH = 8;

/** Returns a message without the text of a chaincode. */
type Hide = (message: string) => string;

const hideIntroduced: Hide = (message) => {
  const parts = splitAtChaincodeText(message);
  return parts === null ? message : parts.ofNode + HIDDEN;
};

const errorsIn = ({ record: { ftl } }: StoredRecord): string[] =>
  [ftl.error, ftl.client_call?.error, ...(ftl.client_call?.details ?? []).map(({ message }) => message)].filter(
    (error) => error !== undefined,
  );

/** Some records and spans repeat an error without a node's words before it, so the transaction's other records must say whose it is. */
function hiderOf(records: readonly StoredRecord[]): Hide {
  const introduced = records.flatMap(errorsIn).map((error) => splitAtChaincodeText(error)?.ofChaincode);
  const known = [...new Set([...returnedErrors(records.map(({ record }) => record)), ...introduced])]
    .flatMap((error) => error || [])
    .toSorted((a, b) => b.length - a.length);
  return (message) => hideIntroduced(known.reduce(withoutError, message));
}

function withoutError(message: string, error: string): string {
  if (error.length >= MIN_DISTINCT_LENGTH) {
    return message.replaceAll(error, HIDDEN);
  }
  return message === error || message.endsWith(` ${error}`) ? message.slice(0, -error.length) + HIDDEN : message;
}

/**
 * For texts that are known to quote a chaincode. Explanations repeat pieces of a message, and a piece does not say who wrote it.
 * @param shown the messages that the reader sees. Any other quotation is hidden
 */
const onlyFrom =
  (shown: readonly string[], hide: Hide) =>
  (value: TextValue): TextValue => {
    if (typeof value !== 'object' || !('quote' in value)) {
      return value;
    }
    const quote = hide(value.quote);
    return quote !== value.quote || shown.some((one) => one.includes(quote)) ? { ...value, quote } : HIDDEN_VALUE;
  };

export function recordsWithoutChaincodeText(records: readonly StoredRecord[]): StoredRecord[] {
  const hide = hiderOf(records);
  return records.map((stored) => redactStored(stored, hide));
}

export function spansWithoutChaincodeText(spans: SpanList, records: readonly StoredRecord[]): SpanList {
  return mapStrings(spans, hiderOf(records));
}

/** Whether a trace has any message, so that its records are needed. */
export const quotesMessages = ({ edges, findings, application }: Trace): boolean =>
  application !== undefined ||
  edges.some(({ error }) => error !== undefined) ||
  findings.some(({ text }) => text !== undefined && quotesIn(text).length > 0);

/** Returns the same object if nothing is hidden. */
export function traceWithoutChaincodeText(trace: Trace, records: readonly StoredRecord[]): Trace {
  const hide = hiderOf(records);
  const limit = onlyFrom(records.flatMap(errorsIn).map(hide), hide);
  const messages = { edges: trace.edges, ...(trace.application && { application: trace.application }) };
  const shown = mapStrings(messages, (text, name) => (name === 'error' || name === 'message' ? hide(text) : text));
  const findings = trace.findings.map((finding) =>
    finding.text && quotesIn(finding.text).some((quote) => hide(quote) !== quote)
      ? changeValues(finding, limit)
      : finding,
  );
  return shown === messages && findings.every((finding, n) => finding === trace.findings[n])
    ? trace
    : { ...trace, ...shown, findings, hidden: [...new Set(trace.hidden).add('errors')] };
}

export const eventsWithoutChaincodeText = <Events extends readonly NodeEvent[]>(events: Events): Events =>
  mapStrings(events, (text, name) => (name === 'message' ? hideIntroduced(text) : text));

const quotesChaincode = (text: Text) =>
  isLastWords(text) || quotesIn(text).some((quote) => hideIntroduced(quote) !== quote);

/** Returns the same object if the incident quotes no chaincode. */
export function incidentWithoutChaincodeText(incident: Incident): Incident {
  const { title, cause, remedy, evidence, clues, observations, candidates, errors } = incident;
  const citations = [...evidence, ...(clues ?? [])];
  const texts = [title, cause, remedy, ...[...citations, ...(observations ?? [])].map(({ text }) => text)];
  const mayBeOfChaincode = errors?.filter(({ stage, isOfNode }) => stage === 'endorse' && isOfNode !== true) ?? [];
  if (mayBeOfChaincode.length === 0 && !texts.some(quotesChaincode)) {
    return incident;
  }
  const shown = citations.flatMap(({ text }) => (isLastWords(text) ? [] : quotesIn(text).map(hideIntroduced)));
  const limit = (text: Text) => mapValues(text, onlyFrom(shown, hideIntroduced));
  const limitCitation = <T extends Citation>(one: T): T => ({ ...one, text: limit(one.text) });
  return {
    ...incident,
    title: limit(title),
    cause: limit(cause),
    remedy: limit(remedy),
    evidence: evidence.map(limitCitation),
    ...(clues && { clues: clues.map(limitCitation) }),
    ...(observations && { observations: observations.map(limitCitation) }),
    ...(candidates && {
      candidates: candidates.map((one) =>
        Object.assign({}, one, {
          text: limit(one.text),
          against: one.against && limit(one.against),
          test: one.test && limit(one.test),
          remedy: one.remedy && limit(one.remedy),
        }),
      ),
    }),
    ...(errors && {
      errors: errors.map((one) => (mayBeOfChaincode.includes(one) ? Object.assign({}, one, { error: HIDDEN }) : one)),
    }),
  };
}

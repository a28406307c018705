import { starterOf } from '#trace/organizationOf.ts';
import type { Contents } from '#trace/record/contents.ts';
import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import { SHAPE_ATTRIBUTES } from '#trace/search/attributes.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { contentField, type FieldValues } from './contentFields.ts';

export interface Transaction<Summary = TraceSummary> {
  readonly trace: Summary;
  readonly contents: Contents | undefined;
}

/** These fields need no contents. Their names are case-sensitive, so that `State` still names a field of the contents. */
export const SUMMARY_FIELDS = new Map<string, (trace: TraceSummary) => string | null | undefined>([
  ['function', (trace) => trace.function],
  ['creator', ({ creator }) => creator],
  ['organization', starterOf],
  ['code', ({ code }) => code],
  ['state', ({ state }) => state],
  ['chaincode', ({ chaincode }) => chaincode],
  ['chaincodeVersion', SHAPE_ATTRIBUTES.chaincodeVersion],
  ['channel', ({ channel }) => channel],
  ['day', ({ startedAt }) => startedAt?.slice(0, 10)],
  ['month', ({ startedAt }) => startedAt?.slice(0, 7)],
]);

export const isOfContents = (name: string): boolean => !SUMMARY_FIELDS.has(name);

/** Returns the values of a field of the summary or of the contents. */
export function transactionField({ trace, contents }: Transaction, name: string): FieldValues {
  if (!isOfContents(name)) {
    const text = SUMMARY_FIELDS.get(name)?.(trace);
    return {
      found: text ? [{ path: name, place: name, text }] : [],
      omitted: trace.hidden?.some((field) => field === name) ? 'hidden' : undefined,
    };
  }
  if (contents !== undefined) {
    return contentField(contents, name);
  }
  return shouldHaveContents(trace) ? { found: [], omitted: trace.hidden ? 'hidden' : 'contents' } : { found: [] };
}

/** Peers give these codes to transactions that they cannot decode. */
const UNDECODABLE: ReadonlySet<string | null> = new Set([
  'NIL_ENVELOPE',
  'BAD_PAYLOAD',
  'BAD_RESPONSE_PAYLOAD',
  'BAD_RWSET',
]);

/** An envelope that cannot be decoded at all has no ID, and no code of its own. */
const isUndecodable = ({ code, txId, type }: TraceSummary): boolean =>
  UNDECODABLE.has(code) || (type === null && txId.startsWith('block:'));

/** Only calls of an application's chaincode that reached a block have contents. */
const mayHaveContents = ({ block, code, type, chaincode }: TraceSummary): boolean =>
  (block !== null || code !== null) &&
  (type === null || type === 'ENDORSER_TRANSACTION') &&
  !SYSTEM_CHAINCODES.has(chaincode ?? '');

/** Whether something is missing if a transaction has no contents. */
export const shouldHaveContents = (trace: TraceSummary): boolean => mayHaveContents(trace) && !isUndecodable(trace);

/** Gives each transaction its contents. The position must match too, because an ID can be in the ledger twice. */
export function joinContents<Summary extends TraceSummary>(
  traces: readonly Summary[],
  contents: readonly Contents[],
): Transaction<Summary>[] {
  const byId = Map.groupBy(contents, ({ txId }) => txId);
  return traces.map((trace) => ({
    trace,
    contents: byId
      .get(trace.txId)
      ?.find(
        ({ channel, block, txIndex }) =>
          channel === trace.channel && block === trace.block?.number && txIndex === (trace.block.index ?? txIndex),
      ),
  }));
}

import { type Application, CLIENTS, type Grouping, type Json, type Value } from '../generator/application.ts';
import { type TrueTransaction, VALUE_LIMIT, valueIn } from '../generator/trueLedger.ts';
import { AssetAnswers, isClient } from './assetAnswers.ts';
import { type Dates, monthEdges } from './dates.ts';
import type { Evidence } from './evidence.ts';
import { fieldsOf } from './filters.ts';
import {
  type AssetSubject,
  type BlockRange,
  type ChangeSubject,
  dependsOnPast,
  isAboutChanges,
  isAboutTables,
  type Question,
  type TableSubject,
} from './question.ts';
import { stateAfter, validIn } from './replay.ts';
import { versionsIn } from './tableAnswers.ts';

/**
 * `excuses`: the evidence lacks something, so the figures may differ from the truth. `remarks`: the answer may say so, but its figures must
 * be true. `owed`: the same, and an answer that names no excuse must say so. An answer must not name a kind that has no role.
 */
export type Role = 'excuses' | 'remarks' | 'owed';

export type Roles = Readonly<Record<string, Role | false>>;

const when = (applies: boolean, role: Role = 'excuses'): Role | false => applies && role;

const isLong = (value: Value | null | undefined): boolean =>
  typeof value === 'object' && JSON.stringify(value).length > VALUE_LIMIT;
const hasField = (value: Json | null | undefined, field: string): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (field in value || Object.values(value).some((part: Json) => hasField(part, field)));

/** A bare number may repeat a masked number, so the mask hides it too. */
function isMaskedBy(
  mask: string | null,
  { ofEvents, numberKeys, design }: Application,
  value: Value | null | undefined,
): boolean {
  const hidesNumbers = [ofEvents?.sum, numberKeys, design?.fields.quantity].some((field) => field === mask);
  return mask !== null && (typeof value === 'string' ? hidesNumbers : hasField(value, mask));
}

/**
 * Decides which kinds of omission apply to a question.
 * @param range the blocks of the answer
 */
export function omissionRoles(evidence: Evidence, dates: Dates, question: Question, range: BlockRange): Roles {
  const { application } = question;
  const first = dependsOnPast(question) ? 0 : range.first;
  const own = evidence.blocks
    .filter(({ number }) => number >= first && number <= range.last)
    .flatMap(({ transactions }) => transactions.filter((one) => one.application === application));
  const leftTraces = (one: TrueTransaction) =>
    evidence.hasBlock(evidence.blockOf(one)) || evidence.hasLogs(evidence.blockOf(one));
  const readable = own.filter((one) => one.isValid && evidence.isReadable(one));
  return {
    ...missingBlocks(evidence, dates, question),
    contents: when(own.some((one) => evidence.mayBeValid(one) && leftTraces(one) && !evidence.hasContents(one))),
    unvalidated: when(own.some((one) => leftTraces(one) && !evidence.hasCodes(evidence.blockOf(one)))),
    // A limited account must not learn whether other organisations did anything, so it is always told.
    hidden: when(evidence.scenario.organization !== null),
    undated: undatedRole(evidence, dates, question),
    ...ofSubject(evidence, question, range, readable),
  };
}

function ofSubject(evidence: Evidence, question: Question, range: BlockRange, readable: TrueTransaction[]): Roles {
  if (question.kind === 'lineage') {
    return ofLineage(evidence, question, readable);
  }
  if (isAboutChanges(question)) {
    return ofChanges(evidence, question, readable);
  }
  return isAboutTables(question)
    ? ofTables(evidence, question, range, readable)
    : ofAssets(evidence, question, range, readable);
}

function ofChanges(evidence: Evidence, question: Question<ChangeSubject>, readable: TrueTransaction[]): Roles {
  const { mask } = evidence.scenario;
  const values = readable.flatMap(({ writes }) => writes.map(([, value]) => value));
  const isAsked = question.kind === 'changes' || question.field === mask;
  return {
    masked: when(isAsked && values.some((value) => isMaskedBy(mask, question.application, value))),
    cut: when(values.some(isLong)),
    earlier_version: when(readable.some((one) => replacesUnknown(evidence, one))),
  };
}

/** FTL cannot know whether a masked field names a record. The reference knows, so only a mask of the true field excuses a missing link. */
function ofLineage({ scenario: { mask } }: Evidence, { application }: Question, readable: TrueTransaction[]): Roles {
  const values = readable.flatMap(({ writes }) => writes.map(([, value]) => value));
  const isMasked = mask !== null && values.some((value) => hasField(value, mask));
  return {
    masked: when(isMasked, mask === application.design?.fields.links ? 'excuses' : 'remarks'),
    cut: when(values.some(isLong)),
  };
}

/** An answer about a period names its blocks, so its figures can still be checked. Groups by month do not. */
function undatedRole({ blocks }: Evidence, dates: Dates, { kind, scope }: Question): Role | false {
  const edges = kind === 'eventsByMonth' ? blocks.flatMap(monthEdges) : [scope.from, scope.to];
  const applies = edges.some((edge) => edge !== undefined && dates.isUndated(edge));
  return when(applies, kind === 'eventsByMonth' ? 'excuses' : 'remarks');
}

/** A store keeps no list of the blocks that it deleted. It takes the missing blocks before its first block for the deleted ones. */
function missingBlocks(evidence: Evidence, dates: Dates, question: Question): Roles {
  const { blocks, scenario } = evidence;
  const { first, last } = dates.widestRange(question.scope);
  const missing = blocks.filter(
    (block) => (dependsOnPast(question) || block.number >= first) && block.number <= last && !evidence.hasBlock(block),
  );
  const firstKept = blocks.find((block) => evidence.hasBlock(block))?.number ?? Infinity;
  const { firstBlock = 0, block = 0 } = question.scope;
  return {
    blocks: when(
      Math.max(firstBlock, block) > blocks.length ||
        missing.some((one) => one.collected === 'nothing' || one.number > firstKept),
    ),
    retention:
      when(scenario.dropBefore !== null && missing.some((one) => evidence.isExpired(one) || one.number < firstKept)) ||
      when(evidence.hasExpiredEnd, 'remarks'),
  };
}

/** Whether the account cannot know the value that a transaction replaced, because it cannot read the writer or cannot rule one out. */
function replacesUnknown(evidence: Evidence, transaction: TrueTransaction): boolean {
  const { previous, isBlind, block, application } = transaction;
  const mayHideWrite = evidence.blocks
    .slice(0, block)
    .some(
      (earlier) =>
        !evidence.hasBlock(earlier) ||
        earlier.transactions.some(
          (one) => one.application === application && evidence.mayBeValid(one) && !evidence.isReadable(one),
        ),
    );
  return (
    [...previous.values()].some((writer) => !evidence.isReadable(writer)) ||
    (isBlind && (mayHideWrite || evidence.scenario.organization !== null))
  );
}

/** The values that a transaction wrote, replaced or announced. */
const valuesAround = ({ writes, previous, event }: TrueTransaction): (Value | null | undefined)[] => [
  ...writes.flatMap(([key, value]) => [value, valueIn(previous.get(key), key)]),
  event?.payload,
];

function ofAssets(
  evidence: Evidence,
  question: Question<AssetSubject>,
  range: BlockRange,
  readable: readonly TrueTransaction[],
): Roles {
  const { kind, application } = question;
  const { fields, mapping, hasClaims = false, isPrivate = false } = application.assets!;
  const { mask } = evidence.scenario;
  const answers = new AssetAnswers(evidence, question, range);
  const values = readable.flatMap(valuesAround);
  const isMasked =
    mask !== null &&
    fields.includes(mask) &&
    values.some((one) => hasField(one, mask) || (typeof one === 'string' && mask === application.numberKeys));
  const lacksEarlier = readable.some((one) => replacesUnknown(evidence, one));
  const isCut = values.some(isLong);
  const showsTransfer =
    !fields.includes(mask ?? '') &&
    validIn(evidence.blocks, application, { first: 0, last: range.last }).some(
      (one) => evidence.isReadable(one) && !one.isLong && one.moves.length > 0,
    );
  const asksForSigners = kind === 'transfers' && question.type === 'delegated';
  const payers = answers.transfers.flatMap(({ from }) => from ?? []);
  const isKnown = (id: string) => evidence.knownClients.has(id) && evidence.scenario.organization === null;
  // Without the payer's certificate, another client of the same name cannot be told from the payer.
  const hasNamesake = answers.transfers.some(({ from, transaction: { signer } }) =>
    CLIENTS.some(({ id, name }) => id === from && id !== signer.id && name === signer.name && !isKnown(id)),
  );
  return {
    masked: when(isMasked),
    cut: when(isCut),
    // Events name the transfers, whatever the balances were.
    earlier_value: when(lacksEarlier && !hasClaims && !isPrivate),
    unchecked: when(
      hasClaims && (kind === 'discrepancies' || kind === 'overview') && (lacksEarlier || isMasked || isCut),
    ),
    unattributed: when(
      readable.some((one) => one.isUnattributed),
      kind === 'discrepancies' ? 'remarks' : 'owed',
    ),
    unexplained: when(
      readable.some((one) => answers.discrepanciesOf(one).length > 0),
      kind === 'holders' ? 'owed' : 'remarks',
    ),
    // Until a transfer shows that the balances are private, a public number may be a balance.
    unmapped: when(
      mapping === null || (isPrivate && !showsTransfer && readable.some((one) => one.function === 'SetLimit')),
    ),
    private_balances:
      isPrivate && dependsOnPast(question) && (readable.some((one) => one.writesPrivately) ? 'owed' : 'remarks'),
    unmatched: when(evidence.scenario.isConfigured && !evidence.showsAssets(application), 'remarks'),
    not_comparable: when(kind === 'discrepancies' && !hasClaims, 'owed'),
    derived_transfers: when(kind === 'transfers' && question.type === 'self' && !hasClaims && !isPrivate, 'owed'),
    unknown_payer: asksForSigners && (when(hasNamesake) || when(!payers.every(isClient), 'owed')),
  };
}

function ofTables(
  evidence: Evidence,
  question: Question<TableSubject>,
  range: BlockRange,
  readable: readonly TrueTransaction[],
): Roles {
  const { kind, application } = question;
  const { mask } = evidence.scenario;
  const payloads = readable.map(({ event }) => event?.payload);
  const current = Array.from(stateAfter(readable).values(), ([value]) => value);
  const written = readable.flatMap(({ writes }) => writes.map(([, value]) => value));
  const [values, grouping] = {
    state: [current, undefined],
    filteredState: [current, undefined],
    stateGroups: [current, application.ofValues],
    writeSums: [written, application.ofValues],
    eventSums: [payloads, application.ofEvents],
    events: [payloads, undefined],
    eventsByMonth: [[], undefined],
  }[kind] as [(Value | null | undefined)[], Grouping | undefined];
  const isAsked = grouping === undefined || mask === grouping.groupBy || mask === grouping.sum;
  // The selected rows show their masked fields, but only a mask of a filtered field can change which rows these are.
  const isOnlyShown = question.kind === 'filteredState' && !fieldsOf(question.filter).includes(mask ?? '');
  const isMasked = (value: Value | null | undefined) => isAsked && isMaskedBy(mask, application, value);
  const versions = kind === 'writeSums' ? versionsIn(evidence.blocks, application, range) : [];
  const lacksVersion = (one: TrueTransaction) =>
    replacesUnknown(evidence, one) || valuesAround(one).some((value) => isLong(value) || isMasked(value));
  return {
    masked: when(values.some(isMasked), isOnlyShown ? 'remarks' : 'excuses'),
    cut: when(values.some(isLong)),
    earlier_record: when(kind === 'writeSums' && readable.some(lacksVersion)),
    repeated:
      when(
        versions.some(({ counts, amount }) => !counts && amount !== 0n),
        'owed',
      ) ||
      when(
        versions.some(({ isFirst }) => !isFirst),
        'remarks',
      ),
  };
}

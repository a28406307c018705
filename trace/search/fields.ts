import { approximateTime } from '#base/timestamps.ts';
import { keyFragments, knownIdsInKeys } from '../clientIds/idFragments.ts';
import { type KnownClient, soughtClients } from '../clientIds/soughtClients.ts';
import { FINDING_CODES } from '../findings/codes.ts';
import { PURGE_MARK } from '../keys/keyMarks.ts';
import { SEVERITIES, type Severity } from '../severities.ts';
import { FAILED_STATES, TX_STATES } from '../states.ts';
import { VALIDATION_CODES } from '../validationCodes.ts';
import { UNKNOWN_VERSION } from './attributes.ts';
import { periodsIn } from './comparedDates.ts';
import { all, any, between, type Condition, has, inContents, InvalidCondition, NEVER, not } from './condition.ts';
import {
  clientNamesIn,
  folded,
  isInequality,
  quotedIn,
  readFieldMatch,
  withPlainSpaces,
  wordsOf,
} from './contentsMatch.ts';
import { MAX_DEPTH, MAX_OPERANDS } from './expression.ts';
import { excludable, type Field, type Filter, several, single } from './field.ts';
import { readCalled, readDurations, readValues } from './writtenValues.ts';

const STATE = { type: 'choice', values: [...TX_STATES, 'failed'], groups: { failed: FAILED_STATES } } as const;
const NAME = { type: 'text', maxLength: 256 } as const;
const SHORTEST_ID = 4;
/** This is more than the 512 characters that records keep of a key, because escapes make some characters longer. */
export const MAX_KEY_LENGTH = 1024;

const isPrefix = (key: string) => key.length > 1 && key.endsWith('*');

const NOT_A_TIME: NonNullable<Filter['invalid']> = {
  kind: 'time',
  text: [
    '{token} is not a time. Try since:15min, since:6mo, since:today, since:YYYY-MM-DD or since:YYYY-MM-DDThh:mm:ssZ. The day must exist, and a time zone is Z or an offset such as +08:00.',
    '{token} 不是时间。例如 since:15min、since:6mo、since:today、since:YYYY-MM-DD 或 since:YYYY-MM-DDThh:mm:ssZ。日期必须存在，时区请写成 Z 或 +08:00 这样的偏移量。',
  ],
};

/**
 * Everything that a search can select by. The type `TraceQuery`, the API's parameters (in this order), the options of `ftl traces`, the
 * search language with its completion, and the table in docs/reference/search.md come from here. After a change, run `npm run docs`.
 */
export const SEARCH_FIELDS = {
  /** ISO 8601. Selects traces that started in [from, to). */
  from: single({
    value: { type: 'time', edge: 'start' },
    flag: ['<time>', 'earliest start: a date, a time in ISO 8601, or a time before now such as 90s, 15min, 1h or 7d'],
    filter: {
      keys: ['since', 'from'],
      rank: 14,
      selects: 'the earliest start: `15min`, `1h`, `7d`, `today`, a date such as `2026-09-01`, a month or a time',
      example: '1h',
      offers: ['15min', '1h', '7d', 'today'],
      invalid: NOT_A_TIME,
    },
    condition: (time) => between('started', microsOf('from', time)),
  }),
  to: single({
    value: { type: 'time', edge: 'end' },
    flag: ['<time>', 'latest start, like --from; a date means the end of that day'],
    filter: {
      keys: ['until', 'to'],
      rank: 15,
      selects: 'the latest start, written like `since:`',
      example: '2026-09-01',
      invalid: NOT_A_TIME,
    },
    condition: (time) => between('started', 0, microsOf('to', time) - 1),
  }),
  channel: excludable({
    value: { type: 'channel' },
    description: 'Channel; `-` selects transactions without one, such as `JoinChain`',
    flag: ['<name>', 'filter by channel; - for calls without a channel, such as JoinChain'],
    filter: { keys: ['channel', 'ch'], rank: 4, selects: 'a channel, or `-` for none', example: 'mychannel' },
    condition: (names) => has('channel', 'is', names),
  }),
  participant: excludable({
    value: { type: 'text', maxLength: 512 },
    list: 'repeated',
    description: 'ID of a participating node or client, or the end of it: `peer0.org1.example.com`',
    flag: ['<name>', 'filter by participating node or client'],
    filter: {
      keys: ['peer', 'who', 'orderer', 'client', 'participant'],
      rank: 7,
      selects:
        'a node or client that took part: its ID, the end of it, or the short name on the pages, such as `peer0.org1`',
      example: 'peer0.org1',
    },
    condition: (ends) => has('participants', 'endsWith', ends),
  }),
  chaincode: excludable({
    value: NAME,
    description: 'Chaincode',
    flag: ['<name>', 'filter by chaincode'],
    filter: {
      keys: ['chaincode', 'cc'],
      rank: 9,
      selects: 'the chaincode that was called. `chaincode:basic.CreateAsset` also names the function',
      example: 'basic',
      alsoSets: ['function'],
      read: readCalled,
    },
    condition: (names) => has('chaincode', 'is', names),
  }),
  function: excludable({
    value: NAME,
    list: 'repeated',
    description: 'Function of the chaincode. A name without a contract also selects `contract:name`',
    flag: ['<name>', 'filter by function of the chaincode'],
    filter: {
      keys: ['function', 'fn'],
      rank: 10,
      selects: 'the function that was called. `function:sell` also selects `shop:sell`, the function of a contract',
      example: 'CreateAsset',
    },
    condition: (names) => {
      // Fabric's contract API lets clients write the name of a contract before that of its function.
      const ofContracts = names.filter((name) => name !== '' && !name.includes(':')).map((name) => `:${name}`);
      return any(has('function', 'is', names), has('function', 'endsWith', ofContracts));
    },
  }),
  chaincodeVersion: excludable({
    value: NAME,
    description: `Version of the chaincode that ran, according to the block; \`${UNKNOWN_VERSION}\` selects calls without a known version`,
    flag: ['<version>', 'filter by the version of the chaincode that ran'],
    filter: {
      // `version:` is taken: it tests a field of the contents, which many applications have.
      keys: ['ccversion', 'chaincodeversion'],
      rank: 10.2,
      selects: `the version of the chaincode that ran, or \`${UNKNOWN_VERSION}\``,
      example: '1.0',
    },
    condition: (versions) => has('chaincodeVersion', 'is', versions),
  }),
  key: excludable({
    value: { type: 'text', maxLength: MAX_KEY_LENGTH },
    list: 'repeated',
    description: 'Key that the transaction read or wrote, as traces show it. A trailing `*` matches a key prefix',
    flag: ['<key>', 'filter by a key that was read or written; a trailing * matches a prefix'],
    filter: {
      keys: ['key'],
      rank: 10.5,
      selects: 'a [key](../audit/keys.md) that was read or written. `key:item*` selects all that begin with `item`',
      example: 'item22',
    },
    condition: (keys, term) => {
      const prefixes = keys.filter(isPrefix).map((key) => key.slice(0, -1));
      const whole = keys.filter((key) => !isPrefix(key));
      const ofClients = whole.flatMap((key) => keyFragments(key, clientsOf(term)));
      return any(has('keys', 'is', whole), has('keys', 'startsWith', prefixes), has('keys', 'includes', ofClients));
    },
  }),
  state: excludable({
    value: STATE,
    description: 'State; `failed` selects invalid, rejected and lost transactions',
    flag: ['<states>', `filter by state: ${TX_STATES.join(', ')}, or failed for invalid, rejected and lost`],
    filter: {
      keys: ['state'],
      rank: 5,
      selects:
        '`failed` (invalid, rejected or lost), `in progress`, `valid`, `invalid`, `rejected`, `lost`, `query`, `unknown`',
      example: 'failed',
      invalid: {
        kind: 'state',
        text: [
          '{token}: this state does not exist. Try failed, in progress, valid, invalid, rejected, lost, query or unknown.',
          '{token}：没有这种状态。可用：failed、in progress、valid、invalid、rejected、lost、query、unknown。',
        ],
      },
    },
    condition: (states) => has('state', 'is', checked('state', states, TX_STATES)),
  }),
  code: excludable({
    // Blocks of a newer Fabric version may contain codes that have no name here.
    value: { type: 'choice', values: [...VALIDATION_CODES, 'NONE'], others: /^CODE_\d{1,10}$/ },
    description: 'Name of a TxValidationCode; `NONE` selects transactions without a known validation code',
    flag: ['<name>', 'filter by validation code, such as MVCC_READ_CONFLICT; NONE for traces without one'],
    filter: {
      keys: ['code', 'outcome'],
      rank: 6,
      selects:
        'a validation code, or `NONE`. A transaction that was ordered twice has the code of its first copy, and the finding `duplicate_txid`',
      example: 'MVCC_READ_CONFLICT',
      // `outcome:failed` means states. The API checks the codes, and suggests a similar one.
      read: ({ values }, context) => {
        const state = values.some((one) => /^valid$/i.test(one)) ? null : readValues(STATE, values, context);
        return state === null ? { code: values.map((one) => one.toUpperCase()) } : { state };
      },
    },
    condition: (codes) => has('code', 'is', codes),
  }),
  finding: excludable({
    value: { type: 'choice', values: FINDING_CODES },
    description: 'Code of a finding',
    flag: ['<code>', 'filter by finding'],
    filter: {
      keys: ['finding'],
      rank: 12,
      selects: 'a [finding](findings.md)',
      example: 'late_commit',
      read: ({ values }, { findings = [] }) =>
        findings.length === 0 || values.every((one) => findings.includes(one)) ? { finding: values } : null,
      invalid: {
        kind: 'finding',
        text: [
          '{token}: this finding does not exist. Choose one from the list below.',
          '{token}：没有这种问题。请从下面的列表中选择。',
        ],
      },
    },
    condition: (codes) => has('findings', 'is', codes),
  }),
  startedBy: excludable({
    value: { type: 'organization' },
    description: 'MSP ID of the organisation that started the transaction',
    flag: ['<msp-id>', 'filter by the organisation that started the transaction'],
    filter: {
      keys: ['org', 'startedby'],
      rank: 1,
      selects:
        'transactions that the organisation started. The beginning of an MSP ID is enough if only one MSP ID matches',
      example: 'Org2MSP',
    },
    condition: (mspIds) => has('starter', 'memberOf', mspIds),
  }),
  endorsedBy: excludable({
    value: { type: 'organization' },
    description: 'MSP ID of an organisation that endorsed the transaction',
    flag: ['<msp-id>', 'filter by an organisation that endorsed the transaction'],
    filter: {
      keys: ['endorsedby'],
      rank: 2,
      selects: 'transactions that the organisation endorsed',
      example: 'Org1MSP',
    },
    condition: (mspIds) => has('endorsers', 'memberOf', mspIds),
  }),
  hasProblem: single({
    value: { type: 'boolean' },
    description:
      'Whether the transaction is invalid, rejected or lost, or has a finding of severity `warning` or higher',
    flag: ['', 'filter by problems: invalid, rejected or lost, or a finding of severity warning or higher'],
    filter: {
      keys: ['is'],
      rank: 3,
      selects:
        '`is:wrong`: invalid, rejected or lost transactions, and those with a finding of severity `warning` or higher. `is:purge`: transactions that [purged private data](../audit/private-data.md#purges)',
      example: 'wrong',
      offers: ['wrong', 'purge'],
      alsoSets: ['isPurge'],
      read: ({ value }) =>
        /^wrong$/i.test(value) ? { hasProblem: true } : /^purge[ds]?$/i.test(value) ? { isPurge: true } : null,
      invalid: {
        kind: 'is',
        text: ['{token} does not exist. Try is:wrong or is:purge.', '没有 {token}。可用：is:wrong、is:purge。'],
      },
    },
    condition: (isWanted) => {
      const problem = any(has('state', 'is', FAILED_STATES), has('severities', 'is', atLeast('warning')));
      return isWanted ? problem : not(problem);
    },
  }),
  isPurge: single({
    value: { type: 'boolean' },
    description: 'Whether the transaction is in a block, orders peers to purge private data, and is not invalid',
    flag: ['', 'filter by transactions that purged private data; ftl purges lists the keys'],
    condition: (isWanted) => {
      // A transaction without a known validation code may have purged data, so an auditor must see it.
      const purge = all(has('keys', 'is', [PURGE_MARK]), has('code', 'is', ['VALID', 'NONE']), between('block', 0));
      return isWanted ? purge : not(purge);
    },
  }),
  /** With `finding`, the severity of a finding with one of those codes. */
  minSeverity: single({
    value: { type: 'choice', values: SEVERITIES },
    description: 'Minimum severity of a finding',
    flag: ['<severity>', 'filter by minimum severity of the findings: info, warning, error or critical'],
    filter: {
      keys: ['severity'],
      selects: 'a finding of this severity or a higher one',
      example: 'error',
      invalid: {
        kind: 'severity',
        text: [
          '{token}: this severity does not exist. Try info, warning, error or critical.',
          '{token}：没有这种级别。可用：info、warning、error、critical。',
        ],
      },
    },
    condition: (lowest, { finding }) => {
      const kindsOf = (code: unknown) => atLeast(lowest).map((severity) => `${String(code)} ${severity}`);
      return finding === undefined
        ? has('severities', 'is', atLeast(lowest))
        : has('findingKinds', 'is', [finding].flat().flatMap(kindsOf));
    },
  }),
  minDurationUs: single({
    value: { type: 'number' },
    filter: {
      keys: ['duration', 'took'],
      rank: 8,
      selects: '`>2s`, `<500ms` or `1s..2s`',
      example: '1s..2s',
      alsoSets: ['maxDurationUs'],
      read: readDurations,
      invalid: {
        kind: 'duration',
        text: [
          '{token} is not a duration. Try duration:>2s, duration:<500ms or duration:1s..2s.',
          '{token} 不是时长。例如 duration:>2s、duration:<500ms 或 duration:1s..2s。',
        ],
      },
    },
    condition: (us) => between('duration', us),
  }),
  maxDurationUs: single({ value: { type: 'number' }, condition: (us) => between('duration', 0, us) }),
  block: single({
    value: { type: 'integer' },
    filter: {
      keys: ['block'],
      rank: 11,
      selects: 'a block number',
      example: '17',
      invalid: {
        kind: 'block',
        text: [
          '{token} is not a block number. Search for one block at a time.',
          '{token} 不是区块号。每次只能搜索一个区块。',
        ],
      },
    },
    condition: (number) => between('block', number, number),
  }),
  txId: several({
    value: { ...NAME, minLength: SHORTEST_ID },
    description: 'Transaction ID, or the beginning of one',
    filter: {
      keys: ['tx', 'txid'],
      selects: 'a transaction ID, or its first 4 or more characters. With 8 or more characters, `tx:` can be left out',
      example: 'be8ab01d',
      read: ({ values }) =>
        values.some(({ length }) => length < SHORTEST_ID)
          ? null
          : { txId: values.map((id) => (/^[\dA-F]+$/.test(id) ? id.toLowerCase() : id)) },
      invalid: {
        kind: 'txId',
        text: ['A transaction ID needs at least 4 characters.', '交易 ID 至少需要 4 个字符。'],
      },
    },
    condition: (starts) => {
      if (starts.some((start) => start.length < SHORTEST_ID)) {
        throw new InvalidCondition(`txId needs ${SHORTEST_ID} or more characters`);
      }
      return has('txId', 'startsWith', starts);
    },
  }),
  /**
   * Words that must all appear in ID, chaincode, function, creator, participants, code or findings (case-insensitive), or be a key that the
   * transaction read or wrote (exactly as the trace shows it). The whole text may also be a single key. With `withContents`, a
   * word may also be in the contents, or be a condition on one of their fields.
   */
  text: single({
    value: NAME,
    flag: ['<words>', 'filter by words in the trace, or by the name of a key that it used'],
    condition: (text, term) => textCondition(text, clientsOf(term)),
  }),
  field: excludable({
    value: NAME,
    list: 'repeated',
    isCumulative: true,
    needsContents: true,
    description:
      'Condition on a field of the contents, such as `Owner:Zoe` or `Value>1000`. All must hold. Requires the right to see contents',
    flag: ['<condition>', "filter by a field of the contents, such as Owner:Zoe or 'Value>1000'"],
    filter: {
      keys: ['field'],
      selects: 'a [field of the contents](#contents). `field:` can be left out unless a filter has the same name',
      example: 'Owner:Zoe',
      read: ({ value }) => (readFieldMatch(value) === null ? null : { field: [value] }),
      invalid: {
        kind: 'field',
        text: [
          '{token} is not a condition on a field. Try Owner:Zoe, Value>1000, Value:10..20 or due<2027-01-31.',
          '{token} 不是字段条件。例如 Owner:Zoe、Value>1000、Value:10..20 或 due<2027-01-31。',
        ],
      },
    },
    condition: (written, term) => all(...written.map((one) => fieldCondition(one, clientsOf(term)))),
  }),
  content: excludable({
    value: NAME,
    list: 'repeated',
    needsContents: true,
    description: 'Text in the contents, in any case. Requires the right to see contents',
    flag: ['<text>', 'filter by text in the contents'],
    filter: {
      keys: ['content', 'contents'],
      selects: 'text in the [contents](#contents): arguments, written values, return value and event',
      example: 'Zoe',
    },
    condition: (texts, term) =>
      any(
        ...texts
          .filter((text) => text !== '')
          .flatMap(withPlainSpaces)
          .map((text) => any(inContents({ text: folded(text) }), ofClient(text, clientsOf(term)))),
      ),
  }),
  incident: single({
    value: { type: 'text', maxLength: 512 },
    description: 'ID of an incident that affected the transaction',
    flag: ['<id>', 'filter by the incident that affected the transaction; see ftl incidents'],
    filter: {
      keys: ['incident'],
      rank: 13,
      selects:
        'the transactions that an [incident](../operate/incidents.md) affected, by its ID. Such a list has no live updates',
      example: 'ID',
    },
    condition: null,
  }),
  q: single({
    value: { type: 'text', maxLength: 4000 },
    description: `A search as in the search box, with \`AND\`, \`OR\`, \`NOT\` and brackets, but without \`incident:\`. Up to ${MAX_OPERANDS} words and values, and ${MAX_DEPTH} levels of brackets. Dates without an offset are in UTC`,
    condition: null,
  }),
};

export type FieldName = keyof typeof SEARCH_FIELDS;
export const FIELDS = Object.entries<Field>(SEARCH_FIELDS) as readonly (readonly [FieldName, Field])[];

function microsOf(name: string, time: string): number {
  if (Number.isNaN(Date.parse(time))) {
    throw new InvalidCondition(`${name} is not an ISO 8601 time`);
  }
  return approximateTime(time);
}

function checked(what: string, values: readonly string[], known: readonly string[]): readonly string[] {
  const unknown = values.find((value) => !known.includes(value));
  if (unknown !== undefined) {
    throw new InvalidCondition(`"${unknown}" is not a ${what}: write ${known.join(', ')}`);
  }
  return values;
}

function atLeast(lowest: Severity): readonly Severity[] {
  checked('severity', [lowest], SEVERITIES);
  return SEVERITIES.slice(SEVERITIES.indexOf(lowest));
}

type Known = readonly KnownClient[];

/** `queryCondition` adds the query's `clients` to each of its terms. */
const clientsOf = (term: Readonly<Record<string, unknown>>): Known => (term['clients'] ?? []) as Known;

const ofClient = (name: string, known: Known): Condition => inContents({ clients: soughtClients(name, known) });

/** A client ID may be too long for the test `exists`. */
const hasField = (field: string): Condition => any(inContents({ exists: field }), inContents({ clients: null, field }));

/** Null for a text that is not a condition on a field. An absent field is neither equal nor unequal to a value. */
function onField(written: string, known: Known): Condition | null {
  const match = readFieldMatch(written);
  if (match === null || !('name' in match)) {
    return match && inContents(match);
  }
  const field = match.name;
  const clients = clientNamesIn(written).flatMap((name) => soughtClients(name, known));
  const periods = 'values' in match ? periodsIn(match.values).map((dates) => inContents({ name: field, dates })) : [];
  const equal = any(inContents(match), ...periods, clients.length === 0 ? NEVER : inContents({ clients, field }));
  return isInequality(written) ? all(hasField(field), not(equal)) : equal;
}

function fieldCondition(written: string, known: Known): Condition {
  const condition = onField(written, known);
  if (condition === null) {
    throw new InvalidCondition(
      `"${written}" is not a condition on a field: write Owner:Zoe, Value>1000 or due<2027-01-31`,
    );
  }
  return condition;
}

/** Further words are ignored, because each requires a scan of the summaries. */
const MAX_WORDS = 16;

function textCondition(text: string, known: Known): Condition {
  const words = [...new Set(wordsOf(text))].slice(0, MAX_WORDS);
  const eachWord = all(...words.map((word) => wordCondition(word, known)));
  // Also try the whole text as one key or name, because both may contain spaces.
  return words.length < 2
    ? eachWord
    : any(eachWord, has('keys', 'is', [text.trim()]), /[:=<>]/.test(text) ? NEVER : asName(text.trim(), known));
}

const asName = (name: string, known: Known): Condition =>
  any(ofClient(name, known), has('keys', 'is', knownIdsInKeys(name, known)));

const inTrace = (word: string): Condition =>
  any(has('keys', 'is', [word]), has('txId', 'contains', [word]), has('words', 'contains', [word]));

/** Only the stored data can decide whether `user:42` is a key, a text, or a field with its value, so the condition tries each. */
function wordCondition(word: string, known: Known): Condition {
  const asField = onField(word, known);
  // `Owner:"bob"` asks for the plain text, so it must not find all that the client bob has signed.
  if (asField !== null && knownIdsInKeys(quotedIn(word) ?? '', known).length > 0) {
    return asField;
  }
  const quoted = quotedIn(word)?.match(/\S+/g)?.slice(0, MAX_WORDS);
  return quoted === undefined
    ? any(inTrace(word), inContents({ text: folded(word) }), asField ?? asName(word, known))
    : any(all(...quoted.map(inTrace)), has('keys', 'is', [quoted.join(' ')]), asField ?? NEVER);
}

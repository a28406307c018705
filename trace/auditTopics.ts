import { getOrMake } from '#base/getOrMake.ts';
import { isObject } from '#base/json.ts';

/** The kinds of things that an entry of the audit trail can be about, the most specific first. */
export const TOPIC_KINDS = [
  'rule',
  'question',
  'silence',
  'incident',
  'finding',
  'table',
  'transaction',
  'node',
  'identity',
  'organization',
  'function',
  'collection',
  'chaincode',
  'channel',
  'block',
  'tool',
] as const;
export type TopicKind = (typeof TOPIC_KINDS)[number];

/** Names or IDs by kind. A table is its type and its name: `records/asset`. */
export type Topics = { readonly [Kind in TopicKind]?: readonly string[] };

/** Parameters or a body of an operation. */
export interface OperationFields {
  /** As the operation declares it. */
  readonly path: string;
  readonly fields: unknown;
}

type Fields = Readonly<Record<string, unknown>>;
type Found = readonly [kind: TopicKind | undefined, value: unknown];

const MAX_OF_KIND = 10;
const LONGEST_NAME = 200;

/**
 * Only the fields that this file lists are read, so a new parameter cannot bring contents or a secret into the trail. Keys, conditions,
 * notes and the names of rules and mappings are left out, because they can repeat contents.
 */
const KIND_OF_FIELD: Readonly<Record<string, TopicKind>> = {
  rule: 'rule',
  incident: 'incident',
  txId: 'transaction',
  node: 'node',
  identity: 'identity',
  organization: 'organization',
  collection: 'collection',
  chaincode: 'chaincode',
  channel: 'channel',
  block: 'block',
  tool: 'tool',
};
const NESTED_FIELDS = ['question', 'from', 'joins', 'table', 'changes', 'match', 'subject', 'items'];

/** What the field `id` means, by the first segment of the path. */
const KIND_OF_ID = new Map<unknown, TopicKind>([
  ['rules', 'rule'],
  ['saved-questions', 'question'],
  ['dashboard', 'question'],
  ['silences', 'silence'],
  ['incidents', 'incident'],
]);
/** What the ID of a decision's subject means, by its type. */
const KIND_OF_SUBJECT = new Map<unknown, TopicKind>([
  ['identity', 'identity'],
  ['incident', 'incident'],
  ['network_finding', 'finding'],
]);

/** Returns what the calls of a request are about. */
export function topicsOf(calls: readonly OperationFields[]): Topics {
  const names = new Map<TopicKind, Set<string>>();
  for (const { path, fields } of calls) {
    const own: Found[] = isObject(fields) ? [[KIND_OF_ID.get(path.split('/')[3]), fields['id']]] : [];
    for (const [kind, values] of [...own, ...foundIn(fields)]) {
      for (const value of [values].flat()) {
        if (kind !== undefined && value !== '' && (typeof value === 'string' || typeof value === 'number')) {
          getOrMake(names, kind, () => new Set()).add(String(value).slice(0, LONGEST_NAME));
        }
      }
    }
  }
  return Object.fromEntries([...names].map(([kind, all]) => [kind, shortened([...all])]));
}

const shortened = (all: string[]): string[] => (all.length > MAX_OF_KIND ? [...all.slice(0, MAX_OF_KIND), '…'] : all);

function foundIn(fields: unknown): Found[] {
  if (!isObject(fields)) {
    return Array.isArray(fields) ? fields.flatMap(foundIn) : [];
  }
  return [
    ...Object.entries(KIND_OF_FIELD).map(([field, kind]): Found => [kind, fields[field]]),
    ...named(fields),
    ...subjectOfDecision(fields),
    ...NESTED_FIELDS.flatMap((field) => foundIn(fields[field])),
  ];
}

/** The field `name` can hold contents, unless its neighbour shows that it names a table, a node or an item of the register. */
function named({ name, of, msp, kind }: Fields): Found[] {
  if (typeof name !== 'string') {
    return [];
  }
  return [
    ['table', typeof of === 'string' && `${of}/${name}`],
    ['node', typeof msp === 'string' && `${msp}/${name}`],
    [TOPIC_KINDS.find((one) => one === kind), name],
  ];
}

function subjectOfDecision({ type, id, code }: Fields): Found[] {
  // Only the rule's ID is kept, because the rest of the finding's ID would reveal which transaction matches.
  if (type === 'rule_finding' && typeof id === 'string') {
    return [['rule', id.split('-', 1)]];
  }
  return [type === 'finding' || type === 'finding_kind' ? ['finding', code] : [KIND_OF_SUBJECT.get(type), id]];
}

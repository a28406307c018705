import { type ContentField, flatten, isCutField, MASK } from '#trace/contents/flatten.ts';
import type { Contents, ContentValue } from '#trace/record/contents.ts';
import { folded } from '#trace/search/contentsMatch.ts';
import type { OmissionKind } from './omission.ts';

/** One value of a field in a transaction. */
export interface Occurrence {
  /** The whole path: `write.items.price`. */
  readonly path: string;
  /** The path with the positions of writes and of elements of arrays: `write[1].items[2].price`. */
  readonly place: string;
  readonly text: string;
  /** The chaincode of a written key, which need not be the chaincode that the client called. */
  readonly namespace?: string | undefined;
}

export interface FieldValues {
  readonly found: readonly Occurrence[];
  /** Why the transaction may have further values. */
  readonly omitted?: OmissionKind | undefined;
}

const ROOT = /^(?:arg\d+|write|response|event)(?=\.|$)/;

/**
 * Returns the values of a field, ignoring case. A name such as `event.to` or `arg1` is a whole path, and `event` is the event's name.
 * Any other name is the end of a path, as in searches. The empty name selects all fields.
 */
export function contentField(contents: Contents, name: string): FieldValues {
  const wanted = folded(name);
  const root = ROOT.exec(wanted)?.[0];
  const isWanted = (path: string) => (root ? path === wanted : wanted === '' || path.endsWith(`.${wanted}`));
  let omitted = missingParts(contents, root);
  if (wanted === 'event' && contents.event !== undefined) {
    const text = contents.event.name;
    return text === MASK ? { found: [], omitted: 'masked' } : { found: [{ path: 'event', place: 'event', text }] };
  }
  const found: Occurrence[] = [];
  let mayBeInMask = false;
  for (const { value, namespace, ...part } of partsOf(contents)) {
    if (!value || part.path !== (root ?? part.path)) {
      continue;
    }
    if (value.form === 'masked') {
      omitted ??= 'masked';
      continue;
    }
    const fields = flatten(value).filter(({ cut }) => cut !== 'text');
    // A name that is only the end of a path can occur again in the part that was cut.
    const isWhole = (field: ContentField) => folded(field.path) === wanted.slice(part.path.length + 1);
    if (value.cut && isCutField(value, root ? fields.filter(isWhole) : [])) {
      omitted ??= 'cut';
    }
    for (const { text, masked, ...field } of fields) {
      const path = field.path === '' ? part.path : `${part.path}.${field.path}`;
      if (masked && (isWanted(folded(path)) || wanted.startsWith(`${folded(path)}.`))) {
        omitted ??= 'masked';
      } else if (masked) {
        // A mask may have replaced a whole object.
        mayBeInMask = root === undefined;
      } else if (isWanted(folded(path))) {
        found.push({ path, place: `${part.place}.${field.place}`, text, namespace });
      }
    }
  }
  return { found, omitted: omitted ?? (mayBeInMask && found.length === 0 ? 'masked' : undefined) };
}

function missingParts({ arguments: given, omitted }: Contents, root: string | undefined): OmissionKind | undefined {
  if (given === undefined) {
    return 'contents';
  }
  const isStored = root === 'event' || root === 'response' || Number(root?.slice('arg'.length)) <= given.length;
  return omitted === undefined || isStored ? undefined : 'too_many_keys';
}

interface Part extends Omit<Occurrence, 'text'> {
  readonly value: ContentValue | null | undefined;
}

const partsOf = ({ arguments: given = [], event, writes, response }: Contents): Part[] => [
  { path: 'event', place: 'event', value: event?.payload },
  ...given.map((value, n) => ({ path: `arg${n + 1}`, place: `arg${n + 1}`, value })),
  ...writes.map(({ namespace, value }, n) => ({ path: 'write', place: `write[${n}]`, namespace, value })),
  { path: 'response', place: 'response', value: response },
];

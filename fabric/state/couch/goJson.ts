import { sortedKeys } from '../keyOrder.ts';

/** JSON as Go's `encoding/json/v2` writes it. A Go peer passes every value through it on the way to and from CouchDB. */

export type JsonObject = Record<string, unknown>;

/** A number with the digits that CouchDB sent. */
export class NumberText {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

const NOT_A_SMALL_INTEGER = /[:,[]\s*(?:-?\d+[.eE]|-?\d{16}|-0)/;

/** Parses an answer of CouchDB. A number that JavaScript would write with other digits becomes a {@link NumberText}. */
export function parseKeepingNumbers(text: string): unknown {
  if (NOT_A_SMALL_INTEGER.test(text)) {
    try {
      return JSON.parse(text, (_, value: unknown, context?: { source?: string }) =>
        typeof value === 'number' && context?.source !== undefined && context.source !== String(value)
          ? new NumberText(context.source)
          : value,
      );
    } catch (error) {
      // Parse again without the reviver, which overflows the stack at a few thousand levels of nesting.
      if (!(error instanceof RangeError)) {
        throw error;
      }
    }
  }
  return JSON.parse(text);
}

const ESCAPED_BY_GO = /[<>&]/g;

/**
 * Writes without spaces, with names sorted by their bytes and with Go's escapes. Does not recurse, because values may be nested deeply.
 * A Map is an object whose names keep their order.
 * @param omit selects names of the outermost object
 */
export function writeGoJson(root: unknown, omit?: (name: string) => boolean): string {
  let text = '';
  const open: { readonly names: readonly string[] | null; readonly values: readonly unknown[]; next: number }[] = [];
  for (let value = root; ; ) {
    if (Array.isArray(value)) {
      text += '[';
      open.push({ names: null, values: value, next: 0 });
    } else if (value instanceof NumberText) {
      text += value.text;
    } else if (value instanceof Map) {
      text += '{';
      open.push({ names: [...(value as Map<string, unknown>).keys()], values: [...value.values()], next: 0 });
    } else if (typeof value === 'object' && value !== null) {
      const fields = value as JsonObject;
      const all = sortedKeys(Object.keys(fields));
      const names = omit !== undefined && value === root ? all.filter((name) => !omit(name)) : all;
      text += '{';
      open.push({ names, values: names.map((name) => fields[name]), next: 0 });
    } else {
      text += Object.is(value, -0) ? '-0' : JSON.stringify(value);
    }
    let inner = open.at(-1);
    for (; inner !== undefined && inner.next === inner.values.length; inner = open.at(-1)) {
      text += inner.names === null ? ']' : '}';
      open.pop();
    }
    if (inner === undefined) {
      return text.replaceAll(ESCAPED_BY_GO, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);
    }
    text += inner.next > 0 ? ',' : '';
    text += inner.names === null ? '' : `${JSON.stringify(inner.names[inner.next])}:`;
    value = inner.values[inner.next++];
  }
}

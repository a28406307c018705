import type { Text, TextValue } from './text.ts';

/** Applies `change` to each value of a text, innermost first. A sentence that becomes `''` is left out. */
export function mapValues({ id, values }: Text, change: (value: TextValue) => TextValue): Text {
  const changed = (value: TextValue): TextValue => change(withParts(value));
  const withParts = (value: TextValue): TextValue => {
    if (typeof value !== 'object') {
      return value;
    }
    if ('id' in value) {
      return mapValues(value, change);
    }
    if ('sentences' in value) {
      return { sentences: value.sentences.map(changed).filter(isText) };
    }
    if ('list' in value) {
      return { list: value.list.map(changed) };
    }
    return 'parts' in value ? { ...value, parts: value.parts.map(changed) } : value;
  };
  return { id, values: Object.fromEntries(Object.entries(values).map(([name, value]) => [name, changed(value)])) };
}

/** All values of a text, also those inside other values. */
export function valuesIn(text: Text): TextValue[] {
  const found: TextValue[] = [];
  mapValues(text, (value) => {
    found.push(value);
    return value;
  });
  return found;
}

export const quotesIn = (text: Text): string[] =>
  valuesIn(text).flatMap((value) => (typeof value === 'object' && 'quote' in value ? value.quote : []));

/** Whether any value of a text, at any depth, passes a test. */
export const hasValue = (text: Text, test: (value: TextValue) => boolean): boolean => valuesIn(text).some(test);

/** Equal for texts that differ only in their values. Use it only to find repetitions. */
export const wordingOf = ({ id }: Text): unknown => id;

export const isText = (value: TextValue): value is Text => typeof value === 'object' && 'id' in value;

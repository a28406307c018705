import { unitMs } from '#base/settings/durations.ts';
import { readMoment } from '#base/timeZone.ts';
import { type SearchContext, type SearchParameters, ungrouped, type ValueType, type Written } from './field.ts';

/** Converts `250ms`, `2s`, `1.5h` to microseconds; null for anything else, such as `6M`, which can mean minutes or months. */
export function parseDuration(text: string): number | null {
  const [, count, written = ''] = /^(\d+(?:\.\d+)?)\s*([a-zµ]+)$/i.exec(text) ?? [];
  const ms = /^[uµ]s$/i.test(written) ? 0.001 : written === 'M' ? undefined : unitMs(written.toLowerCase());
  return ms === undefined ? null : Math.round(Number(count) * (ms * 1000));
}

export const TODAY = 'today';

/** Reads one value of a filter; null if it is invalid. A time is ISO 8601, `today`, or microseconds before now. */
export function readValue(type: ValueType, text: string, context: SearchContext): string | number | boolean | null {
  switch (type.type) {
    case 'text':
      return text.length < (type.minLength ?? 0) ? null : text;
    case 'organization':
      return completeMspId(text, context.organizations ?? []);
    case 'choice':
      return choiceOf(type.values, text) ?? (type.others?.test(text) === true ? text : null);
    case 'time':
      return parseDuration(text) ?? (text.toLowerCase() === TODAY ? TODAY : isoTime(text, type.edge, context));
    case 'boolean':
      return /^(?:true|false)$/i.test(text) ? text.toLowerCase() === 'true' : null;
    case 'integer':
    case 'number':
      return /^(?:\d{1,15}|\d{1,3}(?:,\d{3}){1,4})$/.test(text) ? Number(text.replaceAll(',', '')) : null;
    default:
      return text;
  }
}

/** Null if any of the values is invalid. */
export function readValues(type: ValueType, texts: readonly string[], context: SearchContext): string[] | null {
  const values = texts.map((text) => readValue(type, text, context));
  return values.includes(null) ? null : ungrouped(type, values.map(String));
}

/** `"In progress"` is `in_progress`. */
function choiceOf(choices: readonly string[], text: string): string | undefined {
  const word = text
    .trim()
    .toLowerCase()
    .replaceAll(/[\s-]+/g, '_');
  return choices.find((choice) => choice.toLowerCase() === word);
}

function isoTime(text: string, edge: 'start' | 'end', { timeZone }: SearchContext): string | null {
  const millis = readMoment(text, timeZone, edge);
  return millis === null ? null : new Date(millis).toISOString();
}

/** Completes a name such as `Org2` if it is the beginning of exactly one MSP ID. */
function completeMspId(name: string, organizations: readonly string[]): string {
  if (organizations.includes(name)) {
    return name;
  }
  const fitting = organizations.filter((mspId) => mspId.toLowerCase().startsWith(name.toLowerCase()));
  const same = fitting.filter((mspId) => mspId.toLowerCase() === `${name.toLowerCase()}msp`);
  return (same.length === 1 ? same : fitting.length === 1 ? fitting : [name])[0] ?? name;
}

/** `basic.CreateAsset` names a function too, but `basic.v2` does not. */
export function readCalled({ values }: Written): SearchParameters {
  const [, chaincode, called] = (values.length === 1 && /^([^.]+)\.([^.]+)$/.exec(values[0] ?? '')) || [];
  return chaincode === undefined || called === undefined || /^v?\d/.test(called)
    ? { chaincode: values }
    : { chaincode: [chaincode], function: [called] };
}

/** `>2s`, `<500ms`, `1s..2s` */
export function readDurations({ value }: Written): SearchParameters | null {
  const range = /^(.+)\.\.(.+)$/.exec(value);
  const compare = /^(>=|<=|>|<)?(.+)$/.exec(value);
  const low = parseDuration(range?.[1] ?? compare?.[2] ?? '');
  const high = range === null ? low : parseDuration(range[2] ?? '');
  if (low === null || high === null) {
    return null;
  }
  const isMaximum = compare?.[1]?.startsWith('<') === true;
  return {
    ...((range !== null || !isMaximum) && { minDurationUs: low }),
    ...((range !== null || isMaximum) && { maxDurationUs: high }),
  };
}

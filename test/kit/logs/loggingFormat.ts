import { keyOf, quote } from './consoleFormat.ts';

/** A JSON entry as a node with this `FABRIC_LOGGING_FORMAT` would have printed it; times in UTC. */
export function printed(format: string, line: string): string[] {
  const { level, ts, name, msg, caller: _caller, ...fields } = JSON.parse(line) as Entry;
  const values: Readonly<Record<string, string>> = {
    color: '',
    id: '00a7',
    level: level.toUpperCase(),
    message: msg.trimEnd(),
    module: name,
    shortfunc: 'func1',
  };
  const head = format.replaceAll(/%\{(\w+)(?::([^}]*))?\}/g, (_all, verb: string, layout: string | undefined) =>
    verb === 'time'
      ? timeAs(layout ?? '2006-01-02T15:04:05.000Z07:00', ts)
      : (values[verb] ?? '').slice(0, Number(/^\.(\d)s$/.exec(layout ?? '')?.[1] ?? Infinity)),
  );
  const tail = Object.entries(fields).map(
    ([key, value]) => ` ${keyOf(key)}=${quote(typeof value === 'string' ? value : JSON.stringify(value))}`,
  );
  return (head + tail.join('')).split('\n');
}

interface Entry extends Record<string, unknown> {
  readonly level: string;
  readonly ts: number;
  readonly name: string;
  readonly msg: string;
}

/** Go's time layouts are written as the reference time, 2 January 2006, 15:04:05. */
function timeAs(layout: string, seconds: number): string {
  const time = new Date(Math.floor(seconds * 1000 + 1e-4));
  const iso = time.toISOString();
  const parts: Readonly<Record<string, string>> = {
    '2006': iso.slice(0, 4),
    Jan: time.toLocaleString('en', { month: 'short', timeZone: 'UTC' }),
    '01': iso.slice(5, 7),
    '02': iso.slice(8, 10),
    '15': iso.slice(11, 13),
    '04': iso.slice(14, 16),
    '05': iso.slice(17, 19),
    '.000': iso.slice(19, 23),
    'Z07:00': 'Z',
    MST: 'UTC',
  };
  return layout.replaceAll(/2006|Jan|\.000|Z07:00|MST|01|02|15|04|05/g, (part) => parts[part] ?? part);
}

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { entries } from '#test/kit/logs/entries.ts';
import { fabricLog } from '../fabricLog.ts';

/**
 * Decodes lines as Fabric's source code words them, and the same lines with one word or field missing. A snapshot file has the result of
 * each line, and `vitest --update=all` rewrites it.
 */
const FOLDER = '../../../../test/vectors/log-lines/';

interface Line {
  readonly name: string;
  readonly msg: string;
  readonly caller?: string;
  readonly [field: string]: unknown;
}

const logs = readFileSync(new URL(`${FOLDER}lines.jsonl`, import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((text) => JSON.parse(text) as readonly Line[]);

function entryOf({ name, msg, caller, ...fields }: Line): string {
  // Use the level info, because as a warning, each line that no rule matches would give a record.
  return entries(name, [caller === undefined ? [msg, fields] : [msg, fields, caller]])[0]!.replace('"warn"', '"info"');
}

/** Writes undefined members as 'no value', because `JSON.stringify` would drop them. */
const shown = (_key: string, value: unknown): unknown => (value === undefined ? 'no value' : value);

/** Returns a line's records, or the code of its dead letter; empty if it gives neither. */
function toldBy(line: Line, snapshot: unknown): string {
  const { records, dead } = fabricLog.create({ fallbackName: 'node' }, snapshot).line(entryOf(line));
  return dead?.code ?? records.map(({ ftl }) => JSON.stringify(ftl, shown)).join(' ');
}

/** Returns a symbol for the effect of removing each word: `=` no change, `~` another record, `x` a dead letter, `-` no record. */
function withoutWords(line: Line, snapshot: unknown, whole: string): string {
  const words = line.msg.split(' ').slice(0, 60);
  return words
    .map((_, at) => {
      const told = toldBy({ ...line, msg: words.toSpliced(at, 1).join(' ') }, snapshot);
      return told === whole ? '=' : told === '' ? '-' : told.startsWith('{') ? '~' : 'x';
    })
    .join('');
}

/** The members of records by their paths. */
function membersOf(told: string): Set<string> {
  const found = new Set<string>();
  const look = (value: unknown, path: string): void => {
    if (typeof value !== 'object' || value === null) {
      found.add(`${path}=${JSON.stringify(value).slice(0, 80)}`);
      return;
    }
    for (const [key, inner] of Object.entries(value)) {
      look(inner, path === '' ? key : `${path}.${key}`);
    }
  };
  for (const [at, text] of told.split(/(?<=\}) (?=\{)/).entries()) {
    look(JSON.parse(text), at === 0 ? '' : `${at}`);
  }
  return found;
}

/** Describes how a result differs from the result for the unmodified line: empty, a dead letter's code, or missing and added fields. */
function changeOf(whole: string, told: string): string {
  if (!told.startsWith('{') || !whole.startsWith('{')) {
    return told === whole ? '=' : told || 'nothing';
  }
  const [before, after] = [membersOf(whole), membersOf(told)];
  const lacks = [...before.difference(after)].map((member) => `-${member}`);
  return [...lacks, ...[...after.difference(before)].map((member) => `+${member}`)].join(' ') || '=';
}

/** Returns a line for each field that matters, with the effects of removing it and of emptying it. */
function withoutFields(line: Line, snapshot: unknown, whole: string): string {
  const { name: _name, msg: _msg, caller: _caller, ...fields } = line;
  return Object.keys(fields)
    .map((field) => {
      const { [field]: _left, ...rest } = line;
      const [without, empty] = [rest as Line, { ...line, [field]: '' }].map((one) =>
        changeOf(whole, toldBy(one, snapshot)),
      );
      return without === '=' && empty === '='
        ? ''
        : `  ${field}: ${without}${empty === without ? '' : ` | ${empty}`}\n`;
    })
    .join('');
}

/** Lists the parts of the checkpoint that the line has changed. */
function changedState(before: unknown, after: unknown): string {
  const [old, state] = [before, after].map((one) => (one as { state: Record<string, unknown> }).state);
  const changed = Object.keys({ ...old, ...state }).filter(
    (key) => JSON.stringify(old![key]) !== JSON.stringify(state![key]),
  );
  return changed.length === 0
    ? ''
    : `  state: ${changed.map((key) => `${key}=${JSON.stringify(state![key])}`).join(' ')}\n`;
}

it('lines give the records in the snapshot, or dead letters if a part is missing', async () => {
  const written = logs.map((lines) => {
    const decoder = fabricLog.create({ fallbackName: 'node' });
    const told = lines.map((line) => {
      const before: unknown = JSON.parse(JSON.stringify(decoder.snapshot()));
      const whole = toldBy(line, before);
      decoder.line(entryOf(line));
      const after = changedState(before, decoder.snapshot());
      return `${line.name}: ${line.msg.slice(0, 160).replaceAll('\n', '␊')}\n  ${withoutWords(line, before, whole)} ${whole}\n${withoutFields(line, before, whole)}${after}`;
    });
    return told.join('');
  });
  await expect(written.join('\n')).toMatchFileSnapshot(`${FOLDER}outcomes.txt`);
});

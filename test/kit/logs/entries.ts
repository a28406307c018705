import { isDeepStrictEqual } from 'node:util';
import type { FtlFields } from '#trace/record/record.ts';
import { asConsole } from './consoleFormat.ts';
import { decodeFabric } from './recordedLogs.ts';

/** A full transaction ID. */
export const ID = `${'a'.repeat(63)}1`;

/** Builds JSON entries of one logger, a millisecond apart. They cover lines that the recordings lack, worded as in Fabric's sources. */
export function entries(
  name: string,
  list: readonly (readonly [message: string, fields?: Record<string, unknown>, caller?: string])[],
): string[] {
  return list.map(([msg, fields, caller], index) =>
    JSON.stringify({
      level: 'warn',
      ts: 1795220418 + index / 1000,
      name,
      caller: caller ?? 'x/y.go:1',
      msg,
      ...fields,
    }),
  );
}

/** Decodes lines, and returns their records without the fields that all such records share. Dead letters are included. */
export function ftlOf(lines: readonly string[]): Partial<FtlFields>[] {
  const { records, dead } = decodeFabric(lines);
  if (dead.length > 0) {
    throw new Error(`${dead[0]?.code}: ${dead[0]?.reason}`);
  }
  // Drop the records of unrecognised warnings, because `entries` writes every line as a warning.
  return records
    .filter(({ ftl }) => ftl.event !== 'unrecognised')
    .map(({ ftl: { version: _version, source: _source, ...rest } }) => rest);
}

/** Decodes lines as JSON and in each console format, and returns their records. */
export function ftlOfAllFormats(lines: readonly string[]): Partial<FtlFields>[] {
  const said = ftlOf(lines);
  for (const order of ['2.2', '2.5'] as const) {
    const printed = lines.flatMap((line) => asConsole(line, order, false).split('\n'));
    if (!isDeepStrictEqual(ftlOf(printed), said)) {
      throw new Error(`the console of ${order} says ${JSON.stringify(ftlOf(printed))}, JSON ${JSON.stringify(said)}`);
    }
  }
  return said;
}

import { dirname } from 'node:path';
import { z } from 'zod';
import { ConfigError } from './loadOptions.ts';
import { flagName, type OptionKey } from './options.ts';
import { parseSettings } from './parseSettings.ts';
import { readText } from '#base/readText.ts';

/** An option whose value is a list in the configuration file, or the path of a file with the list. */
export interface ListOption {
  readonly key: OptionKey;
  readonly value: string | readonly unknown[];
}

/** Describes where the list is defined, for error messages. */
export function placeOf({ key, value }: ListOption): string {
  return typeof value === 'string' ? `--${flagName(key)} ${value}` : `${key} in the configuration file`;
}

/** Base folder for relative paths in the list. */
export function folderOf({ value }: ListOption): string {
  return typeof value === 'string' ? dirname(value) : '.';
}

/**
 * @param expected completes the sentence "must contain …"
 * @throws ConfigError which names the file, the entry and the key
 */
export function readEntries<T extends z.ZodType>(option: ListOption, entry: T, expected: string): z.output<T>[] {
  const { key, value } = option;
  const found = z.array(entry).safeParse(typeof value === 'string' ? readList(key, value) : value);
  if (found.success) {
    return found.data;
  }
  const [issue] = found.error.issues;
  const path = issue?.path.map((part) => (typeof part === 'number' ? `entry ${part + 1}` : String(part))).join(', ');
  throw new ConfigError(
    `${placeOf(option)}: ${path === '' ? `must contain ${expected}` : `${path}: ${issue?.message}`}.`,
  );
}

/** The list may also be under the option's key, as in the configuration file. */
function readList(key: OptionKey, file: string): unknown {
  try {
    const content: unknown = parseSettings(readText(file));
    return typeof content === 'object' && content !== null && key in content
      ? (content as Record<string, unknown>)[key]
      : content;
  } catch (cause) {
    throw new ConfigError(`--${flagName(key)} ${file}: cannot read the file: ${(cause as Error).message}`, {
      cause,
      file,
    });
  }
}

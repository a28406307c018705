import { EncodingError } from '#base/decodeText.ts';
import { readText } from '#base/readText.ts';
import { ConfigError } from './loadOptions.ts';
import { flagName, type OptionKey } from './options.ts';

/**
 * Reads the file that an option refers to.
 * @throws ConfigError
 */
export function readOptionFile(key: OptionKey, path: string): string {
  try {
    return readText(path);
  } catch (error) {
    // A key or certificate in DER is the likeliest file that is not text at all.
    const hint = error instanceof EncodingError ? ', or as PEM if it is a key or certificate' : '';
    throw new ConfigError(`--${flagName(key)}: cannot read ${path}: ${(error as Error).message}${hint}`, {
      cause: error,
    });
  }
}

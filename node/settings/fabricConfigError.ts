import { CodedError } from '#base/codedError.ts';

/**
 * - `no_folder`: FABRIC_CFG_PATH is not a folder;
 * - `unreadable`: the file cannot be read or is not valid YAML;
 * - `bad_value`: a value has the wrong type;
 * - `refused`: a valid value selects a feature that FTL does not support;
 * - `missing_file`: a file that a key refers to cannot be read.
 */
export type FabricConfigErrorCode = 'no_folder' | 'unreadable' | 'bad_value' | 'refused' | 'missing_file';

export class FabricConfigError extends CodedError<FabricConfigErrorCode> {
  override readonly name = 'FabricConfigError';
}

export function badValue(message: string, options?: ErrorOptions): FabricConfigError {
  return new FabricConfigError('bad_value', message, options);
}

import { dirname } from 'node:path';
import { parse } from 'yaml';
import { ConfigError, readSettingsFile } from './loadOptions.ts';

/** Nodes to pull blocks from. The collector validates the entries. */
export interface DeliverList {
  readonly targets: unknown;
  /** Base folder for relative paths in the list. */
  readonly folder: string;
}

/**
 * Accepts a list in `ftl.yaml`, or the path of a file with the list, optionally under the key `deliver`.
 * @throws ConfigError if the file cannot be read or does not contain a list
 */
export function readDeliver(option: string | readonly unknown[]): DeliverList {
  if (typeof option !== 'string') {
    return { targets: option, folder: '.' };
  }
  if (option === '') {
    return { targets: [], folder: '.' };
  }
  const content = readSettingsFile('deliver', option, parse);
  const targets = typeof content === 'object' && content !== null && 'deliver' in content ? content.deliver : content;
  if (!Array.isArray(targets)) {
    throw new ConfigError(`${option} must contain a list of nodes, each with address, mspId and msp.`, {
      file: option,
    });
  }
  return { targets, folder: dirname(option) };
}

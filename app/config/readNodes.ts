import { parse } from 'yaml';
import { ConfigError, readSettingsFile } from './loadOptions.ts';

/**
 * Reads the list of nodes in `nodes.yaml`, optionally under the key `nodes`. The collector validates the entries.
 * @throws ConfigError if the file cannot be read or does not contain a list
 */
export function readNodes(path: string): readonly unknown[] {
  const content = readSettingsFile('nodes', path, parse);
  const nodes = typeof content === 'object' && content !== null && 'nodes' in content ? content.nodes : content;
  if (!Array.isArray(nodes)) {
    throw new ConfigError(`${path} must contain a list of nodes, each with name, msp and kind.`, { file: path });
  }
  return nodes;
}

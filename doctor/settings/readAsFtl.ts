import { dirname } from 'node:path';
import { CORE_KEYS } from '#node/settings/coreKeys.ts';
import { FabricConfig } from '#node/settings/fabricConfig.ts';
import type { KeySpec, KeyTable } from '#node/settings/keySpec.ts';
import { ORDERER_KEYS } from '#node/settings/ordererKeys.ts';
import { readValue } from '#node/settings/values.ts';
import { variableOf } from '#trace/releases/goKeys.ts';
import { scalarText } from '../files/readFile.ts';
import { CONFIG_NAMES, type NodeKind, type NodeSource } from '../nodes/nodeSource.ts';
import { isUnresolved } from '../nodes/variables.ts';
import type { Objection, Reading, Setting } from './reading.ts';

export const FTL_KEYS: Record<NodeKind, KeyTable> = { peer: CORE_KEYS, orderer: ORDERER_KEYS };

/** FTL's nodes resolve paths on this machine, which does not suit a check. */
const AS_WRITTEN = { path: 'text', paths: 'texts' } as Readonly<Record<string, KeySpec['kind'] | undefined>>;

/**
 * The table for reading values as they are written. FTL's nodes stop at the first bad value, but a check goes on. The wildcard of the
 * gossip section would hide misspelt keys.
 */
const asWritten = (keys: KeyTable): KeyTable =>
  Object.fromEntries(
    Object.entries(keys)
      .filter(([key]) => key !== 'peer.gossip.*')
      .map(([key, { kind }]): [string, KeySpec] => [
        key,
        {
          kind: kind === 'structure' ? kind : kind === 'texts' || kind === 'paths' ? 'texts' : 'text',
          fallback: null,
          state: 'used',
          isSecret: true,
        },
      ]),
  );
const WRITTEN_KEYS = { peer: asWritten(FTL_KEYS.peer), orderer: asWritten(FTL_KEYS.orderer) };

const unknown = (name: string, written: unknown, isVariable: boolean): Objection[] =>
  written === null ? [] : [{ type: 'unknown', name, written, isVariable, stops: false }];

/** Works out a node's settings as FTL's own nodes do. @throws FabricConfigError */
export function readAsFtl({ kind, file, configFile, variables }: NodeSource): Reading {
  const config = FabricConfig.load({
    name: CONFIG_NAMES[kind],
    keys: WRITTEN_KEYS[kind],
    environment: Object.fromEntries(variables.entries().map(([name, { value }]) => [name, value])),
    workingFolder: dirname(file),
    file: configFile,
  });
  const objections = [
    ...config.unknownVariables.flatMap((name) => unknown(name, variables.get(name)!.value, true)),
    ...[...config.unknownKeys].flatMap(([name, written]) => unknown(name, written, false)),
  ];
  const settings = new Map<string, Setting>();
  for (const [key, spec] of Object.entries(FTL_KEYS[kind]).filter(([name]) => !name.endsWith('*'))) {
    const given = config.get(key, WRITTEN_KEYS[kind][key]!.kind);
    const written = given ?? spec.fallback;
    if (written === null) {
      continue;
    }
    const variable = variableOf(kind, key);
    const isVariable = (variables.get(variable)?.value ?? '') !== '';
    const isOpen = typeof written === 'string' && isUnresolved(written);
    const read = isOpen ? written : readValue(AS_WRITTEN[spec.kind] ?? spec.kind, written, '');
    if (read === null) {
      const name = isVariable ? variable : key;
      objections.push({ type: 'value', name, isVariable, written, stops: true, key, kind: spec.kind });
    }
    const value = typeof read === 'number' ? scalarText(written) : read;
    settings.set(key, { value, from: given === null ? 'default' : isVariable ? 'variable' : 'file' });
  }
  return { release: null, settings, objections };
}

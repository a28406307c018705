import { recordedSettings } from '#trace/record/recordedSettings.ts';

const PREFIXES = { peer: 'CORE_', orderer: 'ORDERER_' } as const;

export type Environment = Readonly<Record<keyof typeof PREFIXES, readonly string[]>>;

/** A second underscore belongs to the key, as in `chaincode.system._lifecycle`. */
const keyOf = (name: string): string => name.toLowerCase().replaceAll(/_(_?)/g, '.$1');

/**
 * The settings that variables give a peer and an orderer, as `name=value` and without secrets. As in Fabric, the last variable of a name
 * counts, and an empty one is ignored.
 */
export function environmentOf(variables: Iterable<readonly [name: string, value: string]>): Environment {
  const given = [...new Map(variables)].filter(([, value]) => value !== '');
  const settingsOf = (prefix: string) =>
    recordedSettings(
      given.flatMap(([name, value]) =>
        name.startsWith(prefix) ? [[keyOf(name.slice(prefix.length)), value] as const] : [],
      ),
    ).toSorted();
  return { peer: settingsOf(PREFIXES.peer), orderer: settingsOf(PREFIXES.orderer) };
}

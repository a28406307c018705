import type { Restriction } from './keySpec.ts';
import { fieldsOf } from './values.ts';

/** `lscc` is missing because this peer never runs it. */
const SYSTEM_CHAINCODES = ['_lifecycle', 'cscc', 'qscc'];
/** Fabric takes any other value as disabled (core/chaincode/config.go). */
const ENABLED = /^\s*(?:true|t|1|enabled?|yes)\s*$/i;
const isDisabled = (values: ReadonlyMap<string, unknown>, name: string) => !ENABLED.test(String(values.get(name)));

/** Checks a list of handlers. A name that is not built into Fabric is a handler that the operator has compiled into a Go peer. */
export const otherHandlersThan =
  (builtIn: readonly { readonly name: string }[]): Restriction =>
  (config, key) =>
    [config.get(key, 'structure') ?? []].flat().flatMap((handler: unknown) => {
      const fields = fieldsOf(handler);
      const isBuiltIn = !fields.get('library') && builtIn.some(({ name }) => name === fields.get('name'));
      return isBuiltIn ? [] : [`does not run ${JSON.stringify(handler)}`];
    });

/** For `escc` and `vscc`. Other plugins need no check, because a peer that lacks such a plugin neither endorses nor commits. */
export const replacementOf =
  (plugin: string, builtIn: string, { loadsLibrary }: { readonly loadsLibrary: boolean }): Restriction =>
  (config, key) => {
    const given = new Map<string, unknown>();
    for (const [rest, value] of config.below(key)) {
      const [name, field] = rest.toLowerCase().split('.');
      if (name === plugin) {
        fieldsOf(field === undefined ? value : { [field]: value }).forEach((one, part) => given.set(part, one));
      }
    }
    const wanted = given.get('library') || given.get('name') || builtIn;
    const isApplied = given.get('library') ? loadsLibrary : wanted === builtIn;
    return isApplied ? [] : [`does not replace ${plugin} by ${JSON.stringify(wanted)}`];
  };

/** Finds the system chaincodes that the settings disable. The map is an allowlist, so Fabric also disables those that it omits. */
export const disabledSystemChaincodes: Restriction = (config, key) => {
  const listed = config.get(key, 'structure');
  // Let `lscc` stand in for `_lifecycle`, because the files of Fabric 1.4 list only that predecessor.
  const allowed = new Map<string, unknown>([['_lifecycle', fieldsOf(listed).get('lscc')], ...fieldsOf(listed)]);
  // Restore the underscore of `_lifecycle`, which was read as a dot in the name of an environment variable.
  const single = new Map(Array.from(config.below(key), ([name, one]) => [name.toLowerCase().replace('.', '_'), one]));
  return SYSTEM_CHAINCODES.filter(
    (name) => (listed !== null && isDisabled(allowed, name)) || (single.has(name) && isDisabled(single, name)),
  ).map((name) => `does not disable ${name}`);
};

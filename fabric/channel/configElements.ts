import { hasChecksOf, type RuleSet } from '#fabric/validation/ruleSets.ts';
import { ChannelError } from './channelError.ts';
import type { ConfigGroup, ConfigPolicy, ConfigValue } from './configGroup.ts';

const MAX_NAME = 249;
/** Fabric's limit since 3.1.6, for a configuration and for each set of an update. */
const MAX_ELEMENTS = 100_000;

/** One element of a configuration, with its own version and modification policy. */
export type ConfigElement = {
  /** Names of the groups that contain it, from the root. A group's own name is not included. */
  readonly parents: readonly string[];
  readonly name: string;
} & (
  | { readonly kind: 'Group'; readonly content: ConfigGroup }
  | { readonly kind: 'Value'; readonly content: ConfigValue }
  | { readonly kind: 'Policy'; readonly content: ConfigPolicy }
);

/** Elements by path, e.g. `[Value] /Channel/Orderer/BatchSize`. */
export type ConfigElements = ReadonlyMap<string, ConfigElement>;

const ROOT = 'Channel';
/** If this value is present, empty modification policies are filled in: see `groupOf`. */
const ORDERER_CAPABILITIES = '[Value] /Channel/Orderer/Capabilities';
const NEW_MOD_POLICY = 'Admins';

/**
 * All elements of a configuration, or of a read or write set; none if it is null (Fabric, `configtx/configmap.go`).
 * @throws ChannelError `bad_name`
 */
export function elementsOf(root: ConfigGroup | null): Map<string, ConfigElement> {
  const elements = new Map<string, ConfigElement>();
  const add = (element: ConfigElement): void => {
    const path = elementPath(element.kind, [...element.parents, element.name]);
    checkElementName(element.name, path);
    elements.set(path, element);
  };
  const walk = (group: ConfigGroup, parents: readonly string[], name: string): void => {
    add({ kind: 'Group', parents, name, content: group });
    const path = [...parents, name];
    for (const [key, child] of group.groups) {
      walk(child, path, key);
    }
    for (const [key, content] of group.values) {
      add({ kind: 'Value', parents: path, name: key, content });
    }
    for (const [key, content] of group.policies) {
      add({ kind: 'Policy', parents: path, name: key, content });
    }
  };
  if (root !== null) {
    walk(root, [], ROOT);
  }
  return elements;
}

/** Our name of each counted part, and how Fabric's refusal of it begins. */
const PARTS = {
  whole: ['the configuration', 'initializing configtx manager failed: error converting config to map'],
  read: ['the read set', 'error authorizing update: error mapping ReadSet'],
  write: ['the write set', 'error authorizing update: error mapping WriteSet'],
} as const;

/** @returns null if the rules allow that many elements */
export function sizeRefusal({ size }: ConfigElements, part: keyof typeof PARTS, rules: RuleSet): ChannelError | null {
  const [what, context] = PARTS[part];
  return size > MAX_ELEMENTS && hasChecksOf(rules, '3.1.6')
    ? new ChannelError(
        'too_large',
        null,
        `${what} has ${size} groups, values and policies, more than ${MAX_ELEMENTS}`,
        {
          words: `${context}: config contains more than the maximum supported ${MAX_ELEMENTS} entries`,
          isNewRule: true,
        },
      )
    : null;
}

/**
 * Builds a configuration from elements: every group with the members that it names, each from the map.
 * @throws ChannelError `incomplete_write_set`
 */
export function groupOf(elements: ConfigElements): ConfigGroup {
  const setModPolicies = elements.has(ORDERER_CAPABILITIES);
  const modPolicyOf = (modPolicy: string): string => (modPolicy === '' && setModPolicies ? NEW_MOD_POLICY : modPolicy);
  const find = <K extends ConfigElement['kind']>(
    kind: K,
    names: readonly string[],
  ): Extract<ConfigElement, { kind: K }> => {
    const path = elementPath(kind, names);
    const found = elements.get(path);
    if (found === undefined) {
      throw new ChannelError('incomplete_write_set', path, 'is listed in its group, but missing');
    }
    return found as Extract<ConfigElement, { kind: K }>;
  };
  // Release 1.0 omitted modification policies by mistake, so that the elements could not be changed. From the ordering service's first
  // capability on, every update sets them (FAB-5309, FAB-6080).
  const build = (names: readonly string[]): ConfigGroup => {
    const group = find('Group', names).content;
    return {
      version: group.version,
      groups: each(group.groups.keys(), (key) => build([...names, key])),
      values: each(group.values.keys(), (key) => {
        const { content } = find('Value', [...names, key]);
        return { ...content, modPolicy: modPolicyOf(content.modPolicy) };
      }),
      policies: each(group.policies.keys(), (key) => {
        const { content } = find('Policy', [...names, key]);
        return { ...content, modPolicy: modPolicyOf(content.modPolicy) };
      }),
      modPolicy: modPolicyOf(group.modPolicy),
      unknown: group.unknown,
    };
  };
  return build([ROOT]);
}

/**
 * Letters, digits, dots and dashes, at most 249, and neither `.` nor `..`.
 * @throws ChannelError `bad_name`
 */
export function checkElementName(name: string, path: string): void {
  if (name.length > MAX_NAME) {
    throw new ChannelError('bad_name', path.slice(0, 512), `the name has more than ${MAX_NAME} characters`);
  }
  if (name === '.' || name === '..' || !/^[a-zA-Z0-9.-]+$/u.test(name)) {
    throw new ChannelError('bad_name', path.slice(0, 512), `'${name}' is not a valid name`);
  }
}

/**
 * Lower-case letters, digits, dots and dashes after a letter, at most 249.
 * @throws ChannelError `bad_name`
 */
export function checkChannelId(channelId: string): void {
  if (channelId.length > MAX_NAME || !/^[a-z][a-z0-9.-]*$/u.test(channelId)) {
    throw new ChannelError('bad_name', null, `'${channelId.slice(0, 256)}' is not a valid channel name`);
  }
}

/** Fabric's notation for a path: kinds are padded to the same width. */
export function fabricPath(path: string): string {
  return path.replace(/^\[(?:Group|Value)\] /, '$& ');
}

function elementPath(kind: ConfigElement['kind'], names: readonly string[]): string {
  return `[${kind}] /${names.join('/')}`;
}

function each<T>(keys: Iterable<string>, make: (key: string) => T): ReadonlyMap<string, T> {
  return new Map(Array.from(keys, (key) => [key, make(key)]));
}

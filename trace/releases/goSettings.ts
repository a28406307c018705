import { getOrMake } from '#base/getOrMake.ts';
import { parseGoDuration, printGoDuration } from '#base/goDuration.ts';
import { codeDefaults, sampleValues } from './goDefaults.ts';
import { distinctReleases, type GoKey, type GoKind, type GoRole, keysOfRelease } from './goKeys.ts';
import { isAtLeast } from './release.ts';

/** A key of `core.yaml` or `orderer.yaml` that has a single value. Values are spelled by `canonicalValue`. */
export interface GoSetting {
  /** As in Fabric's sample files. */
  readonly name: string;
  readonly kind: GoKind;
  /** The value in the release's sample file. Absent if the file gives none. */
  readonly sample?: string;
  /** What Go's code uses if neither the file nor a variable has the key. Absent if FTL does not know it. */
  readonly fallback?: string;
  /** The first release that has the key, such as `3.1.6` or `2.4`. Absent if all releases have it. */
  readonly since?: string;
}

const SIZE = /^(\d+)\s*([kmg])b?$/i;
const NOT_SCALAR: ReadonlySet<GoKind> = new Set(['texts', 'paths', 'structure']);
/** The orderer prints its decoded settings, in which a key without a value has the zero of its type. */
const ZERO: Partial<Record<GoKind, string>> = { count: '0', port: '0', number: '0', size: '0', duration: '0s' };

/**
 * One spelling for each value, which is that of the orderer's start-up dump: `60s` becomes `1m0s`, `1 MB` becomes `1048576`, and `True`
 * becomes `true`. The peer prints values as they were written. A text that Go cannot convert stays as it is.
 */
export function canonicalValue(kind: GoKind, text: string): string {
  switch (kind) {
    case 'duration': {
      const ns = parseGoDuration(/^-?\d+$/.test(text) ? `${text}ns` : text);
      return ns === null ? text : printGoDuration(ns);
    }
    case 'size': {
      const [, count, unit] = SIZE.exec(text) ?? [];
      return unit === undefined ? text : String(Number(count) * 1024 ** ('kmg'.indexOf(unit.toLowerCase()) + 1));
    }
    case 'switch':
      return /^(?:1|t|true)$/i.test(text) ? 'true' : /^(?:0|f|false)$/i.test(text) ? 'false' : text;
    default:
      return text;
  }
}

function settingsOfRelease(role: GoRole, release: string): ReadonlyMap<string, GoSetting> {
  const [sample, code] = [sampleValues(role, release), codeDefaults(role, release)];
  const settingOf = ({ name, kind, first }: GoKey): GoSetting => {
    const spelt = (value: unknown) =>
      typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
        ? canonicalValue(kind, String(value))
        : undefined;
    const isDecoded = role === 'orderer' && !/^Consensus\.|\.BCCSP\./.test(name);
    const zero = kind === 'switch' ? 'false' : isDecoded ? (ZERO[kind] ?? '') : undefined;
    return withValues(
      { name, kind },
      { sample: spelt(sample[name]), fallback: spelt(code[name]) ?? zero, since: first },
    );
  };
  return new Map(
    keysOfRelease(role, release)
      .filter(({ kind }) => !NOT_SCALAR.has(kind))
      .map((key) => [key.name.toLowerCase(), settingOf(key)]),
  );
}

const withValues = (
  { name, kind }: GoSetting,
  values: Record<'sample' | 'fallback' | 'since', string | undefined>,
): GoSetting => ({ name, kind, ...Object.fromEntries(Object.entries(values).filter(([, one]) => one !== undefined)) });

/** Keeps a value only if all releases have the key and agree on the value. */
function agreed(tables: readonly ReadonlyMap<string, GoSetting>[]): ReadonlyMap<string, GoSetting> {
  return new Map(
    tables
      .flatMap((table) => [...table])
      .map(([key, setting]) => {
        const common = (field: 'sample' | 'fallback') =>
          tables.every((table) => table.get(key)?.[field] === setting[field]) ? setting[field] : undefined;
        return [
          key,
          withValues(setting, { sample: common('sample'), fallback: common('fallback'), since: setting.since }),
        ];
      }),
  );
}

/** By role and known releases, so its size does not depend on what nodes have logged. */
const tables = new Map<string, ReadonlyMap<string, GoSetting>>();

/**
 * The settings of a release, by their names in lower case. An unknown release, or a line such as `3.1`, has the keys of all releases from
 * 2.2 on that it may be, and only the values on which they agree. A release that is newer than FTL knows has those of the nearest known
 * one, which is a guess (see `isNewerThanKnown`).
 */
export function goSettingsOf(role: GoRole, release: string | undefined): ReadonlyMap<string, GoSetting> {
  const releases = distinctReleases(release);
  return getOrMake(tables, `${role} ${releases.join()}`, () => {
    const described = releases.filter((one) => isAtLeast(one, '2.2'));
    // The defaults of older releases were not examined.
    return agreed(
      described.length > 0
        ? described.map((one) => settingsOfRelease(role, one))
        : [settingsOfRelease(role, releases.at(-1)!), new Map()],
    );
  });
}

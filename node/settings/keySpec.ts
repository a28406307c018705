/** The type of a key's value. */
export type KeyKind =
  | 'text'
  | 'switch'
  | 'count'
  /** Like `count`, but it may be negative, which turns a limit off. */
  | 'integer'
  | 'number'
  /** A duration in Go's format, such as `30s`, `1m30s` or `500ms`. A bare number is in nanoseconds. */
  | 'duration'
  /** A number of bytes, optionally with a unit: KB, MB, GB (or K, M, G), in powers of 1024. */
  | 'size'
  /** A path relative to the folder of the configuration file. */
  | 'path'
  /** A list in YAML; separated by commas or spaces in an environment variable. */
  | 'texts'
  | 'paths'
  /** A list or map that other code parses. An environment variable contains it as YAML. */
  | 'structure';

/**
 * How the node handles a key.
 *
 * - `used`: as in Fabric;
 * - `no effect`: accepted but ignored, for the reason in `note`;
 * - `refused`: the node does not start with a value other than the default, because it does not support it.
 */
export type KeyState = 'used' | 'no effect' | 'refused';

/**
 * Finds the parts of a value that would restrict access in Fabric, and that this node does not apply.
 * @param key without the `.*` of a section
 * @returns for each, the rest of the sentence "FTL …"
 */
export type Restriction = (
  config: { get(key: string, kind: 'structure'): unknown; below(section: string): ReadonlyMap<string, unknown> },
  key: string,
) => readonly string[];

export interface KeySpec {
  readonly kind: KeyKind;
  /** The default in YAML; null for none. */
  readonly fallback: unknown;
  /** The default that applies instead if the file was written for Go's peer, whose own default differs from its sample file. */
  readonly goFallback?: unknown;
  readonly state: KeyState;
  readonly note?: string;
  /** Errors do not show the value. */
  readonly isSecret?: true;
  /** An ignored restriction prevents the node from starting, unless `ftl.acceptIgnored` lists this key. */
  readonly restriction?: Restriction;
}

/**
 * Specifications by the key's name in Fabric's sample files, with dots between the parts. A name that ends in `.*` covers a whole section.
 */
export type KeyTable = Readonly<Record<string, KeySpec>>;

const make =
  (state: KeyState) =>
  (kind: KeyKind, fallback: unknown, note?: string): KeySpec => ({
    kind,
    fallback,
    state,
    ...(note === undefined ? {} : { note }),
  });

export const used = make('used');
export const noEffect = make('no effect');
export const refused = make('refused');
export const secret = (note?: string): KeySpec => ({ ...used('text', null, note), isSecret: true });

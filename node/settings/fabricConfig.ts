import { readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { parseDocument } from 'yaml';
import { readText } from '#base/readText.ts';
import { flatSettings, recordedSettings } from '#trace/record/recordedSettings.ts';
import { FabricConfigError, badValue } from './fabricConfigError.ts';
import type { KeyKind, KeySpec, KeyTable } from './keySpec.ts';
import { fromEnvironment, type KindValues, readValue } from './values.ts';

export interface FabricConfigOptions {
  /** The name of the file, and in upper case the prefix of the environment variables. */
  readonly name: 'core' | 'orderer';
  readonly keys: KeyTable;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Searched before `/etc/hyperledger/fabric` if FABRIC_CFG_PATH is not set. */
  readonly workingFolder: string;
  /** The file to read instead of searching for one; null for none. */
  readonly file?: string | null;
}

/** The configuration folder of Fabric's packages. */
const OFFICIAL_FOLDER = '/etc/hyperledger/fabric';
const ACCEPT_IGNORED = 'ftl.acceptIgnored';
/** Go's peer joins no channel without this section. Files for FTL's peer, such as those of local networks, do not need it. */
const REQUIRED_BY_GO = 'chaincode.system';

/**
 * A node's configuration. Environment variables override Fabric's YAML file, which overrides Fabric's defaults. As in Fabric, names of keys
 * are not case-sensitive.
 */
export class FabricConfig {
  /** Path of the file; null if there is none. */
  readonly file: string | null;
  /** Warnings for the operator, such as unknown keys or a missing file. */
  readonly warnings: readonly string[];
  /** Keys and sections with a non-default value that have no effect on this node. */
  readonly withoutEffect: readonly string[];
  /** The keys of the file that the table lacks, with their values. */
  readonly unknownKeys = new Map<string, unknown>();
  readonly unknownVariables: string[] = [];
  readonly #values: ReadonlyMap<string, unknown>;
  readonly #keys: KeyTable;
  readonly #folder: string;
  readonly #prefix: string;
  readonly #isWrittenForGo: boolean;

  /** @throws FabricConfigError `no_folder`, `unreadable`, `bad_value`, `refused` */
  static load(options: FabricConfigOptions): FabricConfig {
    return new FabricConfig(options);
  }

  private constructor({ name, keys, environment, workingFolder, file }: FabricConfigOptions) {
    const found =
      file === undefined
        ? findFile(`${name}.yaml`, environment['FABRIC_CFG_PATH'], workingFolder)
        : { file, folder: file === null ? workingFolder : dirname(file) };
    this.file = found.file;
    this.#folder = found.folder;
    this.#keys = keys;
    this.#prefix = name.toUpperCase();
    const names = new KeyIndex(keys);
    const warnings: string[] = [];
    const values = new Map<string, unknown>();
    if (found.file === null) {
      warnings.push(
        `${name}.yaml not found in ${found.folder}, using Fabric's defaults (set FABRIC_CFG_PATH to select another folder)`,
      );
    } else {
      this.#readFile(found.file, names, values, warnings);
    }
    this.#isWrittenForGo = values.has(REQUIRED_BY_GO);
    for (const [variable, text] of Object.entries(environment)) {
      // Ignore empty variables, as viper and the orderer do.
      if (variable.startsWith(`${this.#prefix}_`) && text !== undefined && text !== '') {
        const key = names.ofVariable(variable.slice(this.#prefix.length + 1));
        if (key === null) {
          this.unknownVariables.push(variable);
          warnings.push(`unknown environment variable ${variable}`);
        } else {
          values.set(key.name, this.#fromEnvironment(variable, key, text));
        }
      }
    }
    this.#values = values;
    const withoutEffect: string[] = [];
    for (const [key, spec] of Object.entries(keys)) {
      if (key.endsWith('.*')) {
        const section = key.slice(0, -1);
        const isSet = [...values.keys()].some((given) => given.startsWith(section) && !(given in keys));
        if (spec.state === 'no effect' && isSet) {
          withoutEffect.push(section.slice(0, -1));
        }
      } else if (!this.#check(key, spec) && spec.state === 'no effect') {
        withoutEffect.push(key);
      }
    }
    this.warnings = [...warnings, ...this.#checkRestrictions()];
    this.withoutEffect = [...new Set(withoutEffect)];
  }

  /** @returns null if the file, the environment and Fabric's defaults have no value */
  get<K extends KeyKind>(key: string, _kind: K): KindValues[K] | null {
    const spec = this.#keys[key];
    if (spec === undefined || spec.kind !== _kind) {
      throw new TypeError(`${key} is not a key of kind ${_kind}`);
    }
    const value = this.#effective(key, spec);
    return value === null || value === undefined ? null : (readValue(spec.kind, value, this.#folder) as KindValues[K]);
  }

  /** The values that have an effect on the node, as `name=value` and without secrets, for the record of its start. */
  recorded(): string[] {
    const keys = Object.entries(this.#keys).filter(([, { state, isSecret }]) => state !== 'no effect' && !isSecret);
    return recordedSettings(
      keys.flatMap(([key, spec]) =>
        key.endsWith('.*')
          ? flatSettings(key.slice(0, -2), Object.fromEntries(this.below(key.slice(0, -2))))
          : flatSettings(key, this.#effective(key, spec)),
      ),
    );
  }

  #effective(key: string, spec: KeySpec): unknown {
    const given = this.#values.get(key);
    const fallback = this.#isWrittenForGo ? (spec.goFallback ?? spec.fallback) : spec.fallback;
    return given === undefined || given === null || given === '' ? fallback : given;
  }

  /** Like `get`, for keys that must have a value. */
  value<K extends KeyKind>(key: string, kind: K): KindValues[K] {
    const value = this.get(key, kind);
    if (value === null) {
      throw badValue(`${key} needs a value (environment: ${this.#variable(key)})`);
    }
    return value;
  }

  /** Like `value`, for keys with a fixed set of values. */
  oneOf<const T extends string>(key: string, allowed: readonly T[]): T {
    const given = this.value(key, 'text');
    const found = allowed.find((one) => one === given);
    if (found === undefined) {
      throw badValue(`${key} is ${JSON.stringify(given)}, but must be ${allowed.join(' or ')}`);
    }
    return found;
  }

  /** Like `get`, for keys where 0 selects the default. @throws FabricConfigError `bad_value` for a negative value */
  positive(key: string, kind: 'count' | 'duration'): number | null {
    const value = this.get(key, kind);
    if (value !== null && value < 0) {
      throw badValue(`${key} must not be negative (environment: ${this.#variable(key)})`);
    }
    const fallback = this.#keys[key]?.fallback ?? null;
    return value === 0 ? (readValue(kind, fallback, this.#folder) as number | null) : value;
  }

  /** Returns the values of a section (a table key that ends in `.*`), by the rest of their names. */
  below(prefix: string): ReadonlyMap<string, unknown> {
    const found = new Map<string, unknown>();
    for (const [key, value] of this.#values) {
      if (key.startsWith(`${prefix}.`)) {
        found.set(key.slice(prefix.length + 1), value);
      }
    }
    return found;
  }

  /**
   * Reads the file that a key refers to.
   * @throws FabricConfigError `missing_file`, `bad_value`
   */
  read(key: string): Uint8Array {
    return this.#bytes(key, this.value(key, 'path'));
  }

  /**
   * Reads all files that a key refers to.
   * @throws FabricConfigError `missing_file`
   */
  readAll(key: string): readonly Uint8Array[] {
    return (this.get(key, 'paths') ?? []).map((path) => this.#bytes(key, path));
  }

  /** Resolves a path within a structured value, relative to the configuration folder. */
  path(path: string): string {
    return resolve(this.#folder, path);
  }

  /**
   * Reads a file whose path is within a structured value.
   * @throws FabricConfigError `missing_file`
   */
  readPath(key: string, path: string): Uint8Array {
    return this.#bytes(key, this.path(path));
  }

  #bytes(key: string, path: string): Uint8Array {
    try {
      return readFileSync(path);
    } catch (cause) {
      throw new FabricConfigError('missing_file', `${key}: cannot read ${path}: ${(cause as Error).message}`, {
        cause,
      });
    }
  }

  #readFile(file: string, names: KeyIndex, values: Map<string, unknown>, warnings: string[]): void {
    let content: unknown;
    try {
      const document = parseDocument(readText(file), { merge: true });
      if (document.errors[0] !== undefined) {
        throw document.errors[0];
      }
      warnings.push(...document.warnings.map((warning) => `${file}: ${withoutContent(warning)}`));
      content = document.toJS() ?? {};
    } catch (cause) {
      const { message, syscall } = cause as NodeJS.ErrnoException;
      const reason = syscall === undefined ? withoutContent(cause as Error) : message;
      throw new FabricConfigError('unreadable', `cannot read ${file}: ${reason}`);
    }
    if (typeof content !== 'object' || content === null || Array.isArray(content)) {
      throw new FabricConfigError('unreadable', `${file} contains no keys`);
    }
    const walk = (node: object, path: string): void => {
      for (const [part, value] of Object.entries(node)) {
        const written = path === '' ? part : `${path}.${part}`;
        const key = names.of(written);
        const isMap = value !== null && typeof value === 'object' && !Array.isArray(value);
        // Some keys have either a value or the key `File` below them.
        if (key !== null && !(isMap && `${key.name}.File` in this.#keys)) {
          values.set(key.name, value);
        } else if (isMap) {
          walk(value, written);
        } else if (!names.isSection(written)) {
          this.unknownKeys.set(written, value);
          warnings.push(`${file}: unknown key ${written}`);
        }
      }
    };
    walk(content, '');
  }

  #fromEnvironment(variable: string, { spec }: Key, text: string): unknown {
    try {
      return fromEnvironment(spec.kind, text);
    } catch (cause) {
      throw badValue(`${variable} is not valid YAML: ${(cause as Error).message}`, { cause });
    }
  }

  /** @returns whether the value is the default */
  #check(key: string, spec: KeySpec): boolean {
    const value = this.#values.get(key);
    if (value === undefined || value === null || value === '') {
      return true;
    }
    const read = readValue(spec.kind, value, this.#folder);
    if (read === null) {
      const shown = spec.isSecret ? '' : `${JSON.stringify(value)}, which is `;
      throw badValue(`${key} is ${shown}not a valid ${spec.kind} (environment: ${this.#variable(key)})`);
    }
    const isDefault = JSON.stringify(read) === JSON.stringify(readValue(spec.kind, spec.fallback, this.#folder));
    if (spec.state === 'refused' && !isDefault) {
      throw new FabricConfigError(
        'refused',
        `${key} is ${JSON.stringify(value)}, which FTL does not support: ${spec.note}`,
      );
    }
    return isDefault;
  }

  /** @returns a warning for each ignored restriction that the operator has accepted @throws FabricConfigError `refused` for others */
  #checkRestrictions(): string[] {
    const ignored = Object.entries(this.#keys).flatMap(([name, { restriction }]) => {
      const key = name.replace(/\.\*$/, '');
      const found = restriction?.(this, key) ?? [];
      return found.length === 0 ? [] : [{ key, text: `${key} can restrict access, but FTL ${found.join(' and ')}` }];
    });
    const refused = ignored.filter(
      ({ key }) => !this.value(ACCEPT_IGNORED, 'texts').some((one) => one.toLowerCase() === key.toLowerCase()),
    );
    if (refused.length > 0) {
      const variable = `${this.#variable(ACCEPT_IGNORED)}=${ignored.map(({ key }) => key).join(',')}`;
      throw new FabricConfigError(
        'refused',
        `${refused.map(({ text }) => text).join('. ')}. To start without the restriction, remove it or list its key in ${ACCEPT_IGNORED} (environment: ${variable})`,
      );
    }
    return ignored.map(({ text }) => `${text} (accepted by ${ACCEPT_IGNORED})`);
  }

  #variable(key: string): string {
    return `${this.#prefix}_${key.replaceAll('.', '_').toUpperCase()}`;
  }
}

/** The parser quotes the file after a colon and in further lines, and the file may have a password or a PIN. */
function withoutContent({ message }: Error): string {
  const [first = ''] = message.split(/:?\n/);
  return first.replace(/: .*?(?= at line \d+, column \d+$|$)/, '');
}

interface Key {
  readonly name: string;
  readonly spec: KeySpec;
}

/** Finds keys by name, ignoring case. */
class KeyIndex {
  readonly #exact = new Map<string, Key>();
  readonly #variables = new Map<string, Key>();
  readonly #below: { readonly lower: string; readonly name: string; readonly spec: KeySpec }[] = [];
  readonly #sections = new Set<string>();

  constructor(keys: KeyTable) {
    for (const [name, spec] of Object.entries(keys)) {
      if (name.endsWith('.*')) {
        const prefix = name.slice(0, -2);
        this.#below.push({ lower: prefix.toLowerCase(), name: prefix, spec });
        this.#addSections(`${prefix}.x`);
      } else {
        this.#exact.set(name.toLowerCase(), { name, spec });
        this.#variables.set(name.replaceAll('.', '_').toUpperCase(), { name, spec });
        this.#addSections(name);
      }
    }
  }

  of(written: string): Key | null {
    const lower = written.toLowerCase();
    const exact = this.#exact.get(lower);
    if (exact !== undefined) {
      return exact;
    }
    // Sections with known keys are read key by key, even if a wildcard also matches them.
    if (this.#sections.has(lower)) {
      return null;
    }
    const found = this.#below.find((one) => lower.startsWith(`${one.lower}.`));
    return found === undefined ? null : { name: found.name + written.slice(found.lower.length), spec: found.spec };
  }

  ofVariable(rest: string): Key | null {
    const upper = rest.toUpperCase();
    const exact = this.#variables.get(upper);
    if (exact !== undefined) {
      return exact;
    }
    const found = this.#below.find((one) => upper.startsWith(`${one.name.replaceAll('.', '_').toUpperCase()}_`));
    if (found === undefined) {
      return null;
    }
    // Variables do not preserve the case of names; viper uses lower case.
    const below = rest.slice(found.name.length).replaceAll('_', '.').toLowerCase();
    return { name: found.name + below, spec: found.spec };
  }

  /** Returns whether the name is a section. Sections without content are allowed. */
  isSection(written: string): boolean {
    return this.#sections.has(written.toLowerCase());
  }

  #addSections(name: string): void {
    const parts = name.toLowerCase().split('.');
    for (let count = 1; count < parts.length; count++) {
      this.#sections.add(parts.slice(0, count).join('.'));
    }
  }
}

function findFile(
  name: string,
  configured: string | undefined,
  workingFolder: string,
): { readonly file: string | null; readonly folder: string } {
  if (configured !== undefined && configured !== '') {
    const folder = resolve(workingFolder, configured);
    if (!isFolder(folder)) {
      throw new FabricConfigError('no_folder', `FABRIC_CFG_PATH is ${configured}, which is not a folder`);
    }
    return { file: isFile(join(folder, name)) ? join(folder, name) : null, folder };
  }
  for (const folder of [workingFolder, OFFICIAL_FOLDER]) {
    if (isFile(join(folder, name))) {
      return { file: join(folder, name), folder };
    }
  }
  return { file: null, folder: workingFolder };
}

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

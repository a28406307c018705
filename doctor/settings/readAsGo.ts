import { codeDefaults, OLD_NAMES, sampleValues } from '#trace/releases/goDefaults.ts';
import { covers, GO_KEYS, type GoKey, keysOfRelease, NEWER_YAML, variableOf } from '#trace/releases/goKeys.ts';
import { isAtLeast, isBefore } from '#trace/releases/release.ts';
import type { NodeKind } from '../nodes/nodeSource.ts';
import { isUnresolved, type Variables } from '../nodes/variables.ts';
import { goValue, isMap, isStreamLimit } from './goValues.ts';
import type { Content, GoYaml } from './goYaml.ts';
import type { Objection, Reading, Setting } from './reading.ts';

export interface GoInput {
  readonly kind: NodeKind;
  /** Null if the node has the sample file. */
  readonly content: GoYaml['content'];
  readonly variables: Variables;
  /** Whether the sample file gives the keys that `content` lacks, as it does for FTL's nodes. */
  readonly addsSample: boolean;
}

/** The orderer does not know the keys of these sections in advance, so it looks for variables only where its file has the key. */
const OPEN_SECTION = /^(?:General\.BCCSP|Consensus)\./;

/** The only key whose value the peer checks, instead of taking a bad one as zero. */
const STREAMS_KEY = 'peer.maxConcurrentStreams';

/** The orderer has a field for this variable, so it reads the variable, and then refuses it as an unknown key. */
const HIDDEN_VARIABLE = 'ORDERER_FILELEDGER_STATEDATABASE';

/** The sections around a key, outermost first. */
function sectionsOf(key: string): string[] {
  const parts = key.split('.');
  return parts.slice(1).map((_, index) => parts.slice(0, index + 1).join('.'));
}

/** Works out a node's settings as the Go node of one release does: its defaults, then its file, then its variables. */
export const readAsGo = (input: GoInput, release: string): Reading => new GoReading(input, release);

class GoReading implements Reading {
  readonly release: string;
  readonly settings = new Map<string, Setting>();
  objections: Objection[] = [];
  readonly #kind: NodeKind;
  readonly #keys: readonly GoKey[];
  /** By their names in lower case. */
  readonly #sections: ReadonlyMap<string, string>;
  /** The keys and sections that the node's file has, even if a key has no value. */
  readonly #inFile = new Set<string>();

  constructor({ kind, content, variables, addsSample }: GoInput, release: string) {
    this.release = release;
    this.#kind = kind;
    this.#keys = keysOfRelease(kind, release);
    this.#sections = new Map(this.#keys.flatMap(({ name }) => sectionsOf(name)).map((one) => [one.toLowerCase(), one]));
    if (content === null || addsSample) {
      this.#readSample();
    }
    if (content !== null) {
      this.#readSection(isAtLeast(release, NEWER_YAML[kind]) ? content.yaml12 : content.yaml11, '');
    }
    this.#readVariables(variables);
    this.#addDefaults();
  }

  #readSample(): void {
    const sample = sampleValues(this.#kind, this.release);
    for (const key of this.#keys) {
      const value = sample[key.name];
      const names = [...sectionsOf(key.name), ...(value === undefined ? [] : [key.name])];
      names.forEach((name) => this.#inFile.add(name));
      if (value !== undefined && value !== null) {
        this.settings.set(key.name, { value: this.#convert(key, value), from: 'default' });
      }
    }
  }

  #readSection(section: Content, prefix: string): void {
    const isOrderer = this.#kind === 'orderer';
    for (const [part, written] of Object.entries(section)) {
      const name = prefix + part;
      const lower = name.toLowerCase();
      // Only the peer splits a key at its dots.
      const isPath = isOrderer && part.includes('.') && !OPEN_SECTION.test(name);
      const key = isPath ? undefined : this.#keys.find((one) => one.name.toLowerCase() === lower);
      const inner = isPath ? undefined : this.#sections.get(lower);
      if (key !== undefined && this.#isSpelt(name, key.name)) {
        this.#inFile.add(key.name);
        this.#set(key, name, written, 'file');
      } else if (isMap(written) && (inner !== undefined || !isOrderer)) {
        this.#inFile.add(inner ?? name);
        if (inner !== undefined) {
          this.settings.set(inner, { value: written, from: 'file' });
        }
        this.#readSection(written, `${name}.`);
      } else if (inner !== undefined) {
        this.#refuseAsSection(inner, name, written, false);
      } else if (key !== undefined || isPath || !this.#keys.some((one) => covers(one.name.toLowerCase(), lower))) {
        // The orderer decodes its file strictly. From 2.3 on, it drops keys without a value first.
        if (written !== null || (isOrderer && isBefore(this.release, '2.3'))) {
          this.#objectToName(name, written, false);
        }
      }
    }
  }

  /** Up to 2.2, the peer ignores the case only in the first part of a key. */
  #isSpelt(written: string, key: string): boolean {
    return this.#kind === 'orderer' || isAtLeast(this.release, '2.3') || written.endsWith(key.slice(key.indexOf('.')));
  }

  #readVariables(variables: Variables): void {
    const prefix = variableOf(this.#kind, '');
    const keys = new Map(this.#keys.map((key) => [variableOf(this.#kind, key.name), key]));
    const sections = new Map(this.#sections.values().map((name) => [variableOf(this.#kind, name), name]));
    // An empty variable counts as not set, except for the peer of Fabric 3, where it clears the key.
    const readsEmpty = (name: string) => this.#kind === 'peer' && isAtLeast(this.release, '3') && keys.has(name);
    for (const [name, { value }] of variables.entries().filter(([one, set]) => set.value !== '' || readsEmpty(one))) {
      const [key, section] = [keys.get(name), sections.get(name)];
      const about = { name, isVariable: true, written: value, stops: false };
      if (this.#kind === 'peer' && name.startsWith('CORE_CHAINCODE_SYSTEM_')) {
        this.objections.push({ ...about, type: 'unread', needs: null });
      } else if (key !== undefined) {
        const needs = OPEN_SECTION.test(key.name) ? key.name : sectionsOf(key.name).at(-1)!;
        if (this.#kind === 'peer' || this.#inFile.has(needs)) {
          this.#set(key, name, value, 'variable');
        } else {
          this.objections.push({ ...about, type: 'unread', needs });
        }
      } else if (section !== undefined) {
        this.#refuseAsSection(section, name, value, true);
      } else if (name === HIDDEN_VARIABLE && isAtLeast(this.release, '3.1.6') && this.#inFile.has('FileLedger')) {
        this.objections.push({ ...about, type: 'unknown', stops: true });
      } else if (name.toUpperCase().startsWith(prefix) && !this.#isBelowKey(name)) {
        this.#objectToName(name, value, true);
      }
    }
  }

  /** Whether a variable sets a part of a section or structure whose keys the table does not list. */
  #isBelowKey(variable: string): boolean {
    return (
      variable === variable.toUpperCase() &&
      this.#keys.some(
        ({ name, kind }) =>
          kind === 'structure' && variable.startsWith(`${variableOf(this.#kind, name.replace('.*', ''))}_`),
      )
    );
  }

  #set(key: GoKey, name: string, written: unknown, from: 'file' | 'variable'): void {
    if (written === null) {
      return;
    }
    const isVariable = from === 'variable';
    // The node never converts a value of its file that a variable replaces.
    this.objections = this.objections.filter((one) => one.type !== 'value' || one.key !== key.name);
    // The shell may still replace the value, and the orderer reads `File: PATH` as that file's content.
    const isOpen = isVariable && typeof written === 'string' && isUnresolved(written);
    const isFromFile = this.#kind === 'orderer' && isMap(written) && ('File' in written || 'file' in written);
    const isStrict = key.name === STREAMS_KEY;
    const converted = isStrict && !isStreamLimit(written) ? undefined : this.#convert(key, written);
    const value = isOpen ? written : isFromFile ? null : converted;
    if (value === undefined) {
      const stops = isStrict || (this.#kind === 'orderer' && !OPEN_SECTION.test(key.name));
      this.objections.push({ type: 'value', name, isVariable, written, stops, key: key.name, kind: key.kind });
    }
    if (value === '' || (key.kind === 'port' && value === '0')) {
      this.settings.delete(key.name);
    } else {
      const zero = this.#kind === 'peer' && key.kind === 'switch' ? false : null;
      this.settings.set(key.name, { value: value ?? zero, from });
    }
  }

  #convert({ kind }: GoKey, written: unknown): unknown {
    return goValue(kind, written, this.#kind, this.release);
  }

  #refuseAsSection(key: string, name: string, written: unknown, isVariable: boolean): void {
    if (written === null || (isVariable && typeof written === 'string' && isUnresolved(written))) {
      return;
    }
    const isSeen = !isVariable || sectionsOf(key).every((one) => this.#inFile.has(one));
    const stops = this.#kind === 'orderer' && isSeen && !OPEN_SECTION.test(`${key}.`);
    this.objections.push({ type: 'value', name, isVariable, written, stops, key, kind: 'section' });
    // From 2.3 on, a peer's variable for a section hides what the file has in that section.
    if (this.#kind === 'peer' && isVariable && isAtLeast(this.release, '2.3')) {
      for (const [below, { from }] of this.settings) {
        if (below.startsWith(`${key}.`) && from !== 'variable') {
          this.settings.delete(below);
        }
      }
    }
  }

  #objectToName(name: string, written: unknown, isVariable: boolean): void {
    const about = { name, isVariable, written, stops: this.#kind === 'orderer' && !isVariable };
    const spelt = (key: string) => (isVariable ? variableOf(this.#kind, key) : key.toLowerCase());
    const wanted = isVariable ? name : name.toLowerCase();
    const span = GO_KEYS[this.#kind].find(
      (key) =>
        !this.#keys.includes(key) &&
        (covers(spelt(key.name), wanted) ||
          sectionsOf(key.name).some((one) => spelt(one) === wanted && !this.#sections.has(one.toLowerCase()))),
    );
    this.objections.push(
      span === undefined ? { ...about, type: 'unknown' } : { ...about, type: 'other release', span },
    );
  }

  #addDefaults(): void {
    const defaults = codeDefaults(this.#kind, this.release);
    for (const key of this.#keys.filter(({ name }) => !this.settings.has(name))) {
      const old = this.settings.get(OLD_NAMES[key.name] ?? '');
      const value = old?.value ?? defaults[key.name] ?? (key.kind === 'switch' ? false : undefined);
      if (value !== undefined) {
        this.settings.set(key.name, { value: this.#convert(key, value), from: 'default' });
      }
    }
  }
}

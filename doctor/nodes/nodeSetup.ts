import { basename, dirname } from 'node:path';
import { isLoopback } from '#base/address.ts';
import { nearest } from '#base/nearest.ts';
import { variableOf } from '#trace/releases/goKeys.ts';
import { isWithin, type ReleaseRange } from '#trace/releases/release.ts';
import { scalarText } from '../files/readFile.ts';
import type { Findings } from '../findings.ts';
import type { Reading, Setting } from '../settings/reading.ts';
import { type Readings, readSettings } from '../settings/readSettings.ts';
import { type Address, parseAddress } from '../tls/address.ts';
import type { Service } from '../compose/service.ts';
import type { NodeSource } from './nodeSource.ts';
import { isUnresolved } from './variables.ts';

/** The keys that peers and orderers have in common. */
export const COMMON_KEYS = {
  peer: {
    mspId: 'peer.localMspId',
    msp: 'peer.mspConfigPath',
    tls: 'peer.tls.enabled',
    bccsp: 'peer.BCCSP',
    ledger: 'peer.fileSystemPath',
  },
  orderer: {
    mspId: 'General.LocalMSPID',
    msp: 'General.LocalMSPDir',
    tls: 'General.TLS.Enabled',
    bccsp: 'General.BCCSP',
    ledger: 'FileLedger.Location',
  },
} as const;

/** A node's effective settings, each with the file that it comes from. */
export class NodeSetup {
  readonly source: NodeSource;
  /** How each program that may run the node reads its settings. */
  readonly readings: readonly Reading[];
  readonly #areDefaultsProven: boolean;
  readonly #assumed = new Map<string, Setting>();

  private constructor(source: NodeSource, { all, areDefaultsProven }: Readings) {
    this.source = source;
    this.readings = all;
    this.#areDefaultsProven = areDefaultsProven;
  }

  /** Null if the configuration cannot be read, which is reported. */
  static load(source: NodeSource, findings: Findings): NodeSetup | null {
    const readings = readSettings(source, findings);
    return readings === null ? null : new NodeSetup(source, readings);
  }

  get kind(): NodeSource['kind'] {
    return this.source.kind;
  }

  get keys() {
    return COMMON_KEYS[this.kind];
  }

  get name(): string {
    const { service, file } = this.source;
    const folder = basename(dirname(file));
    return service?.name ?? (this.kind === 'peer' ? this.given('peer.id') : null) ?? `the ${this.kind} in ${folder}`;
  }

  /** FTL's own nodes accept some settings that Go's nodes refuse. */
  get isFtl(): boolean {
    return this.readings[0]!.release === null;
  }

  /** Whether the node is Go's, and every release that it may run lies in the span. */
  runs(span: ReleaseRange): boolean {
    return this.readings.every(({ release }) => release !== null && isWithin(release, span));
  }

  /** Continues with the value that was meant, after an error about its spelling. So later checks do not report the same cause again. */
  assume(key: string, value: unknown): void {
    this.#assumed.set(key, { value, from: this.#setting(key)?.from === 'variable' ? 'variable' : 'file' });
  }

  /** Undefined if the key has no value. The value is null if the releases that the node may run disagree. */
  #setting(key: string): Setting | undefined {
    const all = this.readings.flatMap(({ settings }) => settings.get(key) ?? []);
    const given = all.filter(({ from }) => from !== 'default');
    const [first, ...others] = given.length > 0 ? given : all;
    // Lists and maps are the same in all releases that read them.
    const isAgreed = others.every(({ value }) => typeof value === 'object' || value === first!.value);
    return this.#assumed.get(key) ?? (first && { ...first, value: isAgreed ? first.value : null });
  }

  /** The effective value. Null if there is none, if it depends on the shell, or if the files do not decide it. */
  value(key: string): unknown {
    const value = this.#setting(key)?.value ?? null;
    return typeof value === 'string' && isUnresolved(value) ? null : value;
  }

  /** The value that the node takes from its file or variables, even if it depends on the shell. Null for a default. */
  given(key: string): string | null {
    const { value, from = 'default' } = this.#setting(key) ?? {};
    return from === 'default' ? null : (scalarText(value) ?? null);
  }

  /** Whether the key has no value for any program that may run the node. */
  lacks(key: string): boolean {
    return this.#setting(key) === undefined;
  }

  /** Whether the files prove the value. They prove a default only if they tell which file and program the node has. */
  isProven(key: string): boolean {
    const isGiven = (this.#setting(key)?.from ?? 'default') !== 'default';
    const count = this.readings.filter(({ settings }) => settings.has(key)).length;
    return isGiven || (this.#areDefaultsProven && (count === 0 || count === this.readings.length));
  }

  text(key: string): string | null {
    return scalarText(this.value(key)) ?? null;
  }

  isOn(key: string): boolean | null {
    const value = this.value(key);
    return typeof value === 'boolean' ? value : null;
  }

  /** Leaves out a default that the files do not prove. */
  list(key: string): readonly string[] {
    const value = this.#setting(key)?.value ?? [];
    return this.isProven(key) ? [value].flat().map(String) : [];
  }

  /** The folder of the private key, if it is not the MSP folder's. */
  get keystore(): string | null {
    return this.given(`${this.keys.bccsp}.SW.FileKeyStore.KeyStore`);
  }

  /** How an orderer gets its first channel, and the keys that say so. Fabric 2 and 3 still read the keys of Fabric 1. */
  get bootstrap() {
    const keyOf = (key: string, old: string) => {
      const isFromOld =
        this.given(key) === null && this.given(old) !== null && [null, this.text(old)].includes(this.text(key));
      return isFromOld || this.runs({ last: '1.4' }) ? old : key;
    };
    const methodKey = keyOf('General.BootstrapMethod', 'General.GenesisMethod');
    const fileKey = keyOf('General.BootstrapFile', 'General.GenesisFile');
    return { methodKey, method: this.text(methodKey), fileKey, file: this.text(fileKey) };
  }

  variableOf(key: string): string {
    return variableOf(this.kind, key);
  }

  /** The name under which a setting is written, and its file. */
  origin(key: string): { readonly name: string; readonly file: string } {
    const { variables, configFile, file, service } = this.source;
    const name = this.variableOf(key);
    const isCleared = variables.get(name)?.value === '' && this.lacks(key);
    const isVariable = isCleared || this.readings.some(({ settings }) => settings.get(key)?.from === 'variable');
    // A variable that the node ignores shows where the setting was meant to be.
    const written = isVariable
      ? name
      : this.readings.at(-1)!.objections.find((one) => one.isVariable && nearest(one.name, [name]) !== undefined)?.name;
    if (written !== undefined) {
      return { name, file: variables.get(written)!.file };
    }
    return configFile === null || (service !== null && key === this.keys.mspId)
      ? { name, file }
      : { name: key, file: configFile };
  }

  /** The address of the gRPC server for clients. */
  get listenAddress(): Address | null {
    return parseAddress(
      this.kind === 'peer'
        ? this.text('peer.listenAddress')
        : `${this.text('General.ListenAddress')?.replace(/^([^[]*:.*)$/, '[$1]') ?? ''}:${this.text('General.ListenPort')}`,
    );
  }

  /** The ports of its gRPC servers. */
  get ports(): number[] {
    const cluster = this.kind === 'orderer' ? Number(this.text('General.Cluster.ListenPort')) : 0;
    return [this.listenAddress?.port ?? 0, cluster].filter((port) => port > 0);
  }

  /** The ports that its container publishes. Null if the node uses its machine's network directly. */
  get publishedPorts(): Service['ports'] | null {
    const { service } = this.source;
    return service === null || service.networkMode === 'host' ? null : service.ports;
  }

  /** The ports at which programs on its machine reach those servers. */
  get localPorts(): number[] {
    const { ports, publishedPorts } = this;
    return publishedPorts?.filter(({ target }) => ports.includes(target)).map(({ published }) => published) ?? ports;
  }

  /** Whether the node is outside Compose, and only programs on its machine are meant to reach it. */
  get isLocal(): boolean {
    const own = this.kind === 'peer' ? parseAddress(this.text('peer.address')) : null;
    return (
      this.source.service === null && [this.listenAddress, own].some((one) => one !== null && isLoopback(one.host))
    );
  }
}

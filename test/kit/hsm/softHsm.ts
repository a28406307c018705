import { execFileSync } from 'node:child_process';
import { createPrivateKey, createPublicKey, type KeyObject } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { skiOf } from '#fabric/crypto/keys.ts';
import { requireProgram } from '../setup/needs.ts';

export const LABEL = 'ForFabric';
export const PIN = 'pin-98765432';

/** A SoftHSM token in a folder of its own. Processes find it through `environment`. */
export class SoftHsm {
  readonly library: string;
  readonly environment: { readonly SOFTHSM2_CONF: string };
  readonly #program = requireProgram('softhsm2-util');
  readonly #label: string;
  readonly #tokens: string;

  constructor(folder: string, label = LABEL) {
    this.#label = label;
    const library = ['lib/softhsm', 'lib64/pkcs11']
      .map((path) => join(dirname(this.#program), '..', path, 'libsofthsm2.so'))
      .find((path) => existsSync(path));
    if (library === undefined) {
      throw new Error(`there is no libsofthsm2.so beside ${this.#program}`);
    }
    this.library = library;
    this.#tokens = join(folder, 'tokens');
    this.environment = { SOFTHSM2_CONF: join(folder, 'softhsm2.conf') };
    mkdirSync(this.#tokens, { recursive: true });
    writeFileSync(this.environment.SOFTHSM2_CONF, `directories.tokendir = ${this.#tokens}\nlog.level = ERROR\n`);
    this.#run('--init-token', '--free', '--label', label, '--pin', PIN, '--so-pin', 'officer');
  }

  /** @param id as text; by default the SKI */
  importKey(key: KeyObject, id?: string): void {
    const file = `${this.#tokens}.pem`;
    writeFileSync(file, key.export({ type: 'pkcs8', format: 'pem' }));
    const hex = id === undefined ? skiOf(createPublicKey(key)) : Buffer.from(id).toString('hex');
    this.#run('--import', file, '--token', this.#label, '--pin', PIN, '--label', hex, '--id', hex);
    rmSync(file);
  }

  /** Moves the key of an MSP folder into the token. */
  takeKey(msp: string, id?: string): void {
    this.importKey(createPrivateKey(readFileSync(join(msp, 'keystore', 'priv_sk'))), id);
    rmSync(join(msp, 'keystore'), { recursive: true });
  }

  /** Initialises the token again, without its keys. */
  resetPin(pin: string): void {
    this.#run('--init-token', '--token', this.#label, '--label', this.#label, '--pin', pin, '--so-pin', 'officer');
  }

  /** Makes the token unavailable to all processes that use it. @returns a function that puts it back */
  remove(): () => void {
    renameSync(this.#tokens, `${this.#tokens}.away`);
    return () => renameSync(`${this.#tokens}.away`, this.#tokens);
  }

  #run(...args: readonly string[]): void {
    execFileSync(this.#program, args, { env: { ...process.env, ...this.environment }, stdio: 'pipe' });
  }
}

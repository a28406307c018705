import { existsSync, linkSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Wallet } from './wallet.ts';
import { WalletError } from './walletError.ts';

/** Lower case, because some file systems are not case-sensitive. */
const NAME = /^[a-z0-9][a-z0-9_-]{0,63}$/;
const EXTENSION = '.pem';

/** Wallets by name, each a private key in its own file. All methods throw WalletError. */
export class WalletFolder {
  readonly #path: string;

  constructor(path: string) {
    this.#path = path;
  }

  /** Sorted. */
  names(): string[] {
    return (existsSync(this.#path) ? readdirSync(this.#path) : [])
      .flatMap((file) => (file.endsWith(EXTENSION) ? [file.slice(0, -EXTENSION.length)] : []))
      .filter((name) => NAME.test(name))
      .toSorted();
  }

  has(name: string): boolean {
    return existsSync(this.#file(name));
  }

  open(name: string): Wallet {
    if (!this.has(name)) {
      const known = this.names().join(', ') || 'none';
      throw new WalletError('not_found', `there is no wallet ${name}. Wallets: ${known}`);
    }
    const wallet = Wallet.fromPem(readFileSync(this.#file(name), 'utf8'));
    if (wallet === null) {
      throw new WalletError('bad_wallet', `${this.#file(name)} does not contain a P-256 private key`);
    }
    return wallet;
  }

  openOrCreate(name: string): Wallet {
    if (!this.has(name)) {
      this.#create(this.#file(name));
    }
    return this.open(name);
  }

  /** Uses a hard link, which never replaces a key that another process has created meanwhile. That key's coins would be lost. */
  #create(file: string): void {
    const partial = `${file}.${process.pid}`;
    mkdirSync(this.#path, { recursive: true, mode: 0o700 });
    writeFileSync(partial, Wallet.generate().toPem(), { mode: 0o600, flush: true });
    try {
      linkSync(partial, file);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') {
        throw error;
      }
    } finally {
      rmSync(partial);
    }
  }

  #file(name: string): string {
    if (!NAME.test(name)) {
      const rule = 'Use up to 64 lower-case letters, digits, hyphens and underscores';
      throw new WalletError('bad_wallet', `${JSON.stringify(name)} is not a valid name for a wallet. ${rule}`);
    }
    return join(this.#path, name + EXTENSION);
  }
}

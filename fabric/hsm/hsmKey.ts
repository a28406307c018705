import { hash, type KeyObject, randomBytes, verify } from 'node:crypto';
import { join } from 'node:path';
import pLimit from 'p-limit';
import { backoffDelay } from '#base/backoff.ts';
import { type CurveName, fromRawSignature } from '#fabric/crypto/ecdsaSignature.ts';
import { isEcdsa, keyKind, skiOf } from '#fabric/crypto/keys.ts';
import type { ExternalKey } from '#fabric/crypto/sign.ts';
import type { LogSink } from '#base/logSink.ts';
import { BACKGROUND_CLOCK, type Clock, type Timer } from '#base/clock.ts';
import { HsmError } from './hsmError.ts';
import { guardPin } from './pinGuard.ts';
import type { KeyAddress } from './token.ts';
import { TokenClient } from './tokenClient.ts';

const RETRY = { firstMs: 500, maxMs: 10_000 };

/** `BCCSP.PKCS11`: the token that has a private key. */
export interface Pkcs11Settings {
  readonly library: string;
  readonly label: string;
  readonly pin: string;
  /** `CKA_ID` as text, by the key's SKI in lower-case hex. */
  readonly keyIds: ReadonlyMap<string, string>;
  /** `CKA_ID` as text, for keys that `keyIds` lacks. Null: the SKI. */
  readonly altId: string | null;
}

export interface HsmKeyOptions extends Pkcs11Settings {
  /** The certificate's public key, which identifies the private key to use. */
  readonly publicKey: KeyObject;
  /** The folder in which a refused PIN is recorded. */
  readonly folder: string;
}

export interface HsmKeyModules {
  readonly log?: Pick<LogSink, 'info' | 'warn'>;
  readonly clock?: Clock;
}

/**
 * The private key of a certificate, in an HSM (Fabric, `bccsp/pkcs11`). After any failure the library is loaded again and the signature is
 * repeated once. If that fails too, signing fails at once until a later attempt has reached the token.
 */
export class HsmKey implements ExternalKey, AsyncDisposable {
  readonly #options: HsmKeyOptions;
  readonly #address: KeyAddress;
  readonly #curve: CurveName;
  readonly #log: HsmKeyModules['log'];
  readonly #clock: Clock;
  readonly #limit = pLimit(1);
  /** Includes clients that are being opened or closed. */
  readonly #clients = new Set<TokenClient>();
  #current: TokenClient | null = null;
  #reopening: Promise<void> = Promise.resolve();
  #problem: HsmError | null = null;
  #retry: Timer | null = null;
  #closed = false;

  private constructor(options: HsmKeyOptions, { log, clock = BACKGROUND_CLOCK }: HsmKeyModules) {
    const { library, label, pin, publicKey } = options;
    const kind = keyKind(publicKey);
    if (!isEcdsa(kind)) {
      throw new HsmError(
        'no_key',
        `an HSM signs only with ECDSA keys, but the certificate's key is ${kind ?? 'unknown'}`,
      );
    }
    this.#options = options;
    this.#address = { library, label, pin, id: keyIdOf(options) };
    this.#curve = kind;
    this.#log = log;
    this.#clock = clock;
  }

  /** Logs in, and checks with a signature that the key belongs to the certificate. @throws HsmError */
  static async open(options: HsmKeyOptions, modules: HsmKeyModules = {}): Promise<HsmKey> {
    const key = new HsmKey(options, modules);
    try {
      await key.#connect();
    } catch (error) {
      await key.close();
      throw key.#named(error);
    }
    return key;
  }

  /** Why the key cannot sign; null if no failure is known. */
  get problem(): string | null {
    return this.#problem?.message ?? null;
  }

  /** ID of the process that has loaded the PKCS#11 library. */
  get pid(): number | undefined {
    return this.#current?.pid;
  }

  /** @returns DER with a low S @throws HsmError `unavailable` */
  sign(algorithm: string, message: Uint8Array): Promise<Uint8Array> {
    const digest = hash(algorithm, message, 'hex');
    return this.#limit(() =>
      this.#signOnce(digest)
        .catch(() => this.#signOnce(digest))
        .catch(() => {
          // Clients may see this message, so the details stay in the log and the health check.
          throw new HsmError('unavailable', 'cannot sign, because the HSM is unavailable');
        }),
    );
  }

  /** Waits for pending signatures, then logs out. */
  async close(): Promise<void> {
    this.#closed = true;
    this.#current = null;
    this.#retry?.cancel();
    await Promise.all([...Array.from(this.#clients, (client) => client.close()), this.#reopening]);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #signOnce(digest: string): Promise<Uint8Array> {
    if (this.#problem === null) {
      await this.#reopening;
    }
    const client = this.#current;
    if (client === null) {
      throw new HsmError('unavailable', 'no session');
    }
    try {
      return await this.#signWith(client, digest);
    } catch (error) {
      this.#lost(client, error as Error);
      throw error;
    }
  }

  async #signWith(client: TokenClient, digest: string): Promise<Uint8Array> {
    const signature = fromRawSignature(this.#curve, await client.sign(digest));
    if (signature === null) {
      throw this.#otherKey();
    }
    return signature;
  }

  async #connect(): Promise<void> {
    const client = new TokenClient(this.#clock);
    this.#clients.add(client);
    void client.ended.then((reason) => this.#lost(client, reason)).finally(() => this.#clients.delete(client));
    try {
      const file = join(this.#options.folder, 'hsm-refused-pin');
      this.#limit.concurrency = await guardPin(this.#address, file, () => client.open(this.#address));
      const probe = randomBytes(32);
      const signature = await this.#signWith(client, hash('sha256', probe, 'hex'));
      if (!verify('sha256', probe, this.#options.publicKey, signature)) {
        throw this.#otherKey();
      }
    } catch (error) {
      await client.close();
      throw error;
    }
    this.#current = this.#closed ? null : client;
  }

  #lost(client: TokenClient, reason: Error): void {
    if (client === this.#current) {
      this.#current = null;
      this.#log?.warn({ token: this.#address.label, reason: reason.message }, 'lost the HSM session, reopening it');
      // Tokens limit the number of sessions, so the old sessions are closed first.
      this.#reopening = client.close().then(() => this.#reopen(0));
    }
  }

  async #reopen(retry: number): Promise<void> {
    if (this.#closed) {
      return;
    }
    try {
      await this.#connect();
      this.#problem = null;
      this.#log?.info({ token: this.#address.label, process: this.pid }, 'HSM session recovered');
    } catch (error) {
      if (this.#closed) {
        return;
      }
      const problem = this.#named(error);
      if (problem.message !== this.problem) {
        this.#log?.warn({ token: this.#address.label, reason: problem.message }, 'failed to reopen the HSM session');
      }
      this.#problem = problem;
      if (problem.code !== 'wrong_pin') {
        this.#retry = this.#clock.after(backoffDelay(retry, RETRY), () => {
          this.#reopening = this.#reopen(retry + 1);
        });
      }
    }
  }

  #otherKey(): HsmError {
    const { label, id } = this.#address;
    return new HsmError(
      'no_key',
      `the key with the ID ${id} (hex) in token ${label} does not belong to the certificate`,
    );
  }

  /** Adds context to the library's own errors, which are only a code such as `CKR_DEVICE_ERROR`. */
  #named(error: unknown): HsmError {
    return error instanceof HsmError && error.code !== 'unavailable'
      ? error
      : new HsmError('unavailable', `cannot use token ${this.#address.label}: ${(error as Error).message}`);
  }
}

/** `CKA_ID` in hex. As in Fabric, a configured ID is text, and `KeyIds` comes before `AltID`. */
function keyIdOf({ publicKey, keyIds, altId }: HsmKeyOptions): string {
  const ski = skiOf(publicKey);
  const configured = keyIds.get(ski) ?? altId;
  return configured === null ? ski : Buffer.from(configured).toString('hex');
}

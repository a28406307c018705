import { resolve } from 'node:path';
import type { Logger } from 'pino';
import type { TraceStore } from '#store/traceStore.ts';
import type { Access, AccessOptions } from './access.ts';

export const SIGN_IN_CHECKPOINT = 'server:sign-in';
const ON = 'on';
const CHECK_MS = 5000;

type MarkedStore = Pick<TraceStore, 'append' | 'checkpoints'>;

export async function isServedWithSignIn(store: MarkedStore): Promise<boolean> {
  return (await store.checkpoints(SIGN_IN_CHECKPOINT)).get(SIGN_IN_CHECKPOINT) === ON;
}

/** A store was served with sign-in, and would now be open to everybody. */
export class SignInWasOnError extends Error {
  override readonly name = 'SignInWasOnError';
  readonly code = 'sign_in_was_on';

  /** @param network null for the unnamed one */
  constructor(network: string | null, accountsFile: string) {
    super(
      `Sign-in was on for ${network === null ? 'this store' : `the store of the network ${network}`}, but now there is no account in ${accountsFile} and no other way to sign in. ` +
        'FTL does not open the store to everybody unless you say so. To keep sign-in, restore the accounts file, name it with --accounts, ' +
        'or create an account with `ftl user add NAME`. To turn sign-in off, start once with --forget-sign-in (FTL_FORGET_SIGN_IN=true).',
    );
  }
}

/**
 * Notes in a store that it is served with sign-in. The accounts file cannot hold that note, because its loss is what the note protects
 * against. It is a checkpoint, so backups and copies of the store have it too.
 */
export class SignInMarker {
  readonly #access: Pick<Access, 'isRequired'>;
  readonly #store: MarkedStore;
  readonly #logger: Logger;
  #timer: NodeJS.Timeout | undefined;
  #marking: Promise<void> | null = null;
  #isFailing = false;

  constructor(access: Pick<Access, 'isRequired'>, store: MarkedStore, logger: Logger) {
    this.#access = access;
    this.#store = store;
    this.#logger = logger;
  }

  /**
   * Call it before the store is served.
   * @throws SignInWasOnError, StoreError
   */
  async start(network: string | null, { file, forgetSignIn = false }: AccessOptions): Promise<void> {
    if (this.#access.isRequired) {
      await this.#mark();
    } else if (await isServedWithSignIn(this.#store)) {
      if (!forgetSignIn) {
        throw new SignInWasOnError(network, resolve(file));
      }
      await this.#forget();
    }
    // Another process can add the first account, and the store can be replaced.
    this.#timer = setInterval(() => void this.#mark(), CHECK_MS).unref();
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    await this.#marking;
    await this.#mark();
  }

  #mark(): Promise<void> {
    this.#marking ??= this.#markIfRequired().finally(() => (this.#marking = null));
    return this.#marking;
  }

  /** A store that cannot be written is still served, because sign-in protects it now. */
  async #markIfRequired(): Promise<void> {
    try {
      if (this.#access.isRequired && !(await isServedWithSignIn(this.#store))) {
        await this.#store.append([], new Map([[SIGN_IN_CHECKPOINT, ON]]));
      }
      this.#isFailing = false;
    } catch (error) {
      if (!this.#isFailing) {
        this.#logger.warn({ err: error }, 'failed to record in the store that sign-in is on; set `signIn: required`');
      }
      this.#isFailing = true;
    }
  }

  async #forget(): Promise<void> {
    this.#logger.warn('sign-in was on for this store and is off now, because forgetSignIn is set');
    try {
      await this.#store.append([], new Map([[SIGN_IN_CHECKPOINT, '']]));
    } catch (error) {
      this.#logger.warn({ err: error }, 'failed to record in the store that sign-in is off; keep forgetSignIn set');
    }
  }
}

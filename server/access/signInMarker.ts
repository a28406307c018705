import type { Logger } from 'pino';
import { untilTick } from '#base/ticks.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { SIGN_IN_CHECKPOINT } from '#trace/checkpoints/signInMark.ts';
import type { Access, AccessOptions } from './access.ts';

const ON = 'on';
/** An open server looks more often, because it serves everybody until it sees the marker. */
const CHECK_MS = { open: 1000, closed: 5000 };

type MarkedAccess = Pick<Access, 'isRequired' | 'requireSignIn' | 'location'>;
type MarkedStore = Pick<TraceStore, 'append' | 'checkpoints'>;

export async function isServedWithSignIn(store: MarkedStore): Promise<boolean> {
  return (await store.checkpoints(SIGN_IN_CHECKPOINT)).get(SIGN_IN_CHECKPOINT) === ON;
}

/** A store was served with sign-in, and would now be open to everybody. */
export class SignInWasOnError extends Error {
  override readonly name = 'SignInWasOnError';
  readonly code = 'sign_in_was_on';

  /** @param network null for the unnamed one */
  constructor(network: string | null, location: string) {
    super(
      `Sign-in was on for ${network === null ? 'this store' : `the store of the network ${network}`}, but now there is no account in ${location} and no other way to sign in. ` +
        'FTL does not open the store to everybody unless you say so. To keep sign-in, restore the accounts, name their file with --accounts, ' +
        'or create an account with `ftl user add NAME`. To turn sign-in off, start once with --forget-sign-in (FTL_FORGET_SIGN_IN=true).',
    );
  }
}

/**
 * Notes in a store that it is served with sign-in. The accounts cannot hold that note, because their loss is what the note protects
 * against. It is a checkpoint, so backups and copies of the store have it too. A server without sign-in closes when it finds
 * the note of another server.
 */
export class SignInMarker {
  readonly #access: MarkedAccess;
  readonly #store: MarkedStore;
  readonly #logger: Logger;
  #timer: NodeJS.Timeout | undefined;
  #checking: Promise<void> | undefined;
  /** Set while the store has a marker that `forgetSignIn` could not remove. */
  #isIgnored = false;
  #isRequired = false;
  #isClosed = false;
  #isFailing = false;

  constructor(access: MarkedAccess, store: MarkedStore, logger: Logger) {
    this.#access = access;
    this.#store = store;
    this.#logger = logger;
  }

  /**
   * Call it before the store is served.
   * @throws SignInWasOnError, StoreError
   */
  async start(network: string | null, { forgetSignIn = false }: AccessOptions): Promise<void> {
    if (this.#access.isRequired) {
      await this.#check();
    } else if (await isServedWithSignIn(this.#store)) {
      if (!forgetSignIn) {
        throw new SignInWasOnError(network, this.#access.location);
      }
      await this.#forget();
    }
    this.#checkLater();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    await this.#checking;
    await this.#check();
  }

  /** Another process can add the first account or mark the store, and the store can be replaced. */
  #checkLater(): void {
    if (!this.#isClosed) {
      const check = () => void (this.#checking = this.#check().then(() => this.#checkLater()));
      this.#timer = setTimeout(check, untilTick(this.#isRequired ? CHECK_MS.closed : CHECK_MS.open)).unref();
    }
  }

  /** A store that cannot be written is still served, because sign-in protects it now. */
  async #check(): Promise<void> {
    try {
      this.#isRequired = this.#access.isRequired;
      await (this.#isRequired ? this.#mark() : this.#follow());
      this.#isFailing = false;
    } catch (error) {
      if (!this.#isFailing) {
        const failed = this.#isRequired ? 'record in the store that' : 'read from the store whether';
        this.#logger.warn({ err: error }, `failed to ${failed} sign-in is on; set \`signIn: required\``);
      }
      this.#isFailing = true;
    }
  }

  async #mark(): Promise<void> {
    if (!(await isServedWithSignIn(this.#store))) {
      await this.#store.append([], new Map([[SIGN_IN_CHECKPOINT, ON]]));
    }
  }

  async #follow(): Promise<void> {
    if (this.#isClosed) {
      return;
    }
    const isMarked = await isServedWithSignIn(this.#store);
    this.#isIgnored &&= isMarked;
    if (isMarked && !this.#isIgnored) {
      this.#access.requireSignIn();
      this.#logger.warn(
        'another server of this store requires sign-in, so this server does too. Unless they share their accounts, create its own with `ftl user add NAME`',
      );
    }
  }

  async #forget(): Promise<void> {
    this.#logger.warn('sign-in was on for this store and is off now, because forgetSignIn is set');
    try {
      await this.#store.append([], new Map([[SIGN_IN_CHECKPOINT, '']]));
    } catch (error) {
      this.#isIgnored = true;
      this.#logger.warn({ err: error }, 'failed to record in the store that sign-in is off; keep forgetSignIn set');
    }
  }
}

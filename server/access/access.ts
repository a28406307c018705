import { timingSafeEqual } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Request, Response } from 'express';
import type { Logger } from 'pino';
import { DAY_MS, MINUTE_MS } from '#base/timeUnits.ts';
import { repeatEvery } from '#base/repeatEvery.ts';
import { recovering, tryOr } from '#base/tryOr.ts';
import { olderFormatText } from '#store/olderFormat.ts';
import { english } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { ApiProblem } from '../http/problems.ts';
import { holdResponse } from '../http/transport/holdResponse.ts';
import { type SettingNotice, type Warning, warningOf } from '../http/warnings.ts';
import { Accounts, type CheckedPassword, keyOfName } from './accounts.ts';
import { AccountsFile } from './accountsFile.ts';
import { type AccountsError, accountsTroubleText, OutdatedAccountsError } from './accountsError.ts';
import type { AccountsStore } from './accountsStore.ts';
import { type Actor, type AuditEvent, AuditTrail } from './auditTrail.ts';
import { type ClusterOptions, LocatedAccounts } from './elasticsearch/locatedAccounts.ts';
import { type NoteKind, type Notes, readNote } from './notes.ts';
import { RefusalRecorder } from './refusalRecorder.ts';
import { checkMetricsReader } from './rights.ts';
import { hashOfSecret, newSecret } from './secret.ts';
import { clearSessionCookie, hasSessionCookie, sessionCookies, setSessionCookie } from './sessionCookie.ts';
import { Sessions } from './sessions.ts';
import type { ExternalIdentity, SignedIn, SignInMethod } from './signedIn.ts';
import { type AttemptLimit, SignInAttempts } from './signInAttempts.ts';
import { TOKEN_PREFIX, Tokens } from './tokens.ts';

const TEXTS = defineTexts('access', {
  signIn: [
    'Sign in on the page, or send a token in the header `Authorization: Bearer …`.',
    '请在页面上登录，或在请求头 `Authorization: Bearer …` 中发送令牌。',
  ],
  noAccount: [
    'The store requires sign-in, but this server has no account. Its administrator can create one with `ftl user add NAME`.',
    '该存储要求登录，但此服务器没有账户。其管理员可以使用 `ftl user add NAME` 创建账户。',
  ],
  notRecorded: [
    'FTL refuses exports that it cannot record. Try again later, or contact your FTL administrator.',
    'FTL 不会导出无法记录的内容。请稍后重试，或通知 FTL 的管理员。',
  ],
  cannotSignIn: ['This account cannot sign in.', '此账户无法登录。'],
  wrongToken: ['The token is wrong, has expired or was revoked.', '令牌错误、已过期或已被撤销。'],
  wrongPassword: ['The current password is wrong.', '当前密码错误。'],
  invalidLink: [
    'This link is not valid. Use the link that FTL printed at its latest start, unless an account already exists.',
    '此链接无效。有效的链接由 FTL 在最近一次启动时输出；如果已有账户，则不会输出。',
  ],
  notShared: [
    'the accounts are in a file of this server, so other servers do not share them. Move them to Elasticsearch with `ftl user move`, or set `accountsIn: file`',
    '账户保存在此服务器的文件中，因此其他服务器无法共用。请使用 `ftl user move` 将其迁移到 Elasticsearch，或设置 `accountsIn: file`',
  ],
  noMetrics: ['The scope of this token does not allow /metrics.', '此令牌的范围不允许访问 /metrics。'],
});

/** A sign-in method other than a password. The page shows it as a link. */
export interface OtherSignIn {
  readonly method: Exclude<SignInMethod, 'password'>;
  /** The display name, such as the name of the OpenID provider. Null if the page has its own name for this method. */
  readonly title: string | null;
  /**
   * Path of this server at which it begins. A `GET` of it must work without being signed in. The page adds the parameter `returnTo`, the page
   * to open afterwards.
   */
  readonly path: string;
}

export interface AccessOptions {
  /** The accounts file. It is created by the first change. */
  readonly file: string;
  /** Where the accounts are shared with other servers. Without it, they are always in the file. */
  readonly cluster?: ClusterOptions;
  /** `auto` (default): sign-in is required as soon as there is an account or another way to sign in. */
  readonly signIn?: 'auto' | 'required';
  /** Allows serving a store without sign-in that was served with sign-in before. */
  readonly forgetSignIn?: boolean;
  readonly others?: readonly OtherSignIn[];
  /** File with a token for `/metrics`. */
  readonly metricsTokenFile?: string;
  /** Milliseconds after which entries of the audit trail are deleted. By default, all entries are kept. */
  readonly trailKeptMs?: number;
  /** Milliseconds between checks that the client of an unfinished request is still signed in with the same rights (2,000). */
  readonly streamCheckMs?: number;
  /** Milliseconds to wait for another process that has locked the accounts file (5,000). */
  readonly busyTimeoutMs?: number;
  /** Clock for tests. */
  readonly now?: () => number;
}

/** Matches the path in the same way as Express does. */
export const isMetricsPath = (path: string): boolean =>
  /^(?:\/metrics|(?:\/networks\/[^/]+)?\/metrics\/targets)\/?$/.test(path);

const PER_ACCOUNT = 5;
const PER_CLIENT = 20;
/** How often the cluster is asked for changes. With the checks of running requests, a disabled account is out within 5 seconds. */
const FOLLOW_MS = 1000;
const TIDY_MS = 10 * MINUTE_MS;
/** The hashes of the codes that running servers have printed. The limit ends the code of a server that was killed. */
const FIRST_ACCOUNT_CODES: NoteKind<true> = { name: 'first-account', keptMs: 7 * DAY_MS };
const HOW = TEXTS.signIn();
const NOT_RECORDED = TEXTS.notRecorded();
const CANNOT_SIGN_IN = TEXTS.cannotSignIn();

const keyOfCode = (code: string): string => hashOfSecret(code).toString('hex');

const refuseUnrecorded = (cause: unknown): never => {
  throw new ApiProblem('audit_trail_unavailable', { detail: NOT_RECORDED, cause, headers: { 'Retry-After': '5' } });
};

/** Controls access to this server: accounts, sessions, tokens and the audit trail. */
export class Access {
  readonly accounts: Accounts;
  readonly sessions: Sessions;
  readonly tokens: Tokens;
  readonly trail: AuditTrail;
  readonly others: readonly OtherSignIn[];
  readonly #store: AccountsStore;
  readonly #closing = new AbortController();
  #started: Promise<void> | undefined;
  readonly #options: AccessOptions;
  readonly #attempts: SignInAttempts;
  readonly #signedIn = new WeakMap<Request, SignedIn>();
  #firstAccountCode: string | null = null;
  readonly #logger: Logger;
  readonly #refusals: RefusalRecorder;
  #upkeep: NodeJS.Timeout | undefined;
  #isRequired: boolean;
  #isReported = false;
  readonly now: () => number;
  readonly streamCheckMs: number;

  constructor(options: AccessOptions, logger: Logger) {
    this.now = options.now ?? Date.now;
    this.streamCheckMs = options.streamCheckMs ?? 2000;
    this.#options = options;
    this.#logger = logger;
    this.others = options.others ?? [];
    const file = new AccountsFile(options.file, {
      busyTimeoutMs: options.busyTimeoutMs,
      onConverted: (older) => logger.warn(olderFormatText(older)),
    });
    const { cluster } = options;
    this.#store = cluster === undefined ? file : new LocatedAccounts(file, cluster, (line) => logger.warn(line));
    this.accounts = new Accounts(this.#store, this.now);
    this.sessions = new Sessions(this.#store, this.now);
    this.tokens = new Tokens(this.#store, this.now);
    this.trail = new AuditTrail(this.#store);
    this.#attempts = new SignInAttempts(this.#store, this.now);
    this.#isRequired = options.signIn === 'required' || this.others.length > 0;
    this.#refusals = new RefusalRecorder((...events) => this.#write(events), this.now);
    if (this.#store instanceof LocatedAccounts) {
      this.#follow(this.#store);
    }
  }

  /**
   * Reads the accounts for the first time. After a failure, it can be called again.
   * @throws AccountsError
   */
  start(): Promise<void> {
    return (this.#started ??= this.#start().catch((error: unknown) => {
      this.#started = undefined;
      throw error;
    }));
  }

  /** Fetches what other processes have changed. */
  refresh(): Promise<void> {
    return this.#store.refresh();
  }

  /** @throws OutdatedAccountsError */
  requireCurrent(): void {
    this.#store.requireCurrent();
  }

  /** Asks about somebody's access. Returns a promise only if the accounts are outdated, so that they must be fetched first. */
  whenCurrent<T>(ask: () => T): T | Promise<T> {
    return recovering(OutdatedAccountsError, ask, () => this.refresh().then(ask));
  }

  get notes(): Notes {
    return this.#store.notes;
  }

  /** A path or a URL, for messages. */
  get location(): string {
    return this.#store.location;
  }

  get notices(): readonly SettingNotice[] {
    return this.#isLocal ? [{ component: 'configuration', text: TEXTS.notShared() }] : [];
  }

  /** Whether this server refuses all signed-in users until an administrator acts, while other servers may serve them. */
  get hasConflict(): boolean {
    return this.#store instanceof LocatedAccounts && this.#store.hasConflict;
  }

  /** Whether clients have to sign in. Once true, it stays true, whatever happens to the accounts. */
  get isRequired(): boolean {
    this.#isRequired ||= this.accounts.hasAny();
    return this.#isRequired;
  }

  /** Requires sign-in from now on, even without an account. */
  requireSignIn(): void {
    this.#isRequired = true;
  }

  /** Why the audit trail cannot be written, for `/healthz`; null if it can. */
  failedCheck(): Warning | null {
    const failure = this.#store.failure();
    this.#report(failure);
    return failure === null ? null : warningOf('audit-trail', accountsTroubleText(failure));
  }

  /** The code with which the first account can be created; null if there is an account, or if sign-in is not required. */
  get firstAccountCode(): string | null {
    return this.#firstAccountCode === null || this.accounts.hasAny() ? null : this.#firstAccountCode;
  }

  /**
   * Returns who sends a request, or null if nobody is signed in.
   * @throws ApiProblem `unauthenticated` for a wrong token
   */
  identify(request: Request): SignedIn | null {
    const token = /^Bearer +(\S+)$/i.exec(request.get('Authorization') ?? '')?.[1];
    const found = this.#byToken(token, request) ?? this.#bySession(request);
    if (found !== null) {
      this.#signedIn.set(request, found);
    } else if (token?.startsWith(TOKEN_PREFIX) === true) {
      throw new ApiProblem('unauthenticated', {
        detail: TEXTS.wrongToken(),
        headers: { 'WWW-Authenticate': 'Bearer realm="FTL", error="invalid_token"' },
      });
    }
    return found;
  }

  /**
   * Like `identify`, but fetches the accounts first if they are outdated, or if they lack a session or token that may be new.
   * @throws ApiProblem `unauthenticated` for a wrong token
   */
  async authenticate(request: Request): Promise<SignedIn | null> {
    try {
      const found = this.identify(request);
      if (found !== null || !this.isRequired || !hasSessionCookie(request, this.#store.id())) {
        return found;
      }
    } catch (error) {
      if (!(error instanceof OutdatedAccountsError || error instanceof ApiProblem)) {
        throw error;
      }
    }
    await this.refresh();
    return this.identify(request);
  }

  /** Returns what `identify` found for this request. */
  signedInOf(request: Request): SignedIn | null {
    return this.#signedIn.get(request) ?? null;
  }

  /** @throws ApiProblem `unauthenticated` */
  refuse(): never {
    const canSignIn =
      this.#firstAccountCode !== null || this.others.length > 0 || tryOr(() => this.accounts.hasAny(), true);
    const detail = canSignIn ? HOW : TEXTS.noAccount();
    throw new ApiProblem('unauthenticated', { detail, headers: { 'WWW-Authenticate': 'Bearer realm="FTL"' } });
  }

  /** Returns the actor of a request, for the audit trail. */
  actorOf(request: Request): Actor {
    const signedIn = this.signedInOf(request);
    return { by: signedIn?.principal.name ?? null, via: signedIn?.via ?? null, client: request.ip ?? null };
  }

  /**
   * Signs in with name and password. Takes equally long if the name does not exist.
   * @throws ApiProblem `wrong_password`, `too_many_attempts`
   */
  async signInByPassword(response: Response, name: string, password: string): Promise<SignedIn> {
    const { req: request } = response;
    const client = request.ip ?? '';
    const key = keyOfName(name);
    // Addresses from which the owner has signed in are counted separately, so that failed attempts by others cannot lock the owner out.
    const from = this.accounts.isKnownClient(name, client) ? client : 'others';
    const ofAccount: AttemptLimit = { key: `account ${key} ${from}`, free: PER_ACCOUNT };
    const ofClient: AttemptLimit = { key: `client ${client}`, free: PER_CLIENT };
    await this.#attempts.begin([ofAccount, ofClient]);
    const checked = await this.accounts.verifyPassword(name, password);
    if (checked === null) {
      // People sometimes type their password as the name, so only names of accounts are recorded.
      const subject = this.accounts.storedName(name);
      const detail = subject === null ? 'unknown name' : null;
      await this.record({ action: 'sign_in_failed', by: null, via: 'password', client, subject, detail });
      throw new ApiProblem('wrong_password');
    }
    await Promise.all([this.#attempts.succeeded(ofAccount, true), this.#attempts.succeeded(ofClient, false)]);
    return this.startSession(response, { ...checked, name }, 'password');
  }

  /**
   * @throws ApiProblem `wrong_password` if the current one is wrong, `too_many_attempts`, `invalid_request`
   */
  async changeOwnPassword(
    request: Request,
    account: string,
    { current, password }: { readonly current: string; readonly password: string },
  ): Promise<void> {
    const limit: AttemptLimit = { key: `change ${keyOfName(account)}`, free: PER_ACCOUNT };
    await this.#attempts.begin([limit]);
    const checked = await this.accounts.verifyPassword(account, current);
    if (checked === null) {
      throw new ApiProblem('wrong_password', { detail: TEXTS.wrongPassword() });
    }
    await this.#attempts.succeeded(limit, true);
    const session = this.signedInOf(request)?.session ?? null;
    await this.accounts.setPassword(this.actorOf(request), account, password, { own: { current: checked, session } });
  }

  /**
   * Creates the first account, an administrator, and signs it in.
   * @throws ApiProblem `forbidden` for a wrong code, `account_exists`, `invalid_request`
   */
  async createFirstAccount(
    response: Response,
    { code, name, password }: { readonly code: string; readonly name: string; readonly password: string },
  ): Promise<SignedIn> {
    const client = response.req.ip ?? null;
    await this.#attempts.begin([{ key: `client ${client}`, free: PER_CLIENT }]);
    if (!(await this.#isFirstAccountCode(code))) {
      throw new ApiProblem('forbidden', {
        detail: TEXTS.invalidLink(),
      });
    }
    const rights = { role: 'administrator', organizations: null, channels: null, networks: null } as const;
    const actor: Actor = { by: null, via: 'first_account_link', client };
    await this.accounts.add(actor, { name, password, ...rights }, { mustBeFirst: true });
    const checked = await this.accounts.verifyPassword(name, password);
    if (checked === null) {
      throw new ApiProblem('forbidden', { detail: CANNOT_SIGN_IN });
    }
    return this.startSession(response, { ...checked, name }, 'password');
  }

  /**
   * Begins a session and sets its cookie. All ways to sign in end here. An earlier session of the same browser ends.
   *
   * @param who a local account, or somebody whom another system has authenticated just now
   * @param expires when the session ends at the latest, in milliseconds since 1970
   * @throws ApiProblem `wrong_password` if the password has ceased to be valid, `forbidden` if an account has the name of the external identity
   */
  async startSession(
    response: Response,
    who: (CheckedPassword & { readonly name: string }) | ExternalIdentity,
    method: SignInMethod,
    expires?: number,
  ): Promise<SignedIn> {
    const { req: request } = response;
    const actor: Actor = { by: who.name, via: method, client: request.ip ?? null };
    const earlier = (await this.whenCurrent(() => this.#bySession(request)))?.session ?? null;
    const session = await this.sessions.start(actor, { who, method, expires, replaces: earlier });
    const signedIn = await this.whenCurrent(() => this.sessions.find(session.secret));
    if (signedIn === null) {
      throw new ApiProblem('forbidden', { detail: CANNOT_SIGN_IN });
    }
    setSessionCookie(response, this.#id(), session.secret, session.expires);
    this.#signedIn.set(request, signedIn);
    return signedIn;
  }

  async endSession(response: Response): Promise<void> {
    const { req: request } = response;
    const session = this.signedInOf(request)?.session ?? null;
    if (session !== null) {
      await this.sessions.end(this.actorOf(request), session);
    }
    this.#signedIn.delete(request);
    clearSessionCookie(response, this.#id());
  }

  /** @throws ApiProblem `forbidden` */
  requireMetricsReader(request: Request): void {
    const signedIn = this.signedInOf(request);
    if (signedIn === null) {
      return;
    }
    const { account, rights, scope } = signedIn;
    if (scope === 'read') {
      throw new ApiProblem('forbidden', {
        detail: TEXTS.noMetrics(),
      });
    }
    if (scope !== 'metrics') {
      checkMetricsReader(rights);
    } else if (account !== null) {
      // Check the account too, because it may have lost rights since the token was created.
      checkMetricsReader(this.accounts.get(account));
    }
  }

  /**
   * Records an action in the audit trail before more of the response is sent. Returns a promise if the entry is still being saved. The
   * response then waits for it, and becomes the problem if it fails.
   * @throws ApiProblem `audit_trail_unavailable`
   */
  recordBefore(response: Response, event: AuditEvent): Promise<void> | void {
    const saving = recovering(Error, () => this.trail.record(this.now(), event), refuseUnrecorded);
    if (saving !== undefined) {
      const saved = saving.catch(refuseUnrecorded);
      holdResponse(response, saved);
      return saved;
    }
  }

  /** Records a completed action in the audit trail. Returns a promise if the entry is still being saved. An error is only logged. */
  record(event: AuditEvent): Promise<void> | void {
    return event.action === 'refused' ? this.#refusals.add(event) : this.#write([event]);
  }

  async close(): Promise<void> {
    this.#closing.abort();
    clearTimeout(this.#upkeep);
    this.#refusals.close();
    if (tryOr(() => this.firstAccountCode, null) !== null) {
      await this.#shareFirstAccountCode(null);
    }
    await this.#store.close();
  }

  /** Whether there are accounts in a file, although the cluster could share them. */
  get #isLocal(): boolean {
    return (
      this.#store instanceof LocatedAccounts && this.#store.isLocal && tryOr(() => this.#store.id() !== null, false)
    );
  }

  async #start(): Promise<void> {
    await this.refresh();
    const hasAccounts = this.accounts.hasAny();
    this.#isRequired ||= hasAccounts;
    if (this.#options.signIn === 'required' && this.others.length === 0 && !hasAccounts) {
      this.#firstAccountCode = newSecret();
      await this.#shareFirstAccountCode(true);
    }
    if (this.#isLocal) {
      this.#logger.warn(english(TEXTS.notShared()));
    }
    void this.#shortenTrail();
    this.#report(this.#store.probe());
  }

  #follow(store: LocatedAccounts): void {
    const { signal } = this.#closing;
    let logged: string | null = null;
    const follow = async (): Promise<void> => {
      await store.follow();
      if (logged !== null) {
        this.#logger.warn('reads of the accounts in Elasticsearch recovered');
      }
      logged = null;
    };
    void repeatEvery(FOLLOW_MS, signal, follow, (error) => {
      // An error at the start is reported by `start`.
      const { code } = error as AccountsError;
      if (code !== logged && this.#started !== undefined) {
        this.#logger.error({ err: error }, 'failed to read the accounts in Elasticsearch');
        logged = code;
      }
    });
    const tidy = () => store.tidy();
    void repeatEvery(TIDY_MS, signal, tidy, (err) =>
      this.#logger.debug({ err }, 'failed to delete expired documents of the accounts'),
    );
  }

  /** Lets other servers accept this server's link, or no longer. If that fails, the link still works here. */
  async #shareFirstAccountCode(isValid: true | null): Promise<void> {
    try {
      await this.notes.update(FIRST_ACCOUNT_CODES, keyOfCode(this.#firstAccountCode!), () => isValid);
    } catch (error) {
      this.#logger.warn({ err: error }, 'failed to tell other servers about the link for the first account');
    }
  }

  async #isFirstAccountCode(code: string): Promise<boolean> {
    const own = this.#firstAccountCode;
    const isOwn = own !== null && timingSafeEqual(hashOfSecret(code), hashOfSecret(own));
    return (
      !this.accounts.hasAny() && (isOwn || (await readNote(this.notes, FIRST_ACCOUNT_CODES, keyOfCode(code))) !== null)
    );
  }

  /** Logs the start and the end of a failure, because users who cannot sign in get no details from `/healthz`. */
  #report(failure: AccountsError | null): void {
    if (failure !== null && !this.#isReported) {
      this.#logger.error({ err: failure }, 'failed to write to the accounts, so sign-ins and exports are refused');
    } else if (failure === null && this.#isReported) {
      this.#logger.warn('writes to the accounts recovered');
    }
    this.#isReported = failure !== null;
  }

  #write(events: readonly AuditEvent[]): Promise<void> | void {
    const log = (error: unknown) => this.#logger.error({ err: error }, 'failed to write to the audit trail');
    return recovering(Error, () => this.trail.record(this.now(), ...events), log)?.catch(log);
  }

  /** Deletes old entries of the audit trail, as configured. */
  async #shortenTrail(): Promise<void> {
    const { trailKeptMs } = this.#options;
    if (trailKeptMs === undefined) {
      return;
    }
    try {
      const now = this.now();
      await this.trail.shorten(now - trailKeptMs, now, { by: null, via: 'retention', client: null });
    } catch (error) {
      this.#logger.error({ err: error }, 'failed to delete old entries of the audit trail');
    }
    if (!this.#closing.signal.aborted) {
      this.#upkeep = setTimeout(() => void this.#shortenTrail(), DAY_MS).unref();
    }
  }

  #byToken(token: string | undefined, request: Request): SignedIn | null {
    if (token === undefined) {
      return null;
    }
    const found = token.startsWith(TOKEN_PREFIX) ? this.tokens.find(token) : null;
    return found ?? (isMetricsPath(request.path) ? this.#byMetricsFile(token) : null);
  }

  /** The file is read each time, so that its token can be replaced without a restart. */
  #byMetricsFile(token: string): SignedIn | null {
    const { metricsTokenFile } = this.#options;
    if (metricsTokenFile === undefined) {
      return null;
    }
    let expected = '';
    try {
      expected = readFileSync(metricsTokenFile, 'utf8').trim();
    } catch (error) {
      this.#logger.error({ err: error }, 'failed to read the token for /metrics');
    }
    if (expected === '' || !timingSafeEqual(hashOfSecret(expected), hashOfSecret(token))) {
      return null;
    }
    const rights = { role: 'reader', organizations: [], channels: [], networks: [] } as const;
    const principal = { name: 'metrics', role: 'reader', visibility: rights, networks: [] } as const;
    return { principal, rights, account: null, via: 'token', scope: 'metrics', expires: null, session: null };
  }

  #bySession(request: Request): SignedIn | null {
    const id = request.headers.cookie === undefined ? null : this.#id();
    for (const secret of id === null ? [] : sessionCookies(request, id)) {
      const found = this.sessions.find(secret);
      if (found !== null) {
        return found;
      }
    }
    return null;
  }

  #id(): string {
    return this.#store.id() ?? '';
  }
}

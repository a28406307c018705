import type { Database, Row } from '#store/sqlite/database/database.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { ApiProblem } from '../http/problems.ts';
import { type AccountIdentity, externalAccountId, localAccountId, localIdentity } from './accountIdentity.ts';
import { accountNotFound, type CheckedPassword, idOf, noteSignIn, requireValid } from './accounts.ts';
import type { AccountsStore } from './accountsStore.ts';
import { type Actor, appendToTrail, AuditTrail, entryOf } from './auditTrail.ts';
import { principalWith, RIGHTS_COLUMNS, rightsOf } from './rights.ts';
import { hashOfSecret, newSecret } from './secret.ts';
import type { ExternalIdentity, SignedIn, SignInMethod } from './signedIn.ts';

const TEXTS = defineTexts('sessions', {
  localAccount: [
    '“{name}” is the name of a local account. Sign in with its password.',
    '“{name}”是本地账户的名称。请使用其密码登录。',
  ],
});

/** An open page counts as use, because it polls for changes. */
export const SESSION_IDLE_MS = 12 * 3_600_000;
export const LONGEST_SESSION_MS = 7 * 24 * 3_600_000;
/** The precision with which the last use is stored. */
export const USE_PRECISION_MS = 60_000;

const FIND = `
SELECT s.method, s.used, s.expires, s.external, a.id, a.created, a.name, a.disabled, ${RIGHTS_COLUMNS}
FROM session s LEFT JOIN account a ON a.id = s.account WHERE s.hash = ?`;

const LIST = `
SELECT coalesce(a.name, json_extract(s.external, '$.name')), s.account IS NOT NULL, s.method, s.created, s.used, s.expires,
  s.external, a.id, a.created
FROM session s LEFT JOIN account a ON a.id = s.account WHERE s.expires > ? AND s.used > ? ORDER BY s.used DESC`;

export interface Session {
  readonly name: string;
  /** False if another system authenticated the person. */
  readonly hasAccount: boolean;
  readonly method: SignInMethod;
  /** Milliseconds since 1970. */
  readonly created: number;
  readonly used: number;
  readonly expires: number;
}

export interface NewSession {
  /** The password of an account, or an external identity without an account. */
  readonly who: CheckedPassword | ExternalIdentity;
  readonly method: SignInMethod;
  /** The latest time at which the session ends, in milliseconds since 1970. */
  readonly expires?: number | undefined;
  /** The hash of a session that ends if this one begins. */
  readonly replaces?: Buffer | null;
}

/** Sessions of people, each with a cookie. */
export class Sessions {
  readonly #store: AccountsStore;
  readonly #now: () => number;

  constructor(store: AccountsStore, now: () => number) {
    this.#store = store;
    this.#now = now;
  }

  /**
   * Returns the secret for the cookie.
   * @throws ApiProblem `wrong_password`, or `forbidden` if an account has the name of the external identity
   */
  async start(
    actor: Actor,
    { who, method, expires, replaces = null }: NewSession,
  ): Promise<{ readonly secret: string; readonly expires: number }> {
    const now = this.#now();
    const secret = newSecret();
    const end = Math.min(now + LONGEST_SESSION_MS, expires ?? Number.POSITIVE_INFINITY);
    const [account, external] = 'hash' in who ? [who.id, null] : [null, JSON.stringify(who)];
    await this.#store.write((db) => {
      if ('hash' in who) {
        requireValid(db, who);
      } else if (idOf(db, who.name) !== null) {
        throw new ApiProblem('forbidden', { detail: TEXTS.localAccount({ name: who.name }) });
      }
      this.#end(db, actor, replaces);
      db.run('DELETE FROM session WHERE expires <= ? OR used <= ?', now, now - SESSION_IDLE_MS);
      db.run(
        'INSERT INTO session (hash, account, external, method, created, used, expires) VALUES (?, ?, ?, ?, ?, ?, ?)',
        hashOfSecret(secret),
        account,
        external,
        method,
        now,
        now,
        end,
      );
      if (account !== null) {
        noteSignIn(db, account, now, actor.client);
      }
      const subject = 'hash' in who ? null : signInSubject(who);
      appendToTrail(db, now, { ...actor, action: 'sign_in', subject, detail: null });
    });
    return { secret, expires: end };
  }

  /** Returns null if the session does not exist, or not any longer. */
  find(secret: string): SignedIn | null {
    this.#store.requireCurrent();
    const hash = hashOfSecret(secret);
    const row = this.#store.readKept(`session ${hash.toString('base64')}`, (db) => db.get(FIND, hash));
    if (row === null || row === undefined) {
      return null;
    }
    const [method, used, expires, external, id, created, name, disabled, ...ofAccount] = row;
    const now = this.#now();
    if (now >= (expires as number) || now - (used as number) >= SESSION_IDLE_MS || disabled === 1) {
      return null;
    }
    if (now - (used as number) >= USE_PRECISION_MS) {
      this.#store.writeIfPossible((db) => db.run('UPDATE session SET used = ? WHERE hash = ?', now, hash));
    }
    const identity = external === null ? null : (JSON.parse(external as string) as ExternalIdentity);
    const rights = identity ?? rightsOf(ofAccount);
    return {
      principal:
        identity === null
          ? principalWith(name as string, localIdentity(id as number, created as number, name as string), rights)
          : principalWith(identity.name, this.#externalIdentity(identity), rights),
      rights,
      account: name as string | null,
      via: method as SignInMethod,
      ...(identity === null ? {} : { issuer: identity.issuer }),
      scope: null,
      expires: expires as number,
      session: hash,
    };
  }

  /** @param accountId lists only the sessions of this account or external identity; null for all */
  list(accountId: string | null): Session[] {
    const now = this.#now();
    const rows = this.#store.read((db) => db.all(LIST, now, now - SESSION_IDLE_MS)) ?? [];
    return rows.filter((row) => accountId === null || accountIdOf(row) === accountId).map(sessionOf);
  }

  /**
   * Ends all sessions under a name. An external identity can have signed in before an account got the same name, so this ends both.
   * @throws ApiProblem `account_not_found` if there is neither such an account nor such a session
   */
  async endAll(actor: Actor, name: string): Promise<void> {
    await this.#store.write((db) => {
      const id = idOf(db, name);
      const ended = db.run("DELETE FROM session WHERE account = ? OR json_extract(external, '$.name') = ?", id, name);
      if (id === null && ended === 0) {
        throw accountNotFound(name);
      }
      const detail = `${ended} sessions`;
      appendToTrail(db, this.#now(), { ...actor, action: 'sessions_ended', subject: name, detail });
    });
  }

  async end(actor: Actor, session: Buffer): Promise<void> {
    await this.#store.write((db) => this.#end(db, actor, session));
  }

  /**
   * An issuer can give a name to somebody else at any time. The name meant this person if the audit trail shows that only this person can
   * have had a session under it.
   */
  #externalIdentity(who: ExternalIdentity): AccountIdentity {
    const hadNameAt = async (at: number) => {
      const query = { by: who.name, actions: ['sign_in'], from: at - LONGEST_SESSION_MS, to: at + 1 } as const;
      const lines = (await Array.fromAsync(new AuditTrail(this.#store).pages(query))).flat();
      return lines.length > 0 && lines.every((line) => entryOf(line).subject === signInSubject(who));
    };
    return { accountId: externalAccountId(who), hadNameAt };
  }

  #end(db: Database, actor: Actor, session: Buffer | null): void {
    if (db.run('DELETE FROM session WHERE hash = ?', session) > 0) {
      appendToTrail(db, this.#now(), { ...actor, action: 'sign_out', subject: null, detail: null });
    }
  }
}

const signInSubject = ({ issuer, subject }: ExternalIdentity): string => `${issuer} ${subject}`;

/** @param row of `LIST` */
function accountIdOf(row: Row): string {
  const [external, id, created] = row.slice(-3);
  return external === null
    ? localAccountId(id as number, created as number, row[0] as string)
    : externalAccountId(JSON.parse(external as string) as ExternalIdentity);
}

function sessionOf([name, hasAccount, method, created, used, expires]: Row): Session {
  return {
    name: name as string,
    hasAccount: hasAccount === 1,
    method: method as SignInMethod,
    created: created as number,
    used: used as number,
    expires: expires as number,
  };
}

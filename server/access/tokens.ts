import { DAY_MS } from '#base/timeUnits.ts';
import type { Row } from '#store/sqlite/database/database.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { hasRole } from '../http/principal.ts';
import type { Role } from '#base/settings/roles.ts';
import { ApiProblem } from '../http/problems.ts';
import { localIdentity } from './accountIdentity.ts';
import { keyOfName, requiredId } from './accounts.ts';
import type { AccountsStore } from './accountsStore.ts';
import { type Actor, appendToTrail } from './auditTrail.ts';
import { checkMetricsReader, invalidField, principalWith, RIGHTS_COLUMNS, rightsOf } from './rights.ts';
import { hashOfSecret, newSecret } from './secret.ts';
import { USE_PRECISION_MS } from './sessions.ts';
import type { SignedIn, TokenScope } from './signedIn.ts';

const TEXTS = defineTexts('tokens', {
  unknown: ['There is no token {id}.', '没有令牌 {id}。'],
  moreThanOwner: [
    'The account “{name}” does not have the right to see contents, so its tokens cannot have it.',
    '账户“{name}”没有查看交易内容的权限，因此其令牌也不能拥有该权限。',
  ],
  noRawLogs: [
    'The account “{name}” does not have the right to read raw logs, so its tokens cannot have it.',
    '账户“{name}”没有读取原始日志的权限，因此其令牌也不能拥有该权限。',
  ],
  onlyMetrics: ['cannot be combined with the scope `metrics`', '不能与范围 `metrics` 同时使用'],
});

/** A recognisable prefix, so that secret scanners find tokens that were published by mistake. */
export const TOKEN_PREFIX = 'ftl_';

export interface Token {
  readonly id: number;
  /** Name of the account whose rights it has. */
  readonly account: string;
  readonly label: string;
  readonly scope: TokenScope;
  /** Whether the token may see contents, provided that its account may. */
  readonly contents: boolean;
  /** Whether the token may read raw logs, provided that its account may. */
  readonly rawLogs?: true;
  /** Milliseconds since 1970. */
  readonly created: number;
  readonly expires: number;
  readonly used: number | null;
}

export interface NewToken {
  readonly label: string;
  readonly scope: TokenScope;
  readonly days: number;
  /** Defaults to false. */
  readonly contents?: boolean;
  readonly rawLogs?: boolean | undefined;
}

const ROLES: Readonly<Record<TokenScope, Role>> = {
  metrics: 'reader',
  read: 'reader',
  operate: 'operator',
  administer: 'administrator',
};

const LIST = `SELECT t.id, a.name, t.label, t.scope, t.created, t.expires, t.used, t.contents, t.raw_logs FROM token t JOIN account a ON a.id = t.account`;
const FIND = `
SELECT t.id, t.scope, t.expires, t.used, t.contents, t.raw_logs, a.id, a.created, a.name, a.disabled, ${RIGHTS_COLUMNS}
FROM token t JOIN account a ON a.id = t.account WHERE t.hash = ?`;

/** Tokens with which programs authenticate. They have the rights of an account, limited by their scope. */
export class Tokens {
  readonly #store: AccountsStore;
  readonly #now: () => number;

  constructor(store: AccountsStore, now: () => number) {
    this.#store = store;
    this.#now = now;
  }

  /** @param account only its tokens; null for all */
  list(account: string | null): Token[] {
    const where = account === null ? '' : 'WHERE a.key = ?';
    const values = account === null ? [] : [keyOfName(account)];
    return (this.#store.read((db) => db.all(`${LIST} ${where} ORDER BY t.id`, ...values)) ?? []).map(tokenOf);
  }

  /**
   * Returns the token with its secret, which is not stored.
   * @throws ApiProblem `account_not_found`, `invalid_request`, `forbidden` for metrics or contents that the account may not read
   */
  async add(
    actor: Actor,
    account: string,
    { label, scope, days, contents = false, rawLogs = false }: NewToken,
  ): Promise<Token & { readonly token: string }> {
    if ((contents || rawLogs) && scope === 'metrics') {
      throw invalidField(contents ? 'contents' : 'rawLogs', TEXTS.onlyMetrics());
    }
    const token = TOKEN_PREFIX + newSecret();
    const now = this.#now();
    const added = await this.#store.write((db) => {
      const id = requiredId(db, account);
      const owner = rightsOf(db.get(`SELECT ${RIGHTS_COLUMNS} FROM account a WHERE a.id = ?`, id) ?? []);
      if (scope === 'metrics') {
        checkMetricsReader(owner);
      }
      if (contents && !owner.contents) {
        throw new ApiProblem('forbidden', { detail: TEXTS.moreThanOwner({ name: account }) });
      }
      if (rawLogs && owner.rawLogs !== true) {
        throw new ApiProblem('forbidden', { detail: TEXTS.noRawLogs({ name: account }) });
      }
      db.run(
        'INSERT INTO token (hash, account, label, scope, contents, raw_logs, created, expires) VALUES (?, ?, ?, ?, ?, ?, ?, ?)',
        hashOfSecret(token),
        id,
        label,
        scope,
        contents ? 1 : 0,
        rawLogs ? 1 : 0,
        now,
        now + days * DAY_MS,
      );
      const stored = tokenOf(db.get(`${LIST} WHERE t.id = last_insert_rowid()`) ?? []);
      const detail = `“${label}” with scope ${scope}${contents ? ' and contents' : ''}${rawLogs ? ' and raw logs' : ''} for ${days} ${days === 1 ? 'day' : 'days'}`;
      appendToTrail(db, now, { ...actor, action: 'token_added', subject: `${account}/${stored.id}`, detail });
      return stored;
    });
    return { ...added, token };
  }

  /**
   * @param account the token must belong to it; null for any
   * @throws ApiProblem `token_not_found`
   */
  async revoke(actor: Actor, id: number, account: string | null): Promise<void> {
    await this.#store.write((db) => {
      const row = db.get(`${LIST} WHERE t.id = ?`, id);
      const token = row === undefined ? null : tokenOf(row);
      if (token === null || (account !== null && keyOfName(account) !== keyOfName(token.account))) {
        throw new ApiProblem('token_not_found', {
          detail: TEXTS.unknown({ id }),
        });
      }
      db.run('DELETE FROM token WHERE id = ?', id);
      const subject = `${token.account}/${id}`;
      appendToTrail(db, this.#now(), { ...actor, action: 'token_revoked', subject, detail: `“${token.label}”` });
    });
  }

  /** Returns null if the token is wrong, has expired, or belongs to a disabled account. */
  find(token: string): SignedIn | null {
    this.#store.requireCurrent();
    const row = this.#store.read((db) => db.get(FIND, hashOfSecret(token)));
    if (row === null || row === undefined) {
      return null;
    }
    const [id, given, expires, used, contents, rawLogs, account, created, name, disabled, ...ofAccount] = row;
    const now = this.#now();
    if (now >= (expires as number) || disabled === 1) {
      return null;
    }
    if (now - ((used as number | null) ?? 0) >= USE_PRECISION_MS) {
      this.#store.writeIfPossible((db) => db.run('UPDATE token SET used = ? WHERE id = ?', now, id as number));
    }
    const own = rightsOf(ofAccount);
    const scope = given as TokenScope;
    const role = hasRole(own.role, ROLES[scope]) ? ROLES[scope] : own.role;
    const rights = { ...own, role, contents: own.contents && contents === 1, rawLogs: own.rawLogs && rawLogs === 1 };
    return {
      principal: principalWith(
        name as string,
        localIdentity(account as number, created as number, name as string),
        rights,
      ),
      rights,
      account: name as string,
      via: 'token',
      scope,
      expires: expires as number,
      session: null,
    };
  }
}

function tokenOf([id, account, label, scope, created, expires, used, contents, rawLogs]: Row): Token {
  return {
    id: id as number,
    account: account as string,
    label: label as string,
    scope: scope as TokenScope,
    contents: contents === 1,
    ...(rawLogs === 1 && { rawLogs: true }),
    created: created as number,
    expires: expires as number,
    used: used as number | null,
  };
}

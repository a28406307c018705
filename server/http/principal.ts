import type { Request, RequestHandler, Response } from 'express';
import { type Role, ROLES } from '#base/settings/roles.ts';
import type { Visibility } from '#trace/visibility.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { given } from './given.ts';
import { ApiProblem } from './problems.ts';

const TEXTS = defineTexts('principal', {
  changeNodes: ['change nodes', '更改节点'],
  onlyOperators: ['Only operators can {what}.', '只有运维人员可以 {what}。'],
  onlyLocal: [
    'Only operators can {what}. Without sign-in, an operator connects to a loopback address, and not through a proxy. To do this from here, add an account with `ftl user add`, and sign in.',
    '只有运维人员可以 {what}。未启用登录时，只有通过环回地址直接访问（不经过代理）的用户才是运维人员。如需在此处操作，请使用 `ftl user add` 添加账户并登录。',
  ],
  noRawLogs: [
    'This needs an account without limits that has the right to read raw logs. An administrator can grant it on the Accounts page.',
    '需要查看范围不受限制且有权读取原始日志的账户。管理员可以在“账户”页面授予该权限。',
  ],
  noContents: [
    'This needs the right to see contents. An administrator can grant it on the Accounts page.',
    '此操作需要查看交易内容的权限。管理员可以在“账户”页面授予该权限。',
  ],
});

/** The authenticated user of a request. */
export interface Principal {
  /** For logs. */
  readonly name: string;
  /** Identifies the account, and is never given to another one. Without it, the name does. */
  readonly accountId?: string;
  /** Whether the name meant this account at a time, in milliseconds since 1970. If so, it owns what was saved under only the name then. */
  hadNameAt?(at: number): Promise<boolean>;
  /**
   * An operator may also change log specifications of nodes, and record decisions. An administrator may also manage accounts. Defaults to
   * `reader`.
   */
  readonly role?: Role;
  /** `name` identifies nobody, because there is no sign-in. Decisions are then recorded under the name that the person types. */
  readonly isAnonymous?: boolean;
  /** What the user may see of each network. Defaults to everything. */
  readonly visibility?: Visibility;
  /** Names of the networks that the user may see, null for the unnamed one. Defaults to all. */
  readonly networks?: readonly (string | null)[];
  /** Whether the user may see and search the contents of transactions, within the visibility. No role includes it. Defaults to false. */
  readonly contents?: boolean;
  /** Whether the user may read raw logs. No role includes it, and it has no effect with limits. Defaults to false. */
  readonly rawLogs?: boolean;
}

/**
 * A principal as plain data. That of an embedding program may have methods, which cannot pass between threads, and getters, whose limits
 * would be lost on the way.
 */
export function plainPrincipal({
  name,
  accountId,
  role,
  isAnonymous,
  visibility,
  networks,
  contents,
  rawLogs,
}: Principal): Principal {
  const limits = visibility && { organizations: visibility.organizations, channels: visibility.channels };
  const fields = { accountId, role, isAnonymous, visibility: limits, networks, contents, rawLogs };
  return { name, ...given(fields satisfies Record<Exclude<keyof Principal, 'name' | 'hadNameAt'>, unknown>) };
}

/**
 * Access control. Called once for every request, after the checks of host and limits. To deny access, throw
 * `new ApiProblem('unauthenticated')` or `new ApiProblem('forbidden')`. Handlers receive the principal.
 */
export type Authorize = (request: Request) => Principal | Promise<Principal>;

/** A client that may be on another machine, while there is no sign-in. */
export const ANYBODY: Principal = { name: 'anybody', role: 'reader', isAnonymous: true, contents: true };

/**
 * The default without accounts. A client on this machine is an operator, and any other client is a reader.
 * All see the contents that were collected, and only operators see raw logs.
 */
export const everybody = (isLocal: boolean): Principal =>
  isLocal ? { name: 'operator', role: 'operator', isAnonymous: true, contents: true, rawLogs: true } : ANYBODY;

/** The principal of a client that is not signed in. */
export const VISITOR: Principal = {
  name: 'visitor',
  role: 'reader',
  isAnonymous: true,
  visibility: { organizations: [], channels: [] },
  networks: [],
};

export function hasRole(role: Role | undefined, needed: Role): boolean {
  return ROLES.indexOf(role ?? 'reader') >= ROLES.indexOf(needed);
}

/**
 * @param what completes the sentence "Only operators can …"
 * @throws ApiProblem `forbidden`
 */
export function requireOperator(principal: Principal, what = TEXTS.changeNodes()): void {
  if (!hasRole(principal.role, 'operator')) {
    throw new ApiProblem('forbidden', {
      detail: principal === ANYBODY ? TEXTS.onlyLocal({ what }) : TEXTS.onlyOperators({ what }),
    });
  }
}

/** @throws ApiProblem `forbidden` */
export function requireContents({ contents }: Principal): void {
  if (contents !== true) {
    throw new ApiProblem('forbidden', { detail: TEXTS.noContents() });
  }
}

/** Raw logs require an account without limits, because their lines cannot be divided by organisation or channel. */
export const mayReadRawLogs = ({ rawLogs, visibility, networks }: Principal): boolean =>
  rawLogs === true && visibility === undefined && networks === undefined;

/** @throws ApiProblem `forbidden` */
export function requireRawLogs(principal: Principal): void {
  if (!mayReadRawLogs(principal)) {
    throw new ApiProblem('forbidden', { detail: TEXTS.noRawLogs() });
  }
}

export function authorization(authorize: Authorize): RequestHandler {
  return async (request, response, next) => {
    response.locals['principal'] = await authorize(request);
    next();
  };
}

/** @throws ApiProblem `unauthenticated` if the request came without authorization, as requests for pages may */
export function principalOf(locals: Record<string, unknown>): Principal {
  const principal = locals['principal'] as Principal | undefined;
  if (principal === undefined) {
    throw new ApiProblem('unauthenticated');
  }
  return principal;
}

/** @throws ApiProblem `unauthenticated` if the account, its token or its rights have changed since the request began */
export async function confirmAccess(locals: Record<string, unknown>): Promise<void> {
  await (locals['confirmAccess'] as (() => Promise<void>) | undefined)?.();
}

/** The name under which a request shares the server with others. Without sign-in, each client address counts as an account. */
export function accountOf({ locals, req }: Response): string {
  const { name, accountId = name, isAnonymous = false } = principalOf(locals);
  return isAnonymous ? `${name} ${req.ip}` : accountId;
}

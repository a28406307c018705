import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { hasRole, type Principal } from '../http/principal.ts';
import type { Role } from '#base/settings/roles.ts';
import { ApiProblem } from '../http/problems.ts';
import type { AccountIdentity } from './accountIdentity.ts';

const TEXTS = defineTexts('rights', {
  metrics: [
    'Metrics cover all networks and organisations. Only operators and administrators without limits can read them.',
    '指标涵盖所有网络和组织，只有查看范围不受限制的运维人员和管理员才能读取。',
  ],
  administrators: [
    'administrators see everything: remove the organisations, channels and networks, or choose another role',
    '管理员可以查看全部内容：请移除组织、通道和网络限制，或选择其他角色',
  ],
  rawLogs: [
    'raw logs cannot be limited: remove the organisations, channels and networks, or this right',
    '原始日志无法按范围限制：请移除组织、通道和网络限制，或取消此权限',
  ],
  field: ['{path}: {message}', '{path}：{message}'],
});

/** A user's role and limits. A null limit means no limit. */
export interface Rights {
  readonly role: Role;
  /** MSP IDs. */
  readonly organizations: readonly string[] | null;
  readonly channels: readonly string[] | null;
  /** Names of networks, null for the unnamed one. */
  readonly networks: readonly (string | null)[] | null;
  /** The right to see the contents of transactions. Defaults to false. */
  readonly contents?: boolean;
  /** The right to read raw logs. Defaults to false. */
  readonly rawLogs?: boolean | undefined;
}

export function isBound({ organizations, channels, networks }: Omit<Rights, 'role'>): boolean {
  return organizations !== null || channels !== null || networks !== null;
}

/**
 * Metrics cover all networks and organisations.
 * @throws ApiProblem `forbidden`
 */
export function checkMetricsReader(rights: Rights): void {
  if (!hasRole(rights.role, 'operator') || isBound(rights)) {
    throw new ApiProblem('forbidden', {
      detail: TEXTS.metrics(),
    });
  }
}

/**
 * Administrators manage all accounts, so they could lift their own limits.
 * @throws ApiProblem `invalid_request`
 */
export function checkRights(rights: Rights): void {
  if (rights.role === 'administrator' && isBound(rights)) {
    throw invalidField('role', TEXTS.administrators());
  }
  if (rights.rawLogs === true && isBound(rights)) {
    throw invalidField('rawLogs', TEXTS.rawLogs());
  }
}

export function invalidField(path: string, message: Text): ApiProblem {
  const detail = TEXTS.field({ path, message });
  return new ApiProblem('invalid_request', { detail, issues: [{ path, ...messageOf(message) }] });
}

export function principalWith(
  name: string,
  identity: AccountIdentity,
  { role, organizations, channels, networks, contents, rawLogs }: Rights,
): Principal {
  return {
    name,
    ...identity,
    role,
    ...(organizations !== null || channels !== null ? { visibility: { organizations, channels } } : {}),
    ...(networks !== null ? { networks } : {}),
    ...(contents === true ? { contents } : {}),
    ...(rawLogs === true ? { rawLogs } : {}),
  };
}

/** The columns of the table `account a` that `rightsOf` reads. They come last in a row. */
export const RIGHTS_COLUMNS = 'a.role, a.organizations, a.channels, a.networks, a.contents, a.raw_logs';

export function rightsOf([role, organizations, channels, networks, contents, rawLogs]: readonly unknown[]): Rights & {
  readonly contents: boolean;
} {
  return {
    role: role as Role,
    organizations: list(organizations) as readonly string[] | null,
    channels: list(channels) as readonly string[] | null,
    networks: list(networks),
    contents: contents === 1,
    ...(rawLogs === 1 && { rawLogs: true }),
  };
}

function list(json: unknown): readonly (string | null)[] | null {
  return typeof json === 'string' ? (JSON.parse(json) as (string | null)[]) : null;
}

export function jsonOrNull(values: readonly (string | null)[] | null): string | null {
  return values === null ? null : JSON.stringify(values);
}

import type { Session, TokenScope } from '../../shared/api/types.ts';

type Rights = Readonly<Record<'organizations' | 'channels' | 'networks', readonly unknown[] | null>> &
  Pick<Session, 'role'>;

/** The scopes that give a token of this account any rights. */
export function tokenScopes({ role, organizations, channels, networks }: Rights): readonly TokenScope[] {
  if (role !== 'operator' && role !== 'administrator') {
    return ['read'];
  }
  // Metrics cover all organisations, channels and networks.
  const seesAll = organizations === null && channels === null && networks === null;
  return [
    ...(seesAll ? (['metrics'] as const) : []),
    'read',
    'operate',
    ...(role === 'administrator' ? (['administer'] as const) : []),
  ];
}

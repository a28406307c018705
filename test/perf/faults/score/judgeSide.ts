// Grades a notification's answer to the question of whose problem it is.
import type { Side } from '../recording.ts';
import type { Page } from './page.ts';

const LINK_KINDS = new Set(['node_cut_off', 'link_slow']);

export type SideGrade = 'right' | 'wrong' | 'unknown';

/** The sides that a notification names: none if it cannot tell, and several if it names several other members. */
export function statedSides(page: Page, member: string): string[] {
  const { side, side_organizations: organizations = '' } = page.annotations;
  if (side === undefined) {
    return sidesByPlace(page, member);
  }
  if (side === 'other_member') {
    return organizations.split(',').map((one) => `${side}:${one}`);
  }
  return side === 'unknown' ? [] : [side];
}

/** Releases without the annotation `side` state only a place. */
function sidesByPlace({ labels, annotations: { place = '' } }: Page, member: string): Side[] {
  if (place.startsWith('ordering service') || labels['node']?.startsWith('orderer') === true) {
    return ['ordering_service'];
  }
  const organizations = labels['msp']?.split(',') ?? place.match(/\b\w+MSP\b/g) ?? [];
  const own = labels['node'] === undefined ? 'own_application' : 'own_node';
  return organizations.map(
    (one: string): Side =>
      one === member ? (LINK_KINDS.has(labels['kind'] ?? '') ? 'own_connection' : own) : `other_member:${one}`,
  );
}

/** An unnamed other member is not a right answer, and is a wrong one only if no other member has to act. */
export function gradeSide(stated: readonly string[], right: readonly Side[]): SideGrade {
  const isTrue = (one: string): boolean =>
    right.some((side) => (one.endsWith(':') ? side.startsWith(one) : side === one));
  if (!stated.every(isTrue)) {
    return 'wrong';
  }
  return right.some((side) => stated.includes(side)) ? 'right' : 'unknown';
}

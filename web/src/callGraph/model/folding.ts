import type { OpenFolds } from '../../shared/graph/openFolds.ts';
import { organisation } from '../../shared/model/names.ts';
import { networkTexts } from '../texts.ts';
import type { Counts, Participant } from './calls.ts';

/** The ID of the orderers of all organisations, which are folded together because most lines lead to them. */
export const ORDERING = 'ordering service';

/** An organisation, or the ordering service, that can be folded into one box. */
export interface Foldable extends Counts {
  /** Its MSP ID, or `ORDERING`. */
  readonly id: string;
  readonly name: string;
  readonly isOpen: boolean;
  /** IDs of its peers or orderers. */
  readonly nodes: readonly string[];
}

export interface Folding {
  /** Participants to draw. Those of a folded organisation are one participant of the kind `organization`. */
  readonly participants: readonly Participant[];
  readonly organizations: readonly Foldable[];
  /** The ID of the box that shows a participant. */
  readonly drawnAs: (id: string) => string;
}

const idOf = (fold: string): string => `organization ${fold}`;

export const foldName = (fold: string): string =>
  fold === ORDERING ? networkTexts.text('orderingBox') : (organisation(fold) ?? fold);

/** Folds each organisation that is not open. Participants without a known organisation stay. */
export function foldNetwork(participants: readonly Participant[], open: OpenFolds): Folding {
  const members = Map.groupBy(participants, ({ kind, msp }) => (kind === 'orderer' ? ORDERING : msp));
  const organizations = [...members]
    .flatMap(([id, own]): Foldable[] => {
      const count = (wanted: Participant['kind']) =>
        own.reduce((sum, { kind, together }) => sum + (kind === wanted ? together.length || 1 : 0), 0);
      const counts = { peers: count('peer'), clients: count('client'), orderers: count('orderer') };
      const nodes = own.flatMap((one) => (one.kind === 'client' ? [] : [one.id]));
      return id === null ? [] : [{ id, name: foldName(id), isOpen: open === 'all' || open.has(id), nodes, ...counts }];
    })
    .toSorted((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }));
  const folded = organizations.filter(({ isOpen }) => !isOpen);
  const boxes = new Map(folded.flatMap(({ id }) => (members.get(id) ?? []).map((one) => [one.id, idOf(id)] as const)));
  const drawnAs = (id: string) => boxes.get(id) ?? id;
  if (folded.length === 0) {
    return { participants, organizations, drawnAs };
  }
  return {
    participants: [
      ...participants.filter(({ id }) => !boxes.has(id)),
      ...folded.map(({ id, peers, clients, orderers }): Participant => {
        const together = (members.get(id) ?? []).flatMap((one) => (one.together.length > 0 ? one.together : [one.id]));
        return { id: idOf(id), kind: 'organization', msp: id, together, counts: { peers, clients, orderers } };
      }),
    ],
    organizations,
    drawnAs,
  };
}

export const isOrdering = ({ kind, msp }: Participant): boolean =>
  kind === 'orderer' || (kind === 'organization' && msp === ORDERING);

/** Whether the participant is a peer or client of an unfolded organisation. */
export const isUnfolded = ({ kind, msp }: Participant): boolean =>
  (kind === 'peer' || kind === 'client') && msp !== null;

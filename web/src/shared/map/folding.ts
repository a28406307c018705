import type { OpenFolds } from '../graph/openFolds.ts';
import { commonName, displayNames, organisation } from '../model/names.ts';
import { modelTexts } from '../model/texts.ts';
import { networkTexts } from './texts.ts';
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
  const members = Map.groupBy(participants, groupIdOf);
  const organizations = [...members]
    .flatMap(([id, own]): Foldable[] => {
      const count = (wanted: Participant['kind']) =>
        own.reduce((sum, { kind, together }) => sum + (kind === wanted ? together.length || 1 : 0), 0);
      const counts = { peers: count('peer'), clients: count('client'), orderers: count('orderer') };
      const nodes = own.flatMap((one) => (one.kind === 'client' ? [] : [one.id]));
      return id === null ? [] : [{ id, name: foldName(id), isOpen: open === 'all' || open.has(id), nodes, ...counts }];
    })
    .toSorted((a, b) => a.orderers - b.orderers || a.id.localeCompare(b.id, 'en', { numeric: true }));
  const folded = organizations.filter(({ isOpen }) => !isOpen);
  const boxes = new Map(folded.flatMap(({ id }) => (members.get(id) ?? []).map((one) => [one.id, idOf(id)] as const)));
  const merged = new Map(participants.flatMap(({ id, together }) => together.concat(id).map((one) => [one, id])));
  const drawnAs = (id: string) => {
    // The diagnosis may know the organisation of a node that calls name only by its host.
    const own = merged.get(id) ?? merged.get(commonName(id)) ?? id;
    return boxes.get(own) ?? own;
  };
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

export const groupIdOf = ({ kind, msp }: Participant): string | null => (kind === 'orderer' ? ORDERING : msp);

/** The number of nodes that fit a laptop's screen. */
const MAX_NODES = 24;

/** Opens all organisations if their nodes fit, and otherwise only those of the `wanted` nodes. */
export function openWhileFitting(
  all: readonly Participant[],
  maxNodes = MAX_NODES,
  wanted: readonly string[] = [],
): OpenFolds {
  const nodes = all.filter(({ kind }) => kind !== 'client');
  const open = nodes.filter(({ id }) => wanted.includes(id));
  return nodes.length <= maxNodes ? 'all' : new Set(open.flatMap((node) => groupIdOf(node) ?? []));
}

/** The shortest unique names. Clients that are shown as one participant are named by their number. */
export function namesOf(participants: readonly Participant[]): Map<string, string> {
  const names = displayNames(participants.filter(({ together }) => together.length === 0).map(({ id }) => id));
  for (const { id, kind, msp, together } of participants) {
    if (kind === 'organization') {
      names.set(id, `▸ ${foldName(msp ?? '')}`);
    } else if (together.length > 0) {
      names.set(id, networkTexts.text('countClients', { number: together.length }));
    }
  }
  return names;
}

/** `5 peers, 30 clients`. */
export const countsText = (counts: Counts): string =>
  (['orderers', 'peers', 'clients'] as const)
    .flatMap((kind) => (counts[kind] === 0 ? [] : networkTexts.text(`box_${kind}`, { count: counts[kind] })))
    .join(modelTexts.text('comma'));

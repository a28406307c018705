import type { Identity } from '../identity.ts';
import type { EdgeDraft } from './edgeDraft.ts';

/** All participants, sorted by ID. */
export function participantsOf(drafts: readonly EdgeDraft[], others: readonly (Identity | null)[]): Identity[] {
  const found: Identity[] = [];
  for (const other of others) {
    insert(found, other);
  }
  for (const { from, to } of drafts) {
    insert(found, from);
    insert(found, to);
  }
  return found;
}

/** Keeps the list sorted by ID. Of two with the same ID, the first counts. */
function insert(sorted: Identity[], who: Identity | null): void {
  if (who === null || sorted.some(({ id }) => id === who.id)) {
    return;
  }
  const { id, kind, msp, address, fingerprint } = who;
  const plain: Identity = { id, kind, msp };
  if (address !== undefined) {
    plain.address = address;
  }
  if (fingerprint !== undefined) {
    plain.fingerprint = fingerprint;
  }
  let at = sorted.length;
  for (; at > 0 && sorted[at - 1]!.id > id; at--) {
    sorted[at] = sorted[at - 1]!;
  }
  sorted[at] = plain;
}

/** Merges two results of `participantsOf`. For a participant in both, the first counts. */
export function mergeParticipants(first: readonly Identity[], second: readonly Identity[]): Identity[] {
  const merged: Identity[] = [];
  let next = 0;
  for (const one of first) {
    while (next < second.length && second[next]!.id < one.id) {
      merged.push(second[next++]!);
    }
    if (second[next]?.id === one.id) {
      next++;
    }
    merged.push(one);
  }
  while (next < second.length) {
    merged.push(second[next++]!);
  }
  return merged;
}

import type { Journal, Projection } from '../journal/journal.ts';
import { Silence } from './schemas.ts';

/** Kinds of journal entries. Their subject is the ID of the silence. */
export const SILENCE_ADDED = 'silence.added';
export const SILENCE_ENDED = 'silence.ended';

export type SavedSilence = Omit<Silence, 'state'>;

/** A silence with a condition that only a later release knows is ignored, because it would cover too much without that condition. */
const Added = Silence.pick({ match: true, from: true, to: true });

export const SILENCES: Projection<Map<string, SavedSilence>> = {
  begin: () => new Map(),
  apply(all, { kind, subject: id, content, at, by, verified }) {
    const decision = { at, by, verified, note: typeof content['note'] === 'string' ? content['note'] : null };
    const added = kind === SILENCE_ADDED ? Added.safeParse(content).data : undefined;
    const known = all.get(id);
    if (added !== undefined) {
      all.set(id, { id, ...added, created: decision, ended: null });
    } else if (kind === SILENCE_ENDED && known !== undefined) {
      known.ended ??= decision;
    }
  },
};

function stateOf({ from, to, ended }: SavedSilence, now: number): Silence['state'] {
  if (ended !== null || now >= Date.parse(to)) {
    return 'ended';
  }
  return now < Date.parse(from) ? 'scheduled' : 'active';
}

/** Returns the active and scheduled silences by their start, then the ended silences, the latest first. */
export async function readSilences(journal: Journal): Promise<Silence[]> {
  const saved = await journal.state(SILENCES);
  const all = Array.from(saved.values(), (one) => ({ ...one, state: stateOf(one, Date.now()) }));
  return [
    ...all.filter(({ state }) => state !== 'ended').toSorted((a, b) => a.from.localeCompare(b.from)),
    ...all.filter(({ state }) => state === 'ended').toSorted((a, b) => endOf(b).localeCompare(endOf(a))),
  ];
}

export const endOf = ({ ended, to }: SavedSilence): string => ended?.at ?? to;

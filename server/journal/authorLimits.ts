// A decision applies only to accounts that see no more than its author. So an organisation cannot hide anything from the regulator.
import { z } from 'zod';
import type { JournalEntry } from '#store/journal.ts';
import { EVERYTHING } from '#trace/rules/rule.ts';
import type { Visibility } from '#trace/visibility.ts';

const Names = z.array(z.string()).nullable();
export const Limits = z.object({ organizations: Names, channels: Names });

/** The kind of entry that adds the limits of their authors to the earlier entries that lack them, as those of 0.5.0 do. */
export const AUTHORS_NOTED = 'authors.noted';

/** It names accounts instead of entries, because entries can get new numbers in a copy of the store. */
const NotedAuthors = z.object({
  /** The limited accounts. An entry before `createdAt` is that of a removed namesake. */
  limited: z.array(z.object({ name: z.string(), createdAt: z.string(), limits: Limits })),
});
export type NotedAuthors = z.infer<typeof NotedAuthors>;

/** What the author of an entry could see. An entry that does not say so applies to everybody. */
export const limitsOf = ({ content }: JournalEntry): Visibility =>
  Limits.safeParse(content['limits']).data ?? EVERYTHING;

export const lacksLimits = ({ verified, content }: JournalEntry): boolean =>
  verified && content['limits'] === undefined;

/** Adds the limits that the first of the notes after this entry has for its author. */
export function withNotedLimits(entry: JournalEntry, notes: readonly JournalEntry[]): JournalEntry {
  const note = lacksLimits(entry) ? notes.find(({ seq }) => seq > entry.seq) : undefined;
  const author = NotedAuthors.safeParse(note?.content).data?.limited.find(
    ({ name, createdAt }) => name === entry.by && createdAt <= entry.at,
  );
  return author === undefined ? entry : { ...entry, content: { ...entry.content, limits: author.limits } };
}

import { isBound, type Visibility } from '#trace/visibility.ts';
import { AUTHORS_NOTED, lacksLimits, type NotedAuthors } from './authorLimits.ts';
import { type Journal, type Projection, SERVER } from './journal.ts';

/** The authors of the entries since the last note that do not say what they could see. */
const UNNOTED_AUTHORS: Projection<Set<string>> = {
  begin: () => new Set(),
  apply(names, entry) {
    if (entry.kind === AUTHORS_NOTED) {
      names.clear();
    } else if (lacksLimits(entry)) {
      names.add(entry.by);
    }
  },
};

interface Account extends Visibility {
  readonly name: string;
  /** Milliseconds since 1970. */
  readonly created: number;
}

/**
 * Writes the limits of the accounts whose decisions an earlier release stored into the journal. Commands and workers then need no accounts,
 * and a later change of an account does not change its past decisions.
 */
export async function noteAuthors(journal: Journal, accounts: () => readonly Account[]): Promise<void> {
  await journal.add(SERVER, async () => {
    const names = await journal.state(UNNOTED_AUTHORS);
    if (names.size === 0) {
      return null;
    }
    const limited: NotedAuthors['limited'] = accounts()
      .filter((account) => names.has(account.name) && isBound(account))
      .map(({ name, created, organizations, channels }) => ({
        name,
        createdAt: new Date(created).toISOString(),
        limits: { organizations: organizations && [...organizations], channels: channels && [...channels] },
      }));
    return { by: SERVER.name, kind: AUTHORS_NOTED, subject: 'authors', content: { limited } };
  });
}

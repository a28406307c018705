import type { Journal } from '../journal/journal.ts';
import type { Principal } from '../http/principal.ts';
import {
  ADDED,
  type ChangeContent,
  REGISTER,
  REGISTER_SUBJECT,
  type RegisterItem,
  registerKey,
  REMOVED,
} from './register.ts';

export interface NewItem extends RegisterItem {
  readonly note?: string | undefined;
}

interface Change {
  readonly items: readonly NewItem[];
  /** The note of an addition, or the reason of a removal. */
  readonly note?: string | undefined;
  readonly by?: string | undefined;
  readonly wasExpected?: boolean | undefined;
}

/** Registers new items, and updates items that have a new note. Returns the number of changed items. */
export async function addToRegister(journal: Journal, principal: Principal, change: Change): Promise<number> {
  const { registered } = await journal.state(REGISTER);
  const isNew = (item: NewItem) => {
    const known = registered.get(registerKey(item));
    const note = item.note ?? change.note;
    return known === undefined || (note !== undefined && note !== known.note);
  };
  return record(journal, principal, ADDED, { ...change, items: change.items.filter(isNew) });
}

/** Returns how many of the items were registered. */
export async function removeFromRegister(journal: Journal, principal: Principal, change: Change): Promise<number> {
  const { registered } = await journal.state(REGISTER);
  return record(journal, principal, REMOVED, {
    ...change,
    items: change.items.filter((item) => registered.has(registerKey(item))),
  });
}

async function record(journal: Journal, principal: Principal, kind: string, change: Change): Promise<number> {
  const { items, note, by, wasExpected } = change;
  const distinct = new Map(items.map((item) => [registerKey(item), item]));
  const content: ChangeContent = {
    items: Array.from(distinct.values(), ({ kind: itemKind, name, note: own }) => ({
      kind: itemKind,
      name,
      ...(own !== undefined && { note: own }),
    })),
    ...(note !== undefined && { note }),
    ...(wasExpected !== undefined && { wasExpected }),
  };
  if (distinct.size > 0) {
    await journal.add(principal, { by, kind, subject: REGISTER_SUBJECT, content });
  }
  return distinct.size;
}

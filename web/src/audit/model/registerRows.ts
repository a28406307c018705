import type { RegisterKind, RegisterState } from '../../shared/api/types.ts';
import { readKind } from '../../shared/model/kindParameter.ts';
import { REGISTER_KINDS } from './registerItem.ts';

export type Registered = RegisterState['items'][number];
export type Unregistered = RegisterState['unregistered'][number];

export const LISTS = ['unregistered', 'registered', 'unseen', 'changes'] as const;
export type List = (typeof LISTS)[number];

export interface RegisterFilter {
  readonly list: List;
  readonly kind: RegisterKind | null;
  readonly text: string;
}

/** Reads the page's URL. Unknown values are ignored. */
export function readFilter(params: URLSearchParams): RegisterFilter {
  return {
    list: LISTS.find((list) => list === params.get('show')) ?? 'unregistered',
    kind: readKind(params, REGISTER_KINDS),
    text: params.get('q') ?? '',
  };
}

interface Row {
  readonly kind: RegisterKind;
  readonly name: string;
  readonly note?: string | null;
}

const matches = ({ kind, text }: RegisterFilter) => {
  const words = text.toLowerCase();
  return (row: Row) =>
    (kind === null || row.kind === kind) && `${row.name} ${row.note ?? ''}`.toLowerCase().includes(words);
};

/** Unexpected items come first. */
export function unregisteredRows(all: readonly Unregistered[], filter: RegisterFilter): Unregistered[] {
  return all
    .filter(matches(filter))
    .toSorted((a, b) => Number(b.isUnexpected) - Number(a.isUnexpected) || byName(a, b));
}

export function registeredRows(all: readonly Registered[], filter: RegisterFilter): Registered[] {
  return all
    .filter((row) => filter.list !== 'unseen' || isUnseen(row))
    .filter(matches(filter))
    .toSorted(byName);
}

const byName = (a: Row, b: Row) =>
  REGISTER_KINDS.indexOf(a.kind) - REGISTER_KINDS.indexOf(b.kind) || (a.name < b.name ? -1 : a.name > b.name ? 1 : 0);

export const isUnseen = ({ lastSeenAt }: Registered): boolean => lastSeenAt === null;

/** Kinds that have seen items but no registered item. */
export function uncompared({ items, unregistered }: RegisterState): RegisterKind[] {
  return REGISTER_KINDS.filter(
    (kind) => unregistered.some((one) => one.kind === kind) && !items.some((one) => one.kind === kind),
  );
}

import { tryOr } from '#base/tryOr.ts';

interface Foldable {
  readonly id: string;
  readonly isOpen: boolean;
}

/** The groups that are unfolded, or `all` for every node and call. */
export type OpenFolds = ReadonlySet<string> | 'all';

/** The unfolded groups in the URL's parameter: their IDs, separated by commas. */
export function readOpen(parameter: string | null): OpenFolds {
  return parameter === 'all'
    ? 'all'
    : new Set(
        (parameter ?? '')
          .split(',')
          .filter((id) => id !== '')
          .map(decoded),
      );
}

/** The parameter after a group was unfolded or folded; null if none is unfolded. */
export function writeOpen(groups: readonly Foldable[], id: string): string | null {
  const open = groups.filter((one) => (one.id === id ? !one.isOpen : one.isOpen));
  return open.length === 0 ? null : open.map((one) => encodeURIComponent(one.id)).join(',');
}

function decoded(text: string): string {
  return tryOr(() => decodeURIComponent(text), text);
}

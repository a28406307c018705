import { csvLine } from '#base/csvLine.ts';
import { cellsOf } from '#base/readCsv.ts';
import { accountLabel } from '#ledger/names/accountLabel.ts';
import { readClientId } from '#trace/clientIds/clientId.ts';
import { unescapedKey } from '#trace/keys/keyParts.ts';

/** A text as a table holds it. Invisible characters are replaced, and an apostrophe precedes what looks like a formula. */
export const asCell = (text: string | null): string =>
  cellsOf(csvLine([text?.toWellFormed() ?? null]).slice(0, -2), ',')![0]!;

/**
 * Whether the cells that name an account agree, because people read the label and not the ID. An ID has a client's name, but not its
 * organisation.
 */
export function isLabelOf(label: string, id: string, identity: string): boolean {
  if (id === '') {
    return label === '' && identity === '';
  }
  const name = readClientId(id)?.name ?? null;
  const named = unescapedKey(identity.slice(identity.indexOf('/') + 1));
  if (identity !== '' && named.toLowerCase() !== name?.toLowerCase()) {
    return false;
  }
  const account = { id, name, identity: identity === '' ? null : identity };
  const plain = [id, ...(asCell(id.slice(1)) === id ? [id.slice(1)] : [])];
  return (
    [
      account,
      { ...account, hasNamesake: true as const },
      ...plain.map((one) => ({ id: one, name: null, identity: null })),
    ].some((one) => asCell(accountLabel(one)) === label) ||
    // A label can end with a hash of the ID, which cannot be computed from a cell that has lost characters.
    (name !== null && id.includes('\uFFFD') && label.startsWith(asCell(`${name}#`)))
  );
}

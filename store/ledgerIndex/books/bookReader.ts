import type { MappingFit } from '#ledger/assets/answers.ts';
import type { AssetReader, AssetScope } from '#ledger/assets/assetReader.ts';
import { usedMapping } from '#ledger/assets/chooseMapping.ts';
import type { Account } from '#ledger/names/account.ts';
import type { AccountNames } from '#ledger/names/accountNames.ts';
import { withKeyLabels } from '#trace/keys/keysInValues.ts';
import { shortName } from '#trace/texts/shortName.ts';
import { indexError } from '../../errors.ts';
import type { IndexedLedger } from '../indexedLedger.ts';
import { type Book, bookedUntil } from './book.ts';
import { bookTransactions } from './bookTransactions.ts';
import { flowStep } from './flowStep.ts';
import { listDiscrepancies } from './listDiscrepancies.ts';
import { listHolders, readHolderCursor } from './listHolders.ts';
import { listPatterns } from './listPatterns.ts';
import { listTransfers } from './listTransfers.ts';
import { largestFlows, overview } from './overview.ts';
import { replacedVersions } from './replacedVersions.ts';
import { Selection } from './selection.ts';
import { statement } from './statement.ts';

/** Returns the reader that answers questions about the assets in a book (book.ts). Each answer comes from one snapshot. */
export function bookReader(book: Book, ledger: IndexedLedger, names: AccountNames, fit?: MappingFit): AssetReader {
  const ask = <T>(scope: AssetScope, answer: (selection: Selection) => T): T => {
    // Another request may have read the newest blocks again since the book was opened.
    bookTransactions(book, ledger.extent);
    return ledger.read(() => {
      const selection = new Selection({ book, ledger, names, fit }, scope);
      if (ledger.lastBlock > 0 && bookedUntil(book) < selection.end) {
        throw indexError('index_changed');
      }
      return answer(selection);
    });
  };
  return {
    mapping: usedMapping(book.mapping),
    fit,
    wholeMapping: book.mapping,
    accounts: (text) => ask({}, (selection) => findAccounts(selection, text)),
    overview: (scope) => ask(scope, overview),
    transfers: (query) => ask(query, (selection) => listTransfers(selection, query)),
    holders(query) {
      const block = query.cursor === undefined ? query.block : readHolderCursor(query.cursor)[0];
      return ask({ ...query, block }, (selection) => listHolders(selection, query));
    },
    statement: (account, scope) => ask(scope, (selection) => statement(selection, account)),
    flows: (query) => ask(query, (selection) => flowStep(selection, query)),
    largestFlows: (scope, limit) => ask(scope, (selection) => largestFlows(selection, scope.asset, limit)),
    patterns: (scope) => ask(scope, listPatterns),
    discrepancies: (scope) => ask(scope, listDiscrepancies),
    replacedVersions: (transactions) => ask({}, (selection) => replacedVersions(selection, transactions)),
  };
}

function findAccounts({ book, names, end }: Selection, text: string): Account[] {
  const sql = 'SELECT text FROM account WHERE book = ? AND +place < ?';
  const accounts = (rows: readonly unknown[][]) => rows.map(([id]) => names.account(id as string));
  const exact = accounts(book.db.all(`${sql} AND text = ?`, book.id, end, text));
  // A text that is a client ID cannot be an account's name, so the other accounts need not be read.
  if (names.account(text).name !== null) {
    return exact;
  }
  const wanted = text.toLowerCase();
  // People copy the short form in which tables show a long name.
  const isShortened = (name: string) => text.includes('…') && name !== text && shortName(name) === text;
  // Nobody can type the separators of a composite key.
  const isKeyLabel = (id: string) => id !== text && id.startsWith('\0') && withKeyLabels(id) === text;
  const named = accounts(book.db.all(`${sql} ORDER BY text`, book.id, end));
  return [
    ...exact,
    ...named.filter(
      ({ id, name, identity }) =>
        name?.toLowerCase() === wanted ||
        identity?.toLowerCase() === wanted ||
        isShortened(name ?? id) ||
        isKeyLabel(id),
    ),
  ];
}

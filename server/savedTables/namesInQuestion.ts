import { type Question, tablesOf } from '#ledger/questions/question.ts';
import { type SavedTable, shownQuestion } from '#ledger/questions/savedTable.ts';
import { readerChoices } from '#store/ledgerIndex/readerChoices.ts';
import type { AnyReader } from '#trace/reader.ts';
import { channelOfChaincode } from '../contents/chaincodeChannel.ts';
import { ApiProblem } from '../http/problems.ts';

/** A kept question under the names that users have given since. A table whose chaincode is unknown keeps its own. */
export async function withGivenNames(store: AnyReader, question: Question): Promise<Question> {
  const tables = tablesOf(question);
  const saved: (readonly SavedTable[])[] = [];
  for (const table of tables) {
    const channel =
      table.channel ??
      (await channelOfChaincode(store, table).catch((error: unknown) => {
        if (!(error instanceof ApiProblem)) {
          throw error;
        }
      }));
    saved.push(channel === undefined ? [] : (await readerChoices(store, channel))(table.chaincode).tables);
  }
  return shownQuestion(
    question,
    ({ channel, chaincode }) =>
      saved[tables.findIndex((one) => one.channel === channel && one.chaincode === chaincode)]!,
  );
}

import { terminalText } from '#base/terminalText.ts';
import type { TransactionTransfers } from '#ledger/assets/answers.ts';
import { discrepancyText, transferText } from '#ledger/assets/transferText.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import { cannotTell } from '#ledger/wording/certainty.ts';
import { withShortNames } from '#ledger/wording/shortNames.ts';
import { english } from '#trace/texts/render.ts';

const MAX_SENTENCES = 10;

/** What a transaction moved, as the first lines of `ftl trace`. */
export const drawTransfers = (transfers: readonly TransactionTransfers[]): string =>
  withShortNames(transfers).flatMap(linesOf).map(terminalText).join('\n');

function linesOf(moved: TransactionTransfers): string[] {
  const { chaincode, mapping, transfers, discrepancies, omissions } = moved;
  const more = transfers.length - MAX_SENTENCES;
  const doubt = transfers.length === 0 ? cannotTell(moved) : null;
  const lines = [
    ...transfers.slice(0, MAX_SENTENCES).map((one) => english(transferText(one, moved))),
    ...(more > 0 ? [`and ${more} more, which --json lists`] : []),
    ...discrepancies.map((one) => `Warning: ${english(discrepancyText(one))}`),
    ...(doubt === null
      ? omissions.map((one) => `Transfers may be missing. ${omissionText(one).en}`)
      : [`Transfers: ${english(doubt)}`]),
  ];
  const source = `  read from ${chaincode} with the mapping ${mapping.name}${mapping.isConfigured ? '' : ' (guessed)'}`;
  return lines.length === 0 ? [] : [...lines, source];
}

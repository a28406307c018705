import type { LedgerComparison } from '../shared/api/types.ts';
import type { channelTexts } from './texts.ts';

type Text = ReturnType<typeof channelTexts.useText>;

/** Whether the channel's peers have the same ledger, and whether any is behind, as far as that is known. */
export function ledgerWords(ledgers: LedgerComparison, text: Text): string {
  return [ledgerSentence(ledgers, text), progressSentence(ledgers, text)].join(text('betweenSentences'));
}

function ledgerSentence({ state, upTo, conflict }: LedgerComparison, text: Text): string {
  if (state === 'different') {
    return text('ledgerDifferent', { block: conflict?.block ?? text('unknown') });
  }
  if (state === 'unknown' || upTo === null) {
    return text('ledgerUnknown');
  }
  return text(state === 'same' ? 'ledgerSame' : 'ledgerPartly', { block: upTo.number });
}

function progressSentence({ peers }: LedgerComparison, text: Text): string {
  const count = peers.filter(({ progress }) => progress === 'behind').length;
  if (count > 0) {
    return text('behind', { count });
  }
  const silent = peers.filter(({ progress, lacksSince }) => progress === 'unknown' && lacksSince !== null).length;
  if (silent > 0) {
    return text('recordsEndEarly', { count: silent });
  }
  return text(peers.length > 0 && peers.every(({ progress }) => progress === 'current') ? 'allCurrent' : 'noneBehind');
}

import { expect, test } from 'vitest';
import { ledgerWords } from './ledgerWords.ts';
import { channelTexts } from './texts.ts';

test.for([
  ['2026-11-21T00:00:00Z', 'The records of 1 peer end before the latest block.'],
  [null, 'No peer is known to be behind.'],
] as const)('mentions a silent peer only if others committed a later block: %s', ([lacksSince, words]) => {
  const peer = { id: 'a', lastBlock: 6, ledger: 'same', reason: null, progress: 'unknown', blocksBehind: 0 } as const;
  const ledgers = { channel: 'supply', height: 9, state: 'same', upTo: null, conflict: null } as const;
  expect(ledgerWords({ ...ledgers, peers: [{ ...peer, lacksSince }] }, channelTexts.text)).toContain(words);
});

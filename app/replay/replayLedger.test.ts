import { expect, it } from 'vitest';
import { isConfiguration } from '#collector/blocks/blockContent.ts';
import { ContentsSettings } from '#collector/contents/contentsSettings.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { ordererCopy } from '#test/kit/blocks/changedBlock.ts';
import { vendoredRecording } from '#test/kit/blocks/recordedBlocks.ts';
import { skipped } from './judge.ts';
import { replayLedger } from './replayLedger.ts';
import { NotInBlocks } from './skipReasons.ts';

async function selected(blocks: readonly BlockView[]): Promise<string[]> {
  const ledger = {
    channel: 'mychannel',
    first: 0,
    newest: blocks.length - 1,
    async *blocks() {
      yield* blocks;
    },
  };
  const results = replayLedger(
    ledger,
    { chaincode: 'basic', since: 0, txId: undefined },
    {
      settings: new ContentsSettings({ chaincodes: ['basic'] }),
      judge: async () => skipped(new NotInBlocks('excluded')),
      onBlock: () => {},
      onCall: () => {},
      signal: new AbortController().signal,
    },
  );
  return Array.fromAsync(results, ({ txId }) => txId);
}

it('replays past a configuration block that was fetched from an orderer, and so has no validation code', async () => {
  const blocks = vendoredRecording('v3.1.5').blocks.map(({ bytes }) => BlockView.fromBytes(bytes));
  const mixed = blocks.map((block) =>
    block.envelopes.every(isConfiguration) ? BlockView.fromBytes(ordererCopy(block.bytes)) : block,
  );
  expect(mixed.filter((block) => block.number > 0 && block.validationCode(0) === null)).not.toEqual([]);
  const expected = await selected(blocks);
  expect(expected).not.toEqual([]);
  expect(await selected(mixed)).toEqual(expected);
});

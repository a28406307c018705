import { afterAll, describe, expect, it } from 'vitest';
import { readProtoSchema } from '#collector/contents/protobuf/readProtoSchema.ts';
import { allTransfers } from '#server/assets/wholeList.ts';
import { codesOf } from '#test/kit/evidence/changedEvidence.ts';
import { editRows, packedChannel, statementFiles } from '#test/kit/evidence/statementFiles.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

const folder = temporaryFolder();
afterAll(folder.remove);

describe.each([
  ['assets/samples-blocks.gz', {}],
  ['assets/samples-blocks.gz', { masks: ['value', 'amount', 'Color'] }],
  ['assets/samples-blocks.gz', { maxValueBytes: 400 }],
  ['assets/others-blocks.gz', {}],
  ['fabric-applications/blocks.gz', {}],
  ['fabric-regulated/cbdc.blocks.gz', {}],
  ['fabric-workflows/paper.blocks.gz', {}],
  ['fabric-workflows/spice.blocks.gz', {}],
])('the statements of %s, collected with %j', (name, options) => {
  it('verify for every account, from the first block or from the middle of its transfers', async () => {
    await using files = await statementFiles(packedChannel(name), folder.path, options);
    let checked = 0;
    for (const chaincode of files.ledger.chaincodes()) {
      const assets = await files.ledger.assets(chaincode);
      const transfers = assets === null ? [] : (await Array.fromAsync(allTransfers(assets, {}).pages)).flat();
      const blocks = transfers.flatMap(({ from, to, block }) =>
        [from, to].flatMap((one) => (one ? { id: one.id, block } : [])),
      );
      for (const [at, [account, own]] of [...Map.groupBy(blocks, ({ id }) => id)].entries()) {
        const scope = at % 2 === 0 ? {} : { firstBlock: own[own.length >> 1]!.block };
        const verification = await (await files.exported(chaincode, account, scope)).verified(folder.path);
        expect(verification.statements.filter(({ verdict }) => verdict === 'failed')).toEqual([]);
        const isSound = assets!.statement(account, scope).omissions.length === 0;
        expect(isSound ? codesOf(verification, 'missing') : []).toEqual([]);
        checked++;
      }
    }
    expect(checked).toBeGreaterThan(0);
  });
});

it('does not fail a statement whose mapping uses the names of a .proto file, and says why it is only stated', async () => {
  const schemas = { bonds: readProtoSchema([vectorPath('fabric-workflows/bonds.proto')]) };
  await using files = await statementFiles(packedChannel('fabric-workflows/bonds.blocks.gz'), folder.path, { schemas });
  const verification = await (await files.exported('bonds', 'DuneFund', {})).verified(folder.path);
  expect(codesOf(verification, 'failed')).toEqual([]);
  expect(JSON.stringify(verification)).toContain('the values are protobuf');
});

it('proves a payment to oneself, and accepts its absence only in a statement of an earlier release', async () => {
  await using files = await statementFiles(packedChannel('fabric-regulated/cbdc.blocks.gz'), folder.path);
  const evidence = await files.exported('cbdc', 'arun');
  const whole = await evidence.verified(folder.path);
  expect(codesOf(whole, 'proved')).toContain('statement_transfer');
  expect(codesOf(whole, 'missing')).toEqual(['other_transactions']);

  editRows(evidence, (rows) => {
    const at = rows.findIndex((row) => row['Block'] === '26');
    expect(rows.splice(at, 2)).toMatchObject([{ Entry: 'out' }, { Entry: 'in', Amount: '400000' }]);
  });
  evidence.editTraces((trace) => (trace.block?.number === 26 ? null : trace));
  expect(codesOf(await evidence.verified(folder.path), 'missing')).toContain('statement_transfer');

  evidence.manifest.ftl = '0.4.0';
  const earlier = await evidence.verified(folder.path);
  expect([codesOf(earlier, 'failed'), codesOf(earlier, 'missing')]).toEqual([[], ['other_transactions']]);
  expect(JSON.stringify(earlier)).toContain('the account paid itself');
});

import { expect, it } from 'vitest';
import { guessedDescent, guessesIn, NO_FIELD } from '#ledger/lineage/guesses.ts';
import { lifeText } from '#ledger/lineage/lineageText.ts';
import { madeLineage, tx } from '#test/kit/ledger/madeLineage.ts';

const lots = () =>
  madeLineage(
    tx({ 'lot-1': { kg: 10, price: 3 } }),
    tx({ 'lot-1': { kg: 6, price: 3 }, 'jar-1': { from: 'lot-1', kg: 4 } }, 'lot-1'),
  );

it('offers the other numbers of a record for a guessed quantity, and drops a rejected guess', async () => {
  const { graph } = await lots();
  expect(guessesIn([(await graph('lot-1')).record!])).toMatchObject([{ field: 'kg', others: ['price'] }]);
  const { record } = await graph('lot-1', { quantity: [NO_FIELD], holder: [NO_FIELD] });
  expect(record).toMatchObject({ quantity: null, holder: null });
});

it('keeps descent a guess until its own field is chosen', async () => {
  const { graph } = await lots();
  const other = await graph('lot-1', { quantity: ['kg'] });
  expect(guessedDescent(other.links, other.linkingFields)).toMatchObject([{ path: 'from' }]);
  const own = await graph('lot-1', { madeFrom: ['from'] });
  expect(own.links).toHaveLength(1);
  expect(guessedDescent(own.links, own.linkingFields)).toEqual([]);
});

const bid = (price: number) => ({
  writes: { 'bid-1': { tender: 'tender-1', price, note: `n${price}` } },
  reads: ['tender-1'],
  isBlind: true,
});

it('tells an overwritten key from a deleted one', async () => {
  const { graph, of } = await madeLineage(
    tx({ 'tender-1': { open: true } }),
    bid(5),
    bid(4),
    tx({ 'bid-1': null }),
    bid(3),
  );
  const lifeOf = async (number: number) => lifeText((await of('bid-1', {}, number).recallList(1)).record!.life!).en;
  expect(await lifeOf(2)).toContain('overwritten without being read');
  expect(lifeText((await graph('bid-1')).record!.life!).en).toContain('deleted and written again');
  expect(await of('tender-1', { madeFrom: ['tender'] }).recallList(10)).toMatchObject({ deleted: 2, overwritten: 1 });
});

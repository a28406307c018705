import { expect, it } from 'vitest';
import { OrderedIds } from './orderedIds.ts';

it('a consenter that restarts at any point remembers the same ordered requests as a consenter that keeps running', () => {
  const chain = 'a b c d e f g h i j k'.split(' ');
  for (let restart = 0; restart <= chain.length; restart++) {
    const ids = new OrderedIds(3);
    chain
      .slice(0, restart)
      .toReversed()
      .every((id) => ids.addEarlier(id));
    for (const id of chain.slice(restart)) {
      ids.add(id);
    }
    expect(chain.filter((id) => ids.has(id))).toEqual(['i', 'j', 'k']);
  }
});

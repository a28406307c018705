import { expect, it } from 'vitest';
import { punctuationNotices } from './punctuationNotices.ts';

const noticesOf = (search: string) => punctuationNotices(search).map(({ message }) => message);

it.each([
  ['function:Create；Delete', 'is searched as text'],
  ['state:lost OR Value》1000', '》 is searched as text'],
  ['org:Org1MSP, Org2MSP', 'the list org:Org1MSP, ends at the space'],
])('says that the rule %s may miss transactions', (search, notice) => {
  expect(noticesOf(search)).toEqual([expect.stringContaining(notice)]);
});

it.each(['org：Org1MSP，Org2MSP', 'Owner：Zoe，Max OR Value＞1000', 'Owner:"张三、李四, Zoe" Value>1000'])(
  'has no notice for the rule %s',
  (search) => {
    expect(noticesOf(search)).toEqual([]);
  },
);

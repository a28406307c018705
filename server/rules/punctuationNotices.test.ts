import { expect, it } from 'vitest';
import { punctuationNotices } from './punctuationNotices.ts';

const noticesOf = (search: string) => punctuationNotices(search).map(({ message }) => message);

it.each([
  ['function:Create；Delete', 'is searched as text'],
  ['state:lost OR Value》1000', '》 is searched as text'],
  ['org:Org1MSP, Org2MSP', 'the list org:Org1MSP, ends at the space'],
  ['state:valid except org:Org2 org:Org3', '“except” was searched for as a word'],
  ['except org:Org2', '“except” was searched for as a word'],
  ['asset1 not org:Org2', '“not” was searched for as a word'],
  ['Owner:Zoe&&Size>5', 'was searched for as a word'],
  ['Owner is Zoe', '“is” was not read as a comparison'],
  ['asset1 Owner != Zoe', '“!=” was not read as a comparison'],
  ['5<Size<10', 'was not read as a comparison'],
  ['Size=>5k', 'was not read as a comparison'],
  ['Size=>1,5', 'Compare with a plain number'],
  ['Owner=!Zoe', 'was not read as a comparison'],
  ['state:valid -asset1', 'excludes nothing'],
  ['Size=1,500', 'thousands separator'],
  ['Size>1.500', 'thousands separator'],
  ['Size>1 000,50', 'thousands separator'],
  ['state<>valid', 'write -state:valid'],
])('says that the rule %s may miss transactions', (search, notice) => {
  expect(noticesOf(search)).toEqual([expect.stringContaining(notice)]);
});

it.each([
  'org：Org1MSP，Org2MSP',
  'Owner：Zoe，Max OR Value＞1000',
  'Owner:"张三、李四, Zoe" Value>1000',
  'Owner != Zoe Size => 1 000.5',
  'state:valid but not org:Org2',
  'asset1 "not" "="',
  'Size=1,2 YQ==',
])('has no notice for the rule %s', (search) => {
  expect(noticesOf(search)).toEqual([]);
});

it('suggests brackets where an exclusion could end in two places', () => {
  expect(noticesOf('state:valid except org:Org2 and org:Org3')[0]).toContain('AND NOT (org:Org2 OR org:Org3)');
});

import { assetPath } from '#trace/pagePaths.ts';
import { type Content, section, table, tag } from './markup.ts';
import type { PeriodReport } from './periodReport.ts';
import { formatCount, wordingOf } from './wording.ts';

type Assets = NonNullable<PeriodReport['assets']>;

/** `Intl` keeps every digit of a number that it gets as a string. */
const formatAmount = (amount: string): string =>
  new Intl.NumberFormat('en', { maximumFractionDigits: 100 }).format(amount as `${number}`);

/** The volumes and the largest flows of each chaincode with assets. */
export function assetSheet(report: PeriodReport, { chaincodes, isIndexing }: Assets): Content {
  const { say } = wordingOf(report);
  return [isIndexing && tag('p.bad', say('assetsUnread')), chaincodes.map((one) => chaincodeSection(report, one))];
}

function chaincodeSection(report: PeriodReport, one: Assets['chaincodes'][number]): Content {
  const { say, columns } = wordingOf(report);
  const { channel, chaincode, mapping, volumes, differing, otherAssets } = one;
  const figures = volumes.map(({ asset, paid, minted, burnt, supply }) =>
    [asset, formatCount(paid.count)].concat([paid.amount, minted.amount, burnt.amount, supply].map(formatAmount)),
  );
  const flows = volumes.flatMap(({ asset, flows: largest }) =>
    largest.map(({ from, to, count, amount }) => [asset, from, to, formatCount(count), formatAmount(amount)]),
  );
  const link = tag('a', say('transferCount', { count: formatCount(one.transfers) }), { href: assetPath(one) });
  return section(
    say('assetsOf', { chaincode, channel }),
    tag('p', [link, ' · ', say('assetMapping', { mapping })]),
    one.omissions.map((reason) => tag('p.bad', say('assetsIncomplete', { reason }))),
    differing > 0 && tag('p.bad', say('assetsDiffer', { count: formatCount(differing) })),
    table(
      [
        ...columns({ asset: 20 }),
        ...columns({ payments: 16, volume: 16, minted: 16, burnt: 16, supply: 16 }, 'number'),
      ],
      figures,
    ),
    volumes.length > 0 && otherAssets > 0 && tag('p.note', say('otherAssets', { count: formatCount(otherAssets) })),
    flows.length > 0 && tag('p', tag('b', say('largestFlows'))),
    table([...columns({ asset: 20, payer: 24, payee: 24 }), ...columns({ payments: 16, volume: 16 }, 'number')], flows),
  );
}

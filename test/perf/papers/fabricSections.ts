import type { LatencyRow, RateRow } from '../fabcoin.ts';
import { exact, figure } from './barChart.ts';
import type { SiteRow } from './dataCentres.ts';
import { FABRIC } from './published.ts';
import { distinct, type Section } from './section.ts';

const KINDS = ['mint', 'spend'] as const;
const STAGES = {
  endorse: 'endorsement',
  order: 'ordering',
  deliver: 'delivery',
  commit: 'commit',
  validation: 'validation',
  readWriteCheck: 'read-write check',
  ledger: 'ledger',
  total: 'end to end',
} as const;
type Stage = keyof typeof STAGES;

export function blockSizeSection(rows: readonly RateRow[]): Section {
  const sizes = distinct(rows.map(({ mb }) => mb));
  const ofKind = (kind: RateRow['kind']) => rows.filter((row) => row.kind === kind);
  const both = (cell: (kind: RateRow['kind']) => string): string => KINDS.map(cell).join(' / ');
  const own = sizes.map((mb, index) => {
    const cell = (value: (row: RateRow) => number): string => both((kind) => figure(value(ofKind(kind)[index]!)));
    return [
      `${mb} MB`,
      cell((row) => row.perSecond),
      cell((row) => row.latencyMs),
      both((kind) => exact(Math.round(ofKind(kind)[index]!.txPerBlock))),
      cell((row) => row.txBytes / 1000),
      cell((row) => row.peerCpuMs),
    ];
  });
  const published = [
    'the paper, 2 MB',
    both((kind) => exact(FABRIC[kind].perSecond)),
    both((kind) => exact(FABRIC.latency.total[kind][0])),
    both((kind) => exact(FABRIC[kind].txPerBlock)),
    both((kind) => exact(FABRIC[kind].txBytes / 1000)),
    '',
  ];
  const headings = [
    'mint / spend',
    'transactions/s',
    'mean latency, ms',
    'in a block',
    'kB each',
    "a peer's CPU, ms each",
  ];
  const series = KINDS.map((name) => ({ name, values: ofKind(name).map(({ perSecond }) => perSecond) }));
  return {
    charts: {
      'block-size': { title: 'Fabcoin: transactions/s by block size', groups: sizes.map((mb) => `${mb} MB`), series },
    },
    tables: [[headings, ...own, published]],
  };
}

export function latencySection(rows: readonly LatencyRow[]): Section {
  const stages = Object.keys(STAGES) as Stage[];
  const ms = ({ latency }: LatencyRow, stage: Stage, key: 'mean' | 'p99'): number | null => {
    const us = latency[stage][key];
    return us === null ? null : us / 1000;
  };
  const own = (stage: Stage, key: 'mean' | 'p99'): string =>
    rows
      .map((row) => ms(row, stage, key))
      .map((value) => (value === null ? 'unknown' : figure(value)))
      .join(' / ');
  const published = (stage: Stage, column: 0 | 1): string =>
    FABRIC.latency[stage] === null ? '' : KINDS.map((kind) => FABRIC.latency[stage]?.[kind][column]).join(' / ');
  const spend = rows.find(({ kind }) => kind === 'spend')!;
  const series = [
    { name: 'here', values: stages.map((stage) => ms(spend, stage, 'mean')) },
    { name: 'the paper', isPublished: true, values: stages.map((stage) => FABRIC.latency[stage]?.spend[0] ?? null) },
  ];
  const rates = rows.map(({ perSecond }) => figure(perSecond)).join(' / ');
  return {
    charts: { latency: { title: 'Fabcoin: mean latency of a spend in ms', groups: Object.values(STAGES), series } },
    tables: [
      [
        ['ms, mint / spend', 'mean', '99 %', "the paper's mean", "the paper's 99 %"],
        ...stages.map((one) => [STAGES[one], own(one, 'mean'), own(one, 'p99'), published(one, 0), published(one, 1)]),
        ['at transactions/s', rates, '', KINDS.map((kind) => exact(FABRIC[kind].perSecond)).join(' / '), ''],
      ],
    ],
  };
}

export function dataCentresSection(rows: readonly SiteRow[]): Section {
  const { uplinksGbit } = FABRIC;
  const local = rows.filter(({ centres }) => centres === 1);
  const byPeers = {
    title: 'Simulated: spends/s by number of peers in one data centre, without gossip',
    groups: distinct(local.map(({ peers }) => `${peers} peers`)),
    series: uplinksGbit.map((gbit) => ({
      name: `uplinks of ${gbit} Gbit/s`,
      values: local.filter(({ uplinkGbit }) => uplinkGbit === gbit).map(({ perSecond }) => perSecond),
    })),
  };
  const sites = [
    ...FABRIC.twoCentres.map((published) => ({ centres: 2, published })),
    ...FABRIC.fiveCentres.map((published) => ({ centres: 5, published })),
  ].filter(({ centres }) => rows.some((row) => row.centres === centres));
  const rate = ({ centres, published }: (typeof sites)[number], gossip: boolean, gbit: number): number =>
    rows.find(
      (row) =>
        row.centres === centres && row.site === published.site && row.gossip === gossip && row.uplinkGbit === gbit,
    )!.perSecond;
  const bySite = {
    title: `Simulated: spends/s by site, with uplinks of ${uplinksGbit[0]} Gbit/s`,
    groups: sites.map(({ centres, published }) => `${published.site} (of ${centres})`),
    series: [false, true].flatMap((gossip, colour) => {
      const name = gossip ? 'with gossip' : 'without gossip';
      const values = sites.map(({ published }) => (gossip ? published.gossip : published.direct));
      return [
        { name, colour, values: sites.map((site) => rate(site, gossip, uplinksGbit[0])) },
        { name: `the paper, ${name}`, colour, isPublished: true, values },
      ];
    }),
  };
  const [slow, fast] = uplinksGbit;
  const headings = [
    'spends/s',
    'Mbit/s of a connection',
    `simulated without gossip, ${slow} / ${fast} Gbit/s`,
    `simulated with gossip, ${slow} Gbit/s`,
    'the paper, without / with gossip',
  ];
  const body = sites.map((site) => [
    `${site.centres} data centres: ${site.published.site}`,
    String(site.published.mbit),
    uplinksGbit.map((gbit) => figure(rate(site, false, gbit))).join(' / '),
    figure(rate(site, true, slow)),
    `${exact(site.published.direct)} / ${exact(site.published.gossip)}`,
  ]);
  return { charts: { peers: byPeers, 'data-centres': bySite }, tables: [[headings, ...body]] };
}

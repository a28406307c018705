import { median } from '#base/quantile.ts';
import type { Figures } from '../commit.ts';
import type { OrdererRow } from '../ordererRate.ts';
import type { RoleRow } from '../roles.ts';
import { exact, figure } from './barChart.ts';
import { FAST_FABRIC } from './published.ts';
import { distinct, percent, type Section } from './section.ts';

const MODES = { none: 'neither', 'O-I': 'O-I', 'O-II': 'O-II', both: 'O-I and O-II' } as const;

/** The phases of commit.ts. Like the paper's, the steps are cumulative. */
export const PEER_STEPS = [
  { phase: 'leveldb-no-parallel-decode-again', name: 'serial', published: null },
  { phase: 'leveldb-no-overlap-decode-again', name: 'base', published: FAST_FABRIC.peer.base },
  { phase: 'memory-no-overlap-decode-again', name: '+ P-I', published: FAST_FABRIC.peer['P-I'] },
  { phase: 'memory-decode-again', name: '+ P-II', published: FAST_FABRIC.peer['P-II'] },
  { phase: 'memory', name: '+ P-III', published: FAST_FABRIC.peer['P-III'] },
  { phase: 'leveldb', name: 'default', published: null },
  { phase: 'bound-threads', name: 'signatures only', published: null },
] as const;

const middle = <Row>(rows: readonly Row[], value: (row: Row) => number): number =>
  median(rows.map(value), 'higher') ?? NaN;

/** Formats the median, with the lowest and the highest value. */
function spread<Row>(rows: readonly Row[], value: (row: Row) => number): string {
  const all = rows.map(value);
  return `${figure(middle(rows, value))} (${figure(Math.min(...all))}–${figure(Math.max(...all))})`;
}

export function ordererSection(consensus: 'Kafka' | 'Raft', rows: readonly OrdererRow[]): Section {
  const sizes = distinct(rows.map(({ size }) => size));
  const modes = Object.keys(MODES) as (keyof typeof MODES)[];
  const runs = (mode: string, size: number) => rows.filter((row) => row.mode === mode && row.size === size);
  const groups = sizes.map((size) => `${size / 1024} kB`);
  const series = modes.map((mode) => ({
    name: MODES[mode],
    values: sizes.map((size) => middle(runs(mode, size), (row) => row.perSecond)),
  }));
  const bytes = (mode: string, size: number): string => figure(middle(runs(mode, size), (row) => row.consensusBytes));
  const body = sizes.map((size, index) =>
    [groups[index]!].concat(
      modes.map((mode) => spread(runs(mode, size), (row) => row.perSecond)),
      `${bytes('O-II', size)} / ${bytes('both', size)}`,
    ),
  );
  const { none, both } = FAST_FABRIC.orderer;
  const published = consensus === 'Kafka' ? [['the paper, 2 kB', exact(none), '', '', exact(both), '']] : [];
  const title = `Three orderers on ${consensus}: transactions/s by payload`;
  const headings = ['payload', ...Object.values(MODES), 'bytes through consensus, without / with O-I'];
  return {
    charts: { [consensus.toLowerCase()]: { title, groups, series } },
    tables: [[headings, ...body, ...published]],
  };
}

// Returns the rate over the second half of the chain, when the JIT has warmed up.
const rate = ({ warm, transactions, seconds }: Figures): number =>
  warm === null ? transactions / seconds : transactions / 2 / warm.seconds;
const cpuUs = ({ warm, transactions, cpuSeconds }: Figures): number =>
  1e6 * (warm === null ? cpuSeconds / transactions : warm.cpuSeconds / (transactions / 2));

export function peerSection(rows: readonly Figures[]): Section {
  const steps = PEER_STEPS.map((step) => ({ step, runs: rows.filter(({ phase }) => phase === step.phase) }));
  const base = middle(steps.find(({ step }) => step.name === 'base')!.runs, rate);
  const gains = PEER_STEPS.map(({ published }) => published && Number((published / FAST_FABRIC.peer.base).toFixed(1)));
  const series = [
    { name: 'here', values: steps.map(({ runs }) => Number((middle(runs, rate) / base).toFixed(2))) },
    { name: 'the paper', isPublished: true, values: gains },
  ];
  const body = steps.map(({ step: { name, published }, runs }) => [
    name,
    spread(runs, rate),
    figure(middle(runs, cpuUs)),
    published === null ? '' : `about ${exact(published)}`,
  ]);
  return {
    charts: {
      peer: { title: 'One peer: rate as a multiple of the base', groups: PEER_STEPS.map(({ name }) => name), series },
    },
    tables: [[['step', 'transactions/s', 'CPU, µs each', 'the paper'], ...body]],
  };
}

export function rolesSection(rows: readonly RoleRow[]): Section {
  const full = rows.at(-1)!;
  const body = rows.map(({ peer, cpuMs, netCpuMs }) => [
    peer,
    `${figure(cpuMs)} (${percent(cpuMs / full.cpuMs)})`,
    `${figure(netCpuMs)} (${percent(netCpuMs / full.netCpuMs)})`,
  ]);
  return { charts: {}, tables: [[['peer', 'CPU, ms a block', 'without what it uses when idle'], ...body]] };
}

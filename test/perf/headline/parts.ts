import type { PartName } from './results.ts';

export interface Part {
  readonly question: string;
  /** A script of test/perf/ with its fixed arguments. With `--json`, its last line of output has the figures. */
  readonly command: string;
  /** The arguments that set the size of a run. They are chosen so that all parts together take about half an hour on 2 cores. */
  readonly full: string;
  readonly quick: string;
  readonly needsGo?: true;
  readonly needsElasticsearch?: true;
}

export const PARTS: Readonly<Record<PartName, Part>> = {
  cost: {
    question: 'CPU time and disk for a transaction',
    command: 'cost.ts --large 0 --overview 0 --times 1',
    full: '--own 6000 --rate 300',
    quick: '--own 100 --rate 100',
  },
  sizing: {
    question: 'the fixed cost and the cost of a transaction after a warm-up',
    command: 'elasticsearchCpu.ts',
    full: '--rate 300,50 --warm-up 180 --seconds 60',
    quick: '--rate 100,20 --warm-up 2 --settle 1 --seconds 5',
    needsElasticsearch: true,
  },
  beside: {
    question: "FTL's CPU time and memory beside Go nodes",
    command: 'fixedCost.ts --overview --incidents',
    full: '--rate 20,2 --warm-up 120 --settle 30 --seconds 40',
    quick: '--rate 2 --warm-up 1 --settle 1 --seconds 2',
    needsGo: true,
  },
  alert: {
    question: 'the time from a killed Raft leader to the alert',
    command: 'alertDelay.ts --cores none',
    full: '--warm-up 30',
    quick: '--warm-up 15',
    needsGo: true,
  },
  lookup: {
    question: 'a lookup while indexing, alone and beside analysts',
    command: 'analysts.ts',
    full: '--transactions 20000 --seconds 20',
    quick: '--transactions 1100 --seconds 2',
  },
  nodes: {
    question: "the rate of FTL's nodes beside Go's",
    command: 'nodeRate.ts',
    full: '--transactions 1500 --rounds 3',
    quick: '--transactions 50 --rounds 1',
    needsGo: true,
  },
};

export const PART_NAMES = Object.keys(PARTS) as PartName[];

import { readFileSync, writeFileSync } from 'node:fs';

/** What one transaction costs. */
export interface UnitCost {
  /** CPU time of FTL. */
  readonly ms: number;
  readonly bytes: number;
}

export interface CostFigures {
  readonly sqlite: UnitCost;
  /** The cost of only reading and parsing the same log files, and their size. */
  readonly baseline: UnitCost | null;
}

/** CPU time in milliseconds. */
export interface LinearCost {
  /** For each second under traffic. */
  readonly fixedMs: number;
  /** For each transaction. */
  readonly ms: number;
}

/** What a store costs after a warm-up, without Java's compilers. */
export interface WarmCost {
  readonly ftl: LinearCost;
  /** Zero for SQLite. */
  readonly cluster: LinearCost;
  /** Disk for each transaction. */
  readonly bytes: number;
}

export interface SizingFigures {
  readonly sqlite: WarmCost;
  readonly elasticsearch: WarmCost;
}

export interface BesideFigures {
  /** Transactions per second. */
  readonly rate: number;
  readonly state: 'healthy' | 'open incident' | 'ended incidents' | 'tape';
  readonly hasOverview: boolean;
  /** FTL's CPU time divided by the CPU time of the nodes. */
  readonly share: number;
  /** Milliseconds of CPU that the nodes use per second. */
  readonly nodesMs: number;
  readonly megabytes: number;
}

export interface AlertFigures {
  readonly seconds: number;
  /** The time until the other orderers had a new leader. */
  readonly electionSeconds: number | null;
}

export interface LookupFigures {
  readonly transactions: number;
  /** The 95th percentiles of a lookup by ID: while the first start builds the ledger index, after that, and beside the analysts. */
  readonly indexingMs: number;
  readonly aloneMs: number;
  readonly besideMs: number;
  /** FTL's memory before the analysts begin, and its maximum. */
  readonly aloneMb: number;
  readonly besideMb: number;
}

export interface NetworkFigures {
  /** Transactions per second. */
  readonly rate: number;
  /** CPU time per transaction of all nodes together. */
  readonly cpuMs: number;
}

export interface NodeFigures {
  /** Null if Go's programs report no version number, as in a plain build from source. */
  readonly goRelease: string | null;
  readonly go: NetworkFigures;
  readonly own: NetworkFigures;
}

/** The figures of each part. Null means that a value was not measured. */
export interface Figures {
  readonly cost: CostFigures;
  readonly sizing: SizingFigures;
  readonly beside: readonly BesideFigures[];
  readonly alert: AlertFigures;
  readonly lookup: LookupFigures;
  readonly nodes: NodeFigures;
}

export type PartName = keyof Figures;

/** Null means that a condition was not recorded. */
export interface Conditions {
  readonly machine: string;
  readonly commit: string | null;
  readonly date: string | null;
  /** The load average when the command started. */
  readonly load: number | null;
  /** The share of the machine's CPU time that other programs used just before the part. */
  readonly busy: number | null;
}

/** Each part has its own conditions, because parts can be repeated separately. */
export type Results = {
  readonly [Name in PartName]: {
    /** The script and its arguments, in Markdown. */
    readonly method: string;
    readonly conditions: Conditions;
    readonly figures: Figures[Name];
  };
};

const FILE = new URL('results.json', import.meta.url);

export const readResults = (): Results => JSON.parse(readFileSync(FILE, 'utf8')) as Results;

export const saveResults = (results: Results): void => writeFileSync(FILE, `${JSON.stringify(results, null, 2)}\n`);

import type { KeyTransaction } from '../../../../trace/keys/keyHistory.ts';
import type { Direction } from '../../../../trace/keys/provenance.ts';
import type { Provenance } from '../../shared/api/types.ts';

export type Link = Provenance['links'][number];

/** A transaction, and where it is drawn. */
export interface FlowNode {
  readonly transaction: KeyTransaction;
  /** The direction in which the transaction was reached, and can be followed. Null for the first transaction. */
  readonly direction: Direction | null;
  /** Steps from the first transaction on the longest path. Negative for sources. */
  readonly column: number;
  /** `ended`: it was followed, and no further transaction is known. */
  readonly state: 'closed' | 'open' | 'ended';
}

/** All keys that one transaction wrote and another read. */
export interface FlowEdge {
  readonly writer: string;
  readonly reader: string;
  readonly links: Link[];
}

export interface Flow {
  readonly nodes: readonly FlowNode[];
  readonly edges: readonly FlowEdge[];
  /** The steps that can be reached from the first transaction, the nearest first. */
  readonly steps: readonly Provenance[];
  /** Number of transactions that are not drawn. */
  readonly omitted: number;
  /** Number of reads that have no arrow, because their writer is unknown or hidden. */
  readonly unknownWriters: number;
}

export const MAX_NODES = 80;

/** Combines the steps that are reachable from a transaction. Others are ignored, so collapsing a step also hides its successors. */
export function flowOf(first: KeyTransaction, loaded: readonly Provenance[]): Flow {
  const stepOf = (txId: string, direction: Direction) =>
    loaded.find((step) => step.direction === direction && step.transaction.txId === txId);
  const found = new Map<string, Pick<FlowNode, 'transaction' | 'direction'>>();
  const omitted = new Set<string>();
  const edges = new Map<string, FlowEdge>();
  const steps: Provenance[] = [];
  found.set(first.txId, { transaction: first, direction: null });
  // Iterating a map also visits the entries that are added during the iteration.
  for (const { transaction, direction: reached } of found.values()) {
    for (const direction of reached === null ? (['sources', 'readers'] as const) : [reached]) {
      const step = stepOf(transaction.txId, direction);
      steps.push(...(step === undefined ? [] : [step]));
      for (const [link, other] of step?.links.flatMap((one) => one.transactions.map((tx) => [one, tx] as const)) ??
        []) {
        if (!found.has(other.txId) && found.size >= MAX_NODES) {
          omitted.add(other.txId);
          continue;
        }
        found.set(other.txId, found.get(other.txId) ?? { transaction: other, direction });
        const [writer, reader] =
          direction === 'sources' ? [other.txId, transaction.txId] : [transaction.txId, other.txId];
        const edge = edges.get(`${writer} ${reader}`) ?? { writer, reader, links: [] };
        edge.links.push(link);
        edges.set(`${writer} ${reader}`, edge);
      }
    }
  }
  const columns = columnsOf([...found.values()], [...edges.values()]);
  const nodes = [...found.values()].map(({ transaction, direction }): FlowNode => {
    const step = direction === null ? undefined : stepOf(transaction.txId, direction);
    const leadsOn = step?.links.some(({ transactions }) => transactions.length > 0);
    const state = direction === null || leadsOn === true ? 'open' : leadsOn === false ? 'ended' : 'closed';
    return { transaction, direction, column: columns.get(transaction.txId) ?? 0, state };
  });
  const unknownWriters = steps
    .flatMap(({ direction, links }) => (direction === 'sources' ? links : []))
    .filter(({ version, transactions }) => version !== null && transactions.length === 0).length;
  return { nodes, edges: [...edges.values()], steps, omitted: omitted.size, unknownWriters };
}

/** A writer precedes its readers in the ledger, so in that order every neighbour nearer to the start already has its column. */
function columnsOf(nodes: readonly Pick<FlowNode, 'transaction' | 'direction'>[], edges: readonly FlowEdge[]) {
  const ordered = nodes.toSorted(({ transaction: a }, { transaction: b }) => a.block - b.block || a.index - b.index);
  const columns = new Map<string, number>();
  const columnOf = (txId: string) => columns.get(txId) ?? 0;
  for (const { transaction } of ordered.filter(({ direction }) => direction === 'readers')) {
    const writers = edges.filter(({ reader }) => reader === transaction.txId);
    columns.set(transaction.txId, Math.max(0, ...writers.map(({ writer }) => columnOf(writer))) + 1);
  }
  for (const { transaction } of ordered.filter(({ direction }) => direction === 'sources').toReversed()) {
    const readers = edges.filter(({ writer }) => writer === transaction.txId);
    columns.set(transaction.txId, Math.min(0, ...readers.map(({ reader }) => columnOf(reader))) - 1);
  }
  return columns;
}

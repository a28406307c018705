import type { Text } from '#trace/texts/text.ts';
import type { Harm } from '../harm/harm.ts';
import { type Period, laterEnd } from '../signals/time.ts';
import type { Incident } from '../basics/incident.ts';
import { WITHOUT_CAUSE } from '../basics/kinds.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import type { Element } from './dependencies.ts';
import type { Seen } from '../signals/seen.ts';
import type { Timeline } from '../signals/timeline.ts';

/**
 * How well an incident explains a transaction. `by_cause`: the transaction's error has this cause. `by_node`: its error or delay occurred
 * at the incident's node. `by_time`: it failed or waited in the right stage and period. `late`: only the node's own copy of the ledger was
 * late.
 */
export const FITS = ['late', 'by_time', 'by_node', 'by_cause'] as const;
export type Fit = (typeof FITS)[number];

/** A possible cause that a check offers. It becomes an incident unless another one is better supported. */
export interface Hypothesis
  extends Period,
    Pick<Incident, 'kind' | 'area' | 'severity' | 'channel' | 'nodes' | 'title' | 'cause' | 'remedy' | 'accusation'> {
  /** The incident stays open until this time, although it stopped disturbing the network earlier. Null while it is open. */
  readonly openUntil?: number | null;
  readonly relapses?: number;
  readonly evidence: readonly Seen[];
  /** The harm that this hypothesis explains. Hypotheses for the same harm compete. */
  readonly harm?: Harm;
  /** The faulty element, where it differs from what the kind, the nodes and the harm imply. */
  readonly element?: Partial<Element>;
  /**
   * What the records show, whatever the cause. An incident says this unless its cause is proved. `title` means that the title and the nodes
   * of the hypothesis already claim no more.
   */
  readonly observed?: 'title' | { readonly title: Text; readonly nodes: readonly string[] };
  /** Names the evidence that would confirm the hypothesis. If it is set, no proof establishes the hypothesis. */
  readonly wouldTell?: Text;
  /** Other nodes that report the fault or are affected by it. */
  readonly affectedNodes?: readonly string[];
  /** Distinguishes the incident from others of the same kind that begin at the same time, such as the key of a conflict storm. */
  readonly subject?: string;
  /** If it affected no transaction, a brief fault is dropped, and a fault that looks like maintenance is only a warning. */
  readonly ifHarmless?: 'drop' | 'warn' | null;
  /** The fault was reported only when a timer expired. It began at this time, or with an earlier transaction that it affected. */
  readonly waitingSince?: number;
  /** Only `--probe` shows the fault, so a hypothesis from logs about the same fault says more. */
  readonly isProbed?: true;
  readonly fit: (transaction: ReadTransaction) => Fit | null;
}

export const namesCause = ({ kind }: Hypothesis): boolean => !WITHOUT_CAUSE.has(kind);

/** Whether the check names a cause and sees no alternative. That ranks rivals, but only a proof establishes a cause. */
export const isUndisputed = (one: Hypothesis): boolean => namesCause(one) && one.wouldTell === undefined;

/** Faults that are reported together count as much as the gravest of them. */
export const ifAllHarmless = (all: readonly Hypothesis[]): 'drop' | 'warn' | null =>
  ([null, 'warn', 'drop'] as const).find((level) => all.some(({ ifHarmless = null }) => ifHarmless === level)) ?? null;

export function bestFit(fits: readonly (Fit | null)[]): Fit | null {
  return FITS.findLast((fit) => fits.includes(fit)) ?? null;
}

/** Keeps the joined `fit` functions in a flat list. Nested calls would overflow the stack when a crash loop absorbs many outages. */
const JOINED_FITS = new WeakMap<Hypothesis['fit'], readonly Hypothesis['fit'][]>();

/** Merges a hypothesis that is only a consequence into the incident that caused it. */
export function absorb(
  hypothesis: Hypothesis,
  consequence: Pick<Hypothesis, 'evidence' | 'fit' | 'nodes' | 'affectedNodes'>,
): Hypothesis {
  const fits = (JOINED_FITS.get(hypothesis.fit) ?? [hypothesis.fit]).concat(consequence.fit);
  const fit: Hypothesis['fit'] = (transaction) => bestFit(fits.map((one) => one(transaction)));
  JOINED_FITS.set(fit, fits);
  return {
    ...hypothesis,
    evidence: hypothesis.evidence.concat(consequence.evidence),
    affectedNodes: (hypothesis.affectedNodes ?? []).concat(consequence.nodes, consequence.affectedNodes ?? []),
    fit,
  };
}

/** As `absorb`, but the incident also covers the time, the channel and the severity of the consequence. */
export const spanning = (root: Hypothesis, consequence: Hypothesis): Hypothesis => ({
  ...absorb(root, consequence),
  from: Math.min(root.from, consequence.from),
  to: laterEnd(root.to, consequence.to),
  channel: (consequence.channel ?? root.channel) === root.channel ? root.channel : null,
  severity: consequence.severity === 'critical' || root.severity === 'warning' ? consequence.severity : root.severity,
  ifHarmless: ifAllHarmless([root, consequence]),
});

type Usual = 'nodes' | 'area' | 'severity' | 'channel' | 'fit';

/** A hypothesis about nodes. By default it is an error in the nodes' area, belongs to no single channel, and affects no transaction. */
export const faultOf = (
  { names }: Timeline,
  nodes: readonly string[],
  fields: Omit<Hypothesis, Usual> & Partial<Hypothesis>,
): Hypothesis => ({
  nodes,
  area: nodes.some((id) => names.kindOf(id) === 'orderer') ? 'ordering' : 'peers',
  severity: 'error',
  channel: null,
  fit: () => null,
  ...fields,
});

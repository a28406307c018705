import type { Incident } from '../basics/incident.ts';
import { WITHOUT_CAUSE } from '../basics/kinds.ts';
import type { Standstill } from '../basics/standstill.ts';
import type { Cause } from '../causes/findCause.ts';
import type { Harm } from '../harm/harm.ts';
import type { Outage } from '../outages/outage.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import type { Seen } from '../signals/seen.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { Facts, FactType } from './facts.ts';
import type { Signals } from './signals.ts';
import type { Period } from '../signals/time.ts';
import type { Element } from './dependencies.ts';

/**
 * How well an incident explains a transaction. `by_cause`: the transaction's error has this cause. `by_node`: its error or delay occurred
 * at the incident's node. `by_time`: it failed or waited in the right stage and period. `late`: only the node's own copy of the ledger was
 * late.
 */
export const FITS = ['late', 'by_time', 'by_node', 'by_cause'] as const;

export type Fit = (typeof FITS)[number];

/** One typed fact with its time, its place and its records. `kind` and `nodes` follow from the fact alone. */
export interface Observation<Type extends FactType = FactType>
  extends Period,
    Pick<Incident, 'kind' | 'area' | 'severity' | 'channel' | 'nodes' | 'accusation'> {
  readonly type: Type;
  readonly fact: Facts[Type];
  readonly evidence: readonly Seen[];
  /** The IDs of further records that it rests on. A proof may cite them, but they are not listed as evidence. */
  readonly records?: readonly string[];
  /** Whether a transaction shows this observation. */
  readonly fit: (transaction: ReadTransaction) => Fit | null;
  /** The incident stays open until this time, although it stopped disturbing the network earlier. Null while it is open. */
  readonly openUntil?: number | null;
  readonly relapses?: number;
  /** The first harm that belongs to it. */
  readonly harm?: Harm;
  /** The element that was seen to fail, where it differs from what the kind, the nodes and the harm imply. */
  readonly element?: Partial<Element>;
  /** Several faults would leave the same records, so no proof can establish its cause. */
  readonly isAmbiguous?: boolean;
  readonly error?: StatedError;
  /** Other nodes that report the fault or are affected by it. */
  readonly affectedNodes?: readonly string[];
  /** Distinguishes the incident from others of the same kind that begin at the same time, such as the key of a conflict storm. */
  readonly subject?: string;
  /**
   * If it affected no transaction, a brief fault is dropped, and a fault that looks like maintenance is only a warning. A notice is listed,
   * but notifies nobody.
   */
  readonly ifHarmless?: 'drop' | 'notice' | 'warn' | null;
  /** The fault was reported only when a timer expired. It began at this time, or with an earlier transaction that it affected. */
  readonly waitingSince?: number;
  readonly standstills?: readonly Standstill[];
}

/** Reads one type of fact from the signals, independently of all checks. */
export type Observer = (signals: Signals) => readonly Observation[];

export const isOfType = <Type extends FactType>(one: Observation, type: Type): one is Observation<Type> =>
  one.type === type;

/** Undefined if the observation has another type. */
export const factOf = <Type extends FactType>(one: Observation, type: Type): Facts[Type] | undefined =>
  isOfType(one, type) ? one.fact : undefined;

export const outageOf = (one: Observation): Outage | undefined => factOf(one, 'outage')?.outage;

/** Whether the observation says only that something did not work, and leaves open why. */
export const isSymptom = ({ kind }: Pick<Observation, 'kind'>): boolean =>
  WITHOUT_CAUSE.has(kind) || kind === 'no_leader';

/** Whether the observation points to one kind of fault. */
export const isClear = ({ kind, isAmbiguous }: Observation): boolean => !WITHOUT_CAUSE.has(kind) && !isAmbiguous;

/** The error that an observation states. `key` is equal for all nodes, channels and chaincodes that fail alike. */
export interface StatedError {
  /** Its entry in the catalogue. */
  readonly id: string | undefined;
  readonly key: string;
}

export const statedError = (cause: Cause | null, message = ''): StatedError => ({
  id: cause?.id,
  key: cause === null ? message : JSON.stringify(cause.cause),
});

type Usual = 'nodes' | 'area' | 'severity' | 'channel' | 'fit';

/** An observation of nodes. By default it is an error in the nodes' area, belongs to no single channel, and affects no transaction. */
export const observedAt = <Type extends FactType>(
  { names }: Timeline,
  nodes: readonly string[],
  fields: Omit<Observation<Type>, Usual> & Partial<Pick<Observation, Usual>>,
): Observation<Type> => ({
  nodes,
  area: nodes.some((id) => names.kindOf(id) === 'orderer') ? 'ordering' : 'peers',
  severity: 'error',
  channel: null,
  fit: () => null,
  ...fields,
});

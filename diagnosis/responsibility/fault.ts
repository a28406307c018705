import type { Place } from '../basics/incident.ts';
import type { IncidentKind } from '../basics/kinds.ts';
import type { Responsibility } from '../basics/responsibility.ts';
import { factOf, type Observation } from '../observations/observation.ts';
import type { Signals } from '../observations/signals.ts';
import type { Judgement } from '../proofs/judge.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import type { Report } from '../signals/reports.ts';

/** What is known about a fault when its side is decided. */
export interface Fault extends Pick<Signals, 'timeline' | 'transactions'> {
  /** The observation as it is if the most likely cause is true. */
  readonly assumed: Observation;
  readonly place: Place;
  readonly harmed: readonly ReadTransaction[];
}

/** A suspected change or setting of a node takes the place of the observation. A new message or a deviating metric does not, because it may be a mere effect. */
export function faultOf(
  signals: Signals,
  { assumed, lead, proof }: Judgement,
  place: Place,
  harmed: readonly ReadTransaction[],
): Fault {
  const nodes =
    proof === null && (lead?.type === 'change' || lead?.type === 'setting') ? (lead.suspicion!.suspects ?? []) : [];
  const likely: Observation = nodes.length === 0 ? assumed : { ...assumed, kind: 'misconfiguration', nodes };
  return { ...signals, assumed: likely, place, harmed };
}

/** Returns null if the rule does not apply. A certain answer stays certain only if the cause is established too. */
export type SideRule = (fault: Fault) => Responsibility | null;

/** The errors from which the fault was observed, if any. */
export const errorsOf = ({ assumed }: Fault): readonly Report[] =>
  factOf(assumed, 'errors')?.errors.map(({ report }) => report) ?? [];

export const isOfLinks = (kind: IncidentKind): boolean => kind === 'node_cut_off' || kind === 'link_slow';

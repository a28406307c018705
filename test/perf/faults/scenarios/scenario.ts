import type { IncidentKind } from '#diagnosis/basics/kinds.ts';
import type { Clients } from '../clients.ts';
import type { Draw } from '../draw.ts';
import type { FaultNetwork } from '../network.ts';
import type { Place } from '../recording.ts';
import type { Consensus } from '../topology.ts';

export interface ScenarioContext {
  readonly network: FaultNetwork;
  readonly clients: Clients;
  readonly draw: Draw;
  /** Notes a step for the reader of the recording. */
  readonly note: (what: string) => void;
  readonly durationMs: number;
  /** Waits until the drawn duration is over. */
  readonly hold: () => Promise<void>;
  /** Repeats an action until the drawn duration is over. */
  readonly repeat: (action: () => Promise<unknown>) => Promise<void>;
  /** Leaves a range of bytes out of a node's log. */
  readonly dropLog: (host: string, start: number, end: number) => void;
}

export interface Scenario {
  /** The kinds of incident that correctly describe this fault. */
  readonly kinds: readonly IncidentKind[];
  /** Matches titles that name a different cause of the same kind. */
  readonly falseTitle?: RegExp;
  /** An incident names the cause correctly if its title and cause match this. Null for maintenance. */
  readonly words: RegExp | null;
  /** Replaces `words` for the first organisation's server, if its sources cannot show the whole cause. */
  readonly ownWords?: RegExp;
  /** Set for scenarios of the production network. */
  readonly consensus?: Consensus;
  /** Matches false statements in a title, a line break and a cause. */
  readonly untrue?: RegExp;
  /** Matches statements that are false even as a suspicion. */
  readonly never?: RegExp;
  /** Matches the clue that gives the fault away. */
  readonly decisive?: RegExp;
  /** The fault cannot be undone, so the recording ends with it. */
  readonly isFinal?: boolean;
  /** The error that each harmed client sees. Only a fault with such an error may overlap another, because its calls are recognisable. */
  readonly clientError?: RegExp;
  /** Without this program on PATH, the scenario is not drawn. */
  readonly program?: string;
  /** Applies the fault and undoes it. */
  readonly run: (context: ScenarioContext) => Promise<Place>;
}

export type Scenarios = Readonly<Record<string, Scenario>>;

export const SLOW = /slow|\btook\b|\btakes?\b|longer|latenc|delay|\blate(r)?\b/;

/** Returns a pattern that matches a sentence which says that the subject is slow. */
export function slow(subject: string): RegExp {
  const gap = String.raw`((?!\. ).){0,80}`;
  return new RegExp(`(${subject})${gap}(${SLOW.source})|(${SLOW.source})${gap}(${subject})`);
}

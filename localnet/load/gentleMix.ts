import { DEFAULT_MIX, type Mix } from './mix.ts';

/** A healthy network has occasional read conflicts. Any other failure that keeps recurring is an incident, and FTL reports it. */
const IN_ORDER: Mix = { ...DEFAULT_MIX, conflict: 1.5, fail: 0, disagree: 0, unendorsed: 0, forged: 0 };

/** Single failures early in each run, by the number of their operation, so that a newcomer finds an example of each kind. */
const EXAMPLES: ReadonlyMap<number, Mix> = new Map([
  [20, { conflict: 1 }],
  [40, { fail: 1 }],
  [70, { unendorsed: 1 }],
  [100, { forged: 1 }],
]);

const DISAGREEING: Mix = { ...IN_ORDER, disagree: 30 };

/** The operations that the demonstration sends to the sample `assets`. */
export class GentleMix {
  /** Whether about a quarter of the calls go to the function whose result differs on each peer. */
  disagrees = false;

  /** @param number counts the operations of a run from 0 */
  at(number: number): Mix {
    return EXAMPLES.get(number) ?? (this.disagrees ? DISAGREEING : IN_ORDER);
  }
}

import type { IncidentKind } from '../basics/kinds.ts';
import type { Candidate } from '../checks/candidate.ts';
import { assuming } from '../checks/rankCandidates.ts';
import type { Answer } from '../clues/clue.ts';
import type { Examined } from '../clues/commonSuspects.ts';
import { leadOf, namedSetting, provedChange, strikingSetting, suspectedSetting } from '../clues/rankClues.ts';
import { isSymptom, type Observation } from '../observations/observation.ts';
import type { Signals } from '../observations/signals.ts';
import { type Proof, proofOf } from './proofOf.ts';

/** What is known about the cause of a group. */
export interface Judgement {
  readonly kind: IncidentKind;
  readonly proof: Proof | null;
  /** The most likely cause that a check found. */
  readonly checked: Candidate | undefined;
  /** The clue that is more likely still. With a proof, it is a change or a setting that only adds to the cause. */
  readonly lead: Answer | undefined;
  /** A setting that fits a kind of fault whose usual advice does not think of settings. */
  readonly oddSetting?: Answer | undefined;
  /** All possible causes, the most likely first. */
  readonly candidates: readonly Candidate[];
  /** The group as it is if the cause that a check found is true. */
  readonly assumed: Observation;
}

/** The kinds of faults that a node's setting can produce. */
const OF_SETTINGS: ReadonlySet<IncidentKind> = new Set([
  'misconfiguration',
  'limit_reached',
  'repeated_error',
  'repeated_warning',
  'refusals_rising',
  'endorsements_differ',
  'chaincode_unavailable',
  'state_database_unavailable',
  'clock_skew',
]);

/** A setting can produce these too, but most have other causes, beside which nodes log all sorts of timeouts and limits. */
const RARELY_OF_SETTINGS: ReadonlySet<IncidentKind> = new Set([
  'node_cut_off',
  'no_leader',
  'node_not_starting',
  'node_crashing',
  'channel_stopped',
]);

function settingOf(kind: IncidentKind, isProved: boolean, clues: readonly Answer[]): Answer | undefined {
  if (OF_SETTINGS.has(kind)) {
    return (isProved ? namedSetting : suspectedSetting)(clues);
  }
  return RARELY_OF_SETTINGS.has(kind) ? strikingSetting(clues) : undefined;
}

const onlyNames = ({ kind, suspects, against }: Candidate): boolean => (kind ?? suspects ?? against) === undefined;

/** Looks for a proof of the observation itself, or else of the best candidate. Without one, the clues offer further candidates. */
export function judge(signals: Signals, { group, clues }: Examined, offered: readonly Candidate[]): Judgement {
  const ownProof = proofOf(signals, group);
  // If the observation is proved by itself, a candidate can only give it a name.
  const checked = offered.find((one) => !one.isUnranked && (ownProof === null || onlyNames(one)));
  const assumed = checked === undefined ? group : assuming({ candidate: checked, observed: group });
  const { kind } = assumed;
  const proof = ownProof ?? (checked === undefined ? null : proofOf(signals, assumed));
  const setting = settingOf(kind, proof !== null, clues);
  // A kind of fault gives way only to a change or a setting, because a new log message may belong to another fault.
  const best = proof === null && isSymptom(assumed) ? leadOf(clues) : (provedChange(clues) ?? setting);
  // A standstill is explained only by a definite suspect, because every outage of ordering makes nodes log ambiguous errors.
  const lead = kind === 'no_leader' && best?.suspicion!.name === null ? undefined : best;
  const candidates = proof === null ? [...(lead ? [lead.suspicion!] : []), ...offered] : [];
  const oddSetting = RARELY_OF_SETTINGS.has(kind) ? setting : undefined;
  return { kind, proof, checked, lead, oddSetting, candidates, assumed };
}

/** The names that tell faults of one type apart. They may belong to any organisation or channel, so limited accounts get none. */
export interface SubjectDetails {
  readonly nodes?: readonly string[];
  readonly chaincode?: string;
  readonly collection?: string;
  readonly key?: string;
  /** What changed, such as the path in a channel's configuration. */
  readonly element?: string;
  /** The words of an error that the catalogue does not know, without numbers and addresses. */
  readonly message?: string;
  /** The ID of the suspected cause. */
  readonly suspect?: string;
  /** A digest of the title, if an earlier release stored nothing better. */
  readonly title?: string;
}

/**
 * What an incident is about. Unrelated faults share a general kind such as `misconfiguration`, and their subjects tell them apart. The
 * subject of a fault is deeply equal each time that it occurs, however it is worded.
 */
export type IncidentSubject = { readonly details?: SubjectDetails } & (
  | { readonly type: 'conflict' | 'change' }
  /** `cause` is the error's ID in the catalogue. Null if the catalogue does not know it. */
  | { readonly type: 'error'; readonly cause: string | null }
  /** Calls were harmed in this step, for no known reason. */
  | { readonly type: 'calls'; readonly effect: string; readonly step: string | null }
  /** `pattern` is a name of `reach/linkPatterns.ts`. */
  | { readonly type: 'link'; readonly pattern: string }
  /** `topic` is the question of `--probe` that failed (`signals/probeFailures.ts`). */
  | { readonly type: 'probe'; readonly topic: string }
  /** An earlier release stored the incident, and only its title is known. */
  | { readonly type: 'unknown' }
);

/** The ID in the catalogue of the error that an incident is about, if it has one. */
export const causeIdOf = ({ subject }: { readonly subject?: IncidentSubject }): string | null =>
  subject?.type === 'error' ? subject.cause : null;

export const TRUTH_FILE = 'truth.json';
/** The blocks that existed before the change was sent. */
export const BLOCKS_FOLDER = 'blocks';

/** What happened when a change was applied. No case declares an expected result. */
export interface Truth {
  /** The arguments that give the change to `ftl preflight`, in the folder of the case. */
  readonly args: readonly string[];
  /** `needs_signatures`: Go refused the change as it was, and accepted it after all organisations had signed or approved it. */
  readonly acceptance: 'accepted' | 'needs_signatures' | 'refused';
  readonly refusal: string | null;
  /** The actions that worked before the change and kept failing after it, with their errors. */
  readonly harm: readonly string[];
}

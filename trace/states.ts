/** States of a transaction. */
export const STATES = {
  in_progress: 'Endorsed, submitted or ordered recently. Further steps may still arrive.',
  valid: 'In a block and valid.',
  invalid: 'In a block but invalid. `code` contains the reason.',
  rejected: 'Endorsers or the ordering service rejected it, or the gateway returned an error, and it is in no block.',
  lost: 'An orderer accepted it, but no block contains it, and the ordering service can no longer hold it.',
  query: 'A query that did not fail at a gateway, or a call of a system chaincode that is never ordered.',
  unknown: 'The outcome is unknown. The findings say what is known and what to collect.',
  canary: 'FTL sent it as a probe. Figures leave it out. `code` contains its validation code if it was ordered.',
  reported: 'Only an application reported it. Figures leave it out, because spans may be sampled or invented.',
} as const;

export type TxState = keyof typeof STATES;
export const TX_STATES = Object.keys(STATES) as [TxState, ...TxState[]];

/** The states that no count, rate or baseline includes. */
export const UNCOUNTED_STATES = ['canary', 'reported'] as const satisfies readonly TxState[];

export const isCounted = (state: TxState): boolean => !(UNCOUNTED_STATES as readonly TxState[]).includes(state);

/** The states that the search value `failed` includes. */
export const FAILED_STATES = ['invalid', 'rejected', 'lost'] as const satisfies readonly TxState[];

export const isFailed = (state: TxState): boolean => (FAILED_STATES as readonly TxState[]).includes(state);

/** Derives the state from the validation code, for summaries that older versions wrote without a state. */
export function stateByCode(code: string | null): TxState {
  if (code === null) {
    return 'unknown';
  }
  return code === 'VALID' ? 'valid' : 'invalid';
}

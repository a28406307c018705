import type { Trace } from '#trace/trace.ts';

const NO_TIME = { startedAt: null, endedAt: null, durationUs: null };
/** A trace without any facts. It replaces a missing trace, and is the base of hand-written traces. */
export const EMPTY_TRACE: Trace = {
  channel: '',
  txId: '',
  traceId: '',
  type: null,
  chaincode: null,
  function: null,
  creator: null,
  code: null,
  state: 'unknown',
  settlesAt: null,
  block: null,
  ...NO_TIME,
  stages: { endorse: NO_TIME, order: NO_TIME, deliver: NO_TIME, commit: NO_TIME },
  participants: [],
  edges: [],
  commits: [],
  missing: [],
  unobserved: [],
  endorsers: [],
  policy: { expression: null, satisfied: null, satisfiedBy: [], reason: null },
  readWriteSets: [],
  findings: [],
  events: [],
  duplicates: [],
  clockOffsets: {},
  recordCount: 0,
};

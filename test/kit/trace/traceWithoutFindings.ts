import { assemble } from './assemble.ts';
import { blockRecords, CHANNEL, infoRecords, networkFacts, TX_ID } from '#test/kit/trace/exampleNetwork.ts';
import type { TraceWithoutFindings } from '#trace/assemble/traceWithoutFindings.ts';
import { buildNetwork } from '#trace/topology/buildNetwork.ts';
import type { StreamBreak } from '#trace/topology/streamBreaks.ts';
import type { Finding } from '#trace/trace.ts';
import { findAll } from '#trace/findings/catalogue.ts';
import { findCause, rankOf } from '#diagnosis/causes/findCause.ts';
import { explained } from '#trace/findings/explanation.ts';
import { withMessage } from '#trace/findings/withMessages.ts';

/** The trace of a healthy transaction in block 4, without any finding. */
export const healthy = assemble([...blockRecords(), ...infoRecords()], {
  channel: CHANNEL,
  txId: TX_ID,
  network: buildNetwork(networkFacts()),
});

const NOTHING_WRONG = {
  blockEdges: [],
  codeWitnesses: [],
  hashWitnesses: [],
  denials: [],
  blockFaults: [],
  reasons: [],
  privateDataMissing: [],
  isAbsenceProved: false,
  orderers: [],
  joinedLater: [],
  beginnings: [],
  conflicts: [],
  writers: [],
  laterBlocks: [],
  differences: [],
  unanswered: [],
  skewRecords: [],
  isAmbiguous: false,
  ambiguousRecords: [],
  validationRecords: [],
  streamBreaks: [],
} as const satisfies Partial<TraceWithoutFindings>;

/** Returns the findings of the healthy trace with these changes. */
export const findingsWith = (changes: Partial<TraceWithoutFindings>): Finding[] =>
  findAll({ ...healthy, ...NOTHING_WRONG, ...changes }).map((finding) =>
    withMessage({ ...finding, text: explained(finding, { findCause, rankOf }) }),
  );

/** A gap of one record in a peer's stream. */
export const gap = (number: number, more: Partial<StreamBreak> = {}): StreamBreak => ({
  node: 'Org1MSP/peer0.org1.example.com',
  kind: 'missing',
  stream: 'f00d',
  from: number,
  to: number,
  since: '2026-11-21T00:20:42.900000Z',
  until: '2026-11-21T00:20:42.950000Z',
  told: true,
  fault: null,
  record: `check ${number}`,
  ...more,
});

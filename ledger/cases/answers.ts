import { z } from 'zod';
import { MAX_CLIENT_ID } from '#trace/clientIds/clientId.ts';
import { Omission } from '../tables/omission.ts';

/** The longest value that has a file. A client ID is the longest name of a party. */
export const MAX_VALUE_LENGTH = MAX_CLIENT_ID;

export const PARTS = ['signer', 'argument', 'write', 'delete', 'read', 'privateKey', 'event', 'response'] as const;

export const Spot = z.object({
  part: z.enum(PARTS).describe('`write`, `delete` and `read` are about a key, and `privateKey` about the hash of one'),
  name: z
    .string()
    .describe('The signer, the number of the argument, the key, the collection, or the name of the event'),
  chaincode: z.string().describe('The chaincode of the key').optional(),
  field: z.string().describe('Such as `items[2].id`, or empty for the whole value. Absent for a key itself').optional(),
});
/** A position in a transaction. */
export type Spot = z.infer<typeof Spot>;

export const Occurrence = Spot.extend({
  text: z.string().describe('The text at this position, if it is more than the value. It may be shortened').optional(),
});
export type Occurrence = z.infer<typeof Occurrence>;

const Figure = z.object({ key: z.string(), field: z.string(), text: z.string() });
export type Figure = z.infer<typeof Figure>;

export const CaseStep = z.object({
  channel: z.string(),
  txId: z.string(),
  block: z.int(),
  txIndex: z.int(),
  time: z.string().nullable().describe("The client's timestamp"),
  code: z.string().nullable().describe('Only a step with the code `VALID` changed the ledger. Null if it is unknown'),
  signer: z.string().nullable(),
  chaincode: z.string().nullable(),
  function: z.string().nullable(),
  occurrences: z.array(Occurrence).describe('Where the value occurs'),
  moreOccurrences: z.int().describe('How many further occurrences are not listed').optional(),
  isUnchanged: z
    .literal(true)
    .describe('The value occurs only in entries of lists that the step wrote back unchanged')
    .optional(),
  figures: z.array(Figure).describe('The first written fields that are named like an amount or a status').optional(),
});
export type CaseStep = z.infer<typeof CaseStep>;

export const CaseFile = z.object({
  value: z.string(),
  total: z.int().describe('The number of steps on all pages'),
  items: z
    .array(CaseStep)
    .describe('In the order of each ledger. Channels are interleaved by the times of their blocks'),
  next: z.string().nullable().describe('The cursor of the next page'),
  omissions: z.array(Omission).describe('Why steps may be missing'),
});
export type CaseFile = z.infer<typeof CaseFile>;

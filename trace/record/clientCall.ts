import { z } from 'zod';
import { hexOf } from './recordFormats.ts';

const Name = z.string().min(1).max(256);
const Code = z.string().regex(/^[A-Z_]{2,40}$/);

/** A call to a gateway, as its application reported it. Anybody who may send spans can invent every field. */
export const ClientCall = z.object({
  operation: z.enum(['evaluate', 'endorse', 'submit', 'commit_status']),
  transaction: hexOf(32),
  trace: hexOf(16).describe('The OpenTelemetry trace of the application'),
  service: Name.optional(),
  creator: Name.optional(),
  chaincode: Name.optional(),
  function: Name.optional(),
  address: Name.describe('The address that the application called'),
  gateway: Name.describe('The host name that the application expected at this address').optional(),
  status: Code.describe('The name of the gRPC status'),
  responded: z.boolean().describe('For an error: whether it came from a server').optional(),
  code: Code.describe('The validation code that the application received').optional(),
  error: z.string().optional(),
  details: z.array(z.object({ address: z.string(), msp: z.string(), message: z.string() })),
});
export type ClientCall = z.infer<typeof ClientCall>;

export const ReportedCall = ClientCall.extend({
  startedAt: z.string().describe('By the clock of the application'),
  durationUs: z.number(),
  record: z.string(),
});
export type ReportedCall = z.infer<typeof ReportedCall>;

export const ApplicationReport = z
  .object({
    creator: z.string().nullable(),
    chaincode: z.string().nullable(),
    function: z.string().nullable(),
    isContradicted: z.boolean().describe('Blocks, logs or other spans disagree. The three names are then null'),
    waitedUs: z.number().describe('The sum of the durations of the reported calls'),
    calls: z.array(ReportedCall),
  })
  .describe('Reported by the application. No node confirms it');
export type ApplicationReport = z.infer<typeof ApplicationReport>;

/** This checkpoint exists once a store has such calls, so that lists need not look for them in other stores. */
export const CLIENT_CALLS_MARK = 'client-calls';

export const isClientCall = ({ record }: { readonly record: { readonly ftl: { readonly point: string } } }): boolean =>
  record.ftl.point === 'client.call';

import { z } from 'zod';
import { ConfigChange } from '#trace/record/recordedNetwork.ts';

const Policy = z.string().nullable().describe('Endorsement policy in readable form; null if unknown');

const ChannelOrganization = z.object({
  msp: z.string(),
  role: z.enum(['application', 'orderer']),
  anchorPeers: z.array(z.string()),
  ordererEndpoints: z.array(z.string()),
  endorsementPolicy: Policy,
});

const ChannelConfiguration = z.object({
  block: z.int().describe('The block that contains the configuration'),
  at: z.string(),
  sequence: z.int(),
  organizations: z.array(ChannelOrganization),
  ordererAddresses: z.array(z.string()).describe('Channel-wide addresses, as older networks have them'),
  consensus: z.string().nullable(),
  orderById: z.literal(true).optional().describe('Present if consensus orders the hashes of envelopes'),
  consenters: z.array(z.object({ address: z.string(), name: z.string().nullable(), msp: z.string().nullable() })),
  batchTimeoutUs: z.int().nullable(),
  maxMessageCount: z.int().nullable(),
  endorsementPolicy: Policy,
});

export const ChaincodeVersion = z.object({
  block: z.int().describe('The block that committed the definition'),
  at: z.string(),
  sequence: z.int(),
  version: z.string().nullable(),
  endorsementPolicy: Policy,
});

export const ChannelDetails = z.object({
  channel: z.string(),
  height: z.int(),
  configuration: ChannelConfiguration.nullable().describe('The newest collected configuration; null if there is none'),
  chaincodes: z.array(
    z.object({
      name: z.string(),
      definitions: z.array(ChaincodeVersion).describe('Collected definitions, newest first'),
    }),
  ),
});

export const ConfigUpdateQuery = z.strictObject({
  before: z.coerce.number().int().min(0).describe('Only updates in blocks with lower numbers').optional(),
  limit: z.coerce.number().int().min(1).max(100).describe('Defaults to 20').optional(),
});

export const ConfigUpdateList = z.object({
  items: z.array(
    z.object({
      block: z.int(),
      at: z.string(),
      sequence: z.int(),
      txId: z.string().nullable(),
      author: z.string().nullable().describe('Who requested the update'),
      signers: z.array(z.string()),
      changes: z.array(ConfigChange).nullable().describe('Null for the first configuration, or if unknown'),
      truncated: z.boolean(),
      revoked: z
        .array(
          z.object({
            msp: z.string(),
            serial: z.string(),
            name: z
              .string()
              .nullable()
              .describe('The holder; null if no block contains the certificate, or if it is hidden'),
          }),
        )
        .describe('The certificates that it revoked. Empty if the previous configuration was not collected'),
    }),
  ),
  next: z.int().nullable().describe('Pass it as `before` to get the next page; null on the last page'),
});

export const ChannelParams = z.strictObject({ channel: z.string().min(1).max(249) });

import { z } from 'zod';

/** Somebody whom a chaincode names, such as an owner or a payee. */
export const Account = z.object({
  id: z.string().describe('The text that the chaincode uses'),
  name: z.string().nullable().describe("The certificate's common name; null if the text is not a client ID"),
  identity: z.string().nullable().describe('ID of the participant; null if no known certificate matches'),
  hasNamesake: z
    .literal(true)
    .describe('Set if a certificate with another subject or issuer has the same organisation and common name')
    .optional(),
});
export type Account = z.infer<typeof Account>;

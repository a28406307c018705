import { z } from 'zod';

/** Somebody whom a chaincode names, such as an owner or a payee. */
export const Account = z.object({
  id: z.string().describe('The text that the chaincode uses'),
  name: z.string().nullable().describe("The certificate's common name; null if the text is not a client ID"),
  identity: z.string().nullable().describe('ID of the participant; null if no known certificate matches'),
});
export type Account = z.infer<typeof Account>;

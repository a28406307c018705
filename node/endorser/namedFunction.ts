import { functionNameOf } from '#fabric/protos/functionName.ts';
import type { ChaincodeInputMessage } from '#fabric/protos/proposalMessages.ts';

/** The function's name for traces: the first argument if it looks like a name. */
export function namedFunction({ args }: ChaincodeInputMessage): { readonly function?: string } {
  const name = functionNameOf(args);
  return name === null ? {} : { function: name };
}

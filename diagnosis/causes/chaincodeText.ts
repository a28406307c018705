import { CHAINCODE } from './subjects/chaincode.ts';

/** Fabric's words before a chaincode's error, and those after which FTL's peer appends a chaincode's output. */
const INTRODUCTION = new RegExp(
  [
    ...CHAINCODE['chaincode_error']!.patterns.map(({ source }) => `${source}(?:: )?`),
    String.raw`(?:container exited with [^:\n]{1,40}|for transaction\. Last output):\s`,
  ].join('|'),
  'i',
);

/** Splits a message where the text of a chaincode begins. Null if the message does not say that it has such a text. */
export function splitAtChaincodeText(
  message: string,
): { readonly ofNode: string; readonly ofChaincode: string } | null {
  const match = INTRODUCTION.exec(message);
  const at = match === null ? message.length : match.index + match[0].length;
  return at === message.length ? null : { ofNode: message.slice(0, at), ofChaincode: message.slice(at) };
}

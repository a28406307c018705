import type { KeyName } from '../../../trace/keys/keyHistory.ts';
import { userText } from '../shared/model/userText.ts';
import { KeyLink } from '../shared/parts/keyLink.tsx';
import { conflictTexts } from './conflictTexts.ts';

export interface Called {
  readonly chaincode: string | null;
  readonly function: string | null;
}

export function calledWords({ chaincode, function: name }: Called): string {
  const called = name === null ? conflictTexts.text('unknownFunction') : userText(name);
  return chaincode === null ? called : `${userText(chaincode)}${name === null ? ': ' : '.'}${called}`;
}

export const HotKey = ({ name: { channel, namespace, collection, key } }: { readonly name: KeyName }) => (
  <KeyLink channel={channel} namespace={namespace} collection={collection} name={key} />
);

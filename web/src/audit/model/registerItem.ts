import type { RegisterKind } from '../../shared/api/types.ts';

export const REGISTER_KINDS = [
  'organization',
  'identity',
  'chaincode',
  'function',
] as const satisfies readonly RegisterKind[];

/** The words that users write for each kind in their files, in lower case. */
const KIND_WORDS: Readonly<Record<RegisterKind, readonly string[]>> = {
  organization: ['organization', 'organisation', 'organizations', 'organisations', 'org', 'msp', '组织'],
  identity: [
    'identity',
    'identities',
    'client',
    'node',
    'peer',
    'orderer',
    'user',
    'identität',
    'benutzer',
    '身份',
    '客户端',
    '节点',
  ],
  chaincode: ['chaincode', 'chaincodes', 'contract', '链码'],
  function: ['function', 'functions', 'funktion', '函数'],
};

export function kindOf(word: string): RegisterKind | null {
  const lower = word.trim().toLowerCase();
  return REGISTER_KINDS.find((kind) => KIND_WORDS[kind].includes(lower)) ?? null;
}

/** The kind that a name's form implies; null if it could be any kind. */
export function kindOfName(name: string): RegisterKind | null {
  return name.includes('/') ? 'identity' : /^\w+MSP$/i.test(name) ? 'organization' : null;
}

export interface NewItem {
  readonly kind: RegisterKind;
  readonly name: string;
  readonly note?: string;
}

export type ItemProblem = 'nameMissing' | 'identityWithoutMsp' | 'functionWithoutChaincode' | 'tooLong' | 'lineBreak';
const LONGEST_NAME = 1000;
const LONGEST_NOTE = 2000;

/** Validates an item that a user typed or saved. An identity may have its certificate's subject instead of the common name. */
export function makeItem(kind: RegisterKind, text: string, note = ''): NewItem | ItemProblem {
  const name = kind === 'identity' ? withCommonName(text.trim()) : text.trim();
  if (name === '') {
    return 'nameMissing';
  }
  if (/[\r\n]/.test(name)) {
    return 'lineBreak';
  }
  if (kind === 'identity' && !/^[^/]+\/./s.test(name)) {
    return 'identityWithoutMsp';
  }
  if (kind === 'function' && !/^[^.]+\../s.test(name)) {
    return 'functionWithoutChaincode';
  }
  if (name.length > LONGEST_NAME || note.length > LONGEST_NOTE) {
    return 'tooLong';
  }
  return { kind, name, ...(note.trim() !== '' && { note: note.trim() }) };
}

/** `Org1MSP/CN=ann,OU=client` or `Org1MSP/OU = client, CN = ann`, as OpenSSL prints it, is `Org1MSP/ann`. */
function withCommonName(text: string): string {
  const slash = text.indexOf('/');
  const name = /(?:^|[,/+]\s*)CN\s*=\s*((?:\\.|[^,/+\\])+)/.exec(text.slice(slash + 1))?.[1];
  return slash < 1 || name === undefined ? text : `${text.slice(0, slash)}/${name.replaceAll(/\\(.)/g, '$1').trim()}`;
}

import { caseOf, type ExportedTransaction, type Manifest, type Missing, type Part, type Subject } from '../format.ts';

/** A transaction's block records list all transactions of the block, so long lists are cut. */
const MAX_LISTED = 100;

interface About extends Pick<Manifest, 'subject' | 'ftl' | 'transactions'> {
  /** The exporter may see only a part of the network. */
  readonly isLimited: boolean;
}

/** The text for people who open the file without FTL. */
export function readme(
  { subject, ftl, transactions, isLimited }: About,
  { parts, missing }: { readonly parts: readonly Part[]; readonly missing: readonly Missing[] },
): string {
  const listed = transactions.slice(0, MAX_LISTED).map(transactionLine);
  const more = transactions.length - listed.length;
  const has = (kind: Part['kind']): boolean => parts.some((part) => part.kind === kind);
  const isCase = caseOf(subject) !== undefined;
  const isReduced = parts.some(({ omitted }) => omitted !== undefined);
  const contents = CONTENTS.filter(([kind]) => has(kind)).map(([kind, text]) =>
    kind === 'block' && isReduced ? REDUCED_BLOCKS : text,
  );
  return [
    'EVIDENCE ABOUT TRANSACTIONS OF A HYPERLEDGER FABRIC NETWORK',
    '',
    `The exporter states that this file is about ${subjectText(subject)}${isLimited ? ', but only those that the exporter may see' : ''}.`,
    `It was made by FTL ${ftl}.`,
    '',
    'WHAT CAN BE PROVED, AND WHAT IS ONLY STATED',
    '',
    'The exporter can write anything into this text. Rely only on what `ftl evidence verify` lists as proved.',
    '',
    'Blocks, signatures and certificates can prove, without trust in FTL or its operator:',
    '',
    '  - that a transaction is in a whole block that the orderers signed',
    '  - who created and who endorsed it, what it called, and what it read and wrote',
    ...(isCase ? [] : ['  - that the file lists every transaction of its subject in an unbroken range of blocks']),
    '  - that a node wrote the records that it signed',
    '',
    'Everything else is stated, and not proved:',
    '',
    '  - whether a transaction is valid, because nobody signs validation codes',
    '  - queries, rejected transactions, and all other transactions that are not in a block',
    '  - that a transaction belongs to a block from which other transactions were left out',
    ...(isCase ? ['  - that the value occurs in the listed transactions, and in no others'] : []),
    '  - that other blocks and channels have no transactions of the subject',
    '  - timestamps (set by clients and nodes), the path through the network, and findings',
    '',
    'TO CHECK THIS FILE',
    '',
    '  ftl evidence verify FILE.zip',
    '',
    'works on a machine without a network connection. It says what is proved, by whom, and what is not. To rule out a',
    'forged network, get the CA certificates or the first block of the channel from the organisations themselves:',
    '',
    '  ftl evidence verify FILE.zip --trust genesis.block',
    '',
    "Without FTL, verify the exporter's signature of the list of files, and then the SHA-256 of each listed file:",
    '',
    '  openssl dgst -sha256 -verify exporter.pem -signature manifest.sig manifest.json',
    '',
    'TRANSACTIONS, AS THE EXPORTER STATES THEM',
    '',
    ...listed,
    ...(more > 0 ? [`  and ${more} more, see manifest.json`] : []),
    '',
    'CONTENTS',
    '',
    ...contents.flatMap((lines) => lines),
    '  manifest.json       the list of files with their hashes, and what is missing',
    "  manifest.sig        the exporter's signature of manifest.json",
    "  exporter.pem        the exporter's public key",
    '',
    'MISSING, AS THE EXPORTER STATES IT',
    '',
    ...(missing.length === 0 ? ['  nothing'] : missing.map(({ text }) => `  - ${plain(text)}`)),
    '',
  ].join('\n');
}

const CONTENTS: readonly (readonly [Part['kind'], readonly string[]])[] = [
  [
    'block',
    [
      '  blocks/             whole blocks with their signatures, in the format of `peer channel fetch`.',
      '                      They can contain transactions of others, with arguments and values',
    ],
  ],
  ['headers', ['  headers/            the headers between these blocks, each with the hash of the previous header']],
  ['records', ['  records/            records as the nodes wrote, hashed and signed them']],
  ['certificate', ['  certificates/       certificates of the signers of blocks, transactions and records']],
  ['traces', ["  ftl/traces.ndjson   FTL's view of each transaction"]],
  [
    'statement',
    [
      "  ftl/statement.csv   FTL's statement of the account. `ftl evidence verify` recomputes it from the blocks",
      '                      with the mapping in manifest.json, and says which figures are only stated',
    ],
  ],
  ['derived_records', ['  ftl/records.ndjson  what FTL read from blocks and logs. Nobody signed it']],
];

const REDUCED_BLOCKS: readonly string[] = [
  '  blocks/             blocks with their signatures, in the format of `peer channel fetch`.',
  '                      Transactions of others were left out',
];

function subjectText(subject: Subject): string {
  if (subject.kind === 'transaction') {
    return `transaction ${plain(subject.txId)} of channel ${plain(subject.channel) || '(none)'}`;
  }
  if (subject.kind === 'key') {
    const { key, namespace, channel } = subject;
    return `the transactions in the history of key ${plain(key)} of chaincode ${plain(namespace)} on channel ${plain(channel)}`;
  }
  if (subject.kind === 'statement') {
    const { account, asset, namespace, channel, firstBlock, lastBlock } = subject;
    const only = asset === undefined ? '' : ` for asset ${plain(asset)}`;
    return `the transfers of account ${plain(account)}${only} of chaincode ${plain(namespace)} in blocks ${firstBlock} to ${lastBlock} of channel ${plain(channel)}`;
  }
  const value = caseOf(subject);
  if (value !== undefined) {
    return `the transactions that contain the value ${plain(value)}, or that this party signed`;
  }
  const { from, to, channel } = subject;
  const what =
    subject.kind === 'organization' ? `the transactions of organisation ${plain(subject.msp)}` : 'all transactions';
  const where = channel === undefined ? '' : ` of channel ${plain(channel)}`;
  const when = [from === undefined ? '' : ` from ${plain(from)}`, to === undefined ? '' : ` until ${plain(to)}`].join(
    '',
  );
  return `${what}${where}${when}`;
}

function transactionLine({ txId, channel, state, code, block, index }: ExportedTransaction): string {
  const place = block === null ? 'in no known block' : `block ${block}${index === null ? '' : `, position ${index}`}`;
  const outcome = code === null || code.toUpperCase() === state.toUpperCase() ? state : `${state} (${code})`;
  return `  ${plain(txId)}  ${plain(channel)}  ${place}  ${plain(outcome)}`;
}

/** Names come from outside, and must not look like other lines of this text. */
function plain(text: string): string {
  return text.replaceAll(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, '?');
}

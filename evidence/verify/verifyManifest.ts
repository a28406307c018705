import { stateByCode, TX_STATES } from '#trace/states.ts';
import {
  blockPath,
  DERIVED_RECORDS,
  type ExportedTransaction,
  headersPath,
  keyOf,
  MANIFEST,
  type Manifest,
  type Part,
  PUBLIC_KEY,
  README,
  recordsPrefix,
  SIGNATURE,
  STATEMENT,
  TRACES,
} from '../format.ts';
import { timeOf } from '../selection.ts';
import { type Report, transactionName } from './report.ts';

/** Checks that the manifest does not contradict itself or the archive's directory. Nothing in it counts as proof. */
export function verifyManifest(manifest: Manifest, names: readonly string[], report: Report): void {
  verifyParts(manifest.parts, names, report);
  verifySubject(manifest, report);
  const keys = new Set<string>();
  for (const transaction of manifest.transactions) {
    const name = transactionName(transaction.txId);
    if (keys.has(keyOf(transaction))) {
      report.fail('listed_twice', `${name} is listed more than once.`);
    }
    keys.add(keyOf(transaction));
    if (!isConsistent(transaction)) {
      const { state, code, block } = transaction;
      report.fail(
        'state_differs',
        `${name} cannot be "${state}" with ${code === null ? 'no validation code' : `the code ${code}`} in ${block === null ? 'no block' : `block ${block}`}.`,
      );
    }
  }
}

function isConsistent({ state, code, block, index }: ExportedTransaction): boolean {
  if (code !== null) {
    return block !== null && state === stateByCode(code);
  }
  if (block !== null) {
    return state === 'unknown' || state === 'in_progress';
  }
  return index === null && TX_STATES.some((one) => one === state) && state !== 'valid' && state !== 'invalid';
}

function verifyParts(parts: readonly Part[], names: readonly string[], report: Report): void {
  const listed = new Set(parts.map(({ path }) => path));
  if (listed.size < parts.length) {
    report.fail('listed_twice', 'The list of files contains a file twice.');
  }
  for (const name of names) {
    if (!listed.has(name) && ![MANIFEST, SIGNATURE, PUBLIC_KEY].includes(name)) {
      report.fail('unknown_file', `${name} was added to the file after the export.`);
    }
  }
  for (const part of parts) {
    if (!hasItsPath(part)) {
      report.fail('wrong_path', `${part.path} is not what the list of files says it is.`);
    }
  }
  if (!listed.has(TRACES)) {
    report.fail('file_removed', `${TRACES} was removed from the file.`);
  }
}

/** People who unpack the file rely on the paths, so a block must not be listed as a kind of file that nothing checks. */
function hasItsPath({ path, kind, channel, number, node = '', stream = '' }: Part): boolean {
  switch (kind) {
    case 'block':
      return channel !== undefined && number !== undefined && path === blockPath(channel, number);
    case 'headers':
      return channel !== undefined && path === headersPath(channel);
    case 'records':
      return path.startsWith(recordsPrefix(node, stream)) && /-\d+\.ndjson$/.test(path);
    case 'certificate':
      return path.startsWith('certificates/') && path.endsWith('.pem');
    default:
      return path === { readme: README, traces: TRACES, statement: STATEMENT, derived_records: DERIVED_RECORDS }[kind];
  }
}

function verifySubject({ subject, transactions, parts }: Manifest, report: Report): void {
  const fail = (text: string): void => report.fail('other_subject', `The file says that it is about ${text}.`);
  if (transactions.length === 0) {
    fail('transactions, but it lists none');
  }
  const other = transactions.find(({ channel }) => channel !== (subject.channel ?? channel));
  if (other !== undefined) {
    fail(`channel ${subject.channel}, but it contains a transaction of ${other.channel}`);
  }
  if (parts.some(({ kind }) => kind === 'statement') !== (subject.kind === 'statement')) {
    fail(
      subject.kind === 'statement' ? 'a statement, but it contains none' : 'transactions, but it contains a statement',
    );
  }
  if (subject.kind === 'statement') {
    const { firstBlock, lastBlock } = subject;
    if (transactions.some(({ block }) => block !== null && (block < firstBlock || block > lastBlock))) {
      fail(`blocks ${firstBlock} to ${lastBlock}, but it lists a transaction of another block`);
    }
  }
  if (subject.kind === 'transaction') {
    if (transactions.some(({ txId }) => txId !== subject.txId)) {
      fail(`${subject.txId}, but it contains another transaction`);
    }
    return;
  }
  for (const time of subject.kind === 'key' ? [] : [subject.from, subject.to]) {
    if (time !== undefined && Number.isNaN(timeOf(time))) {
      fail(`a period, but "${time}" is not a time`);
    }
  }
}

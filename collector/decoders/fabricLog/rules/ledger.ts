import type { ReadConflict } from '#trace/record/record.ts';
import type { Entry } from '../entry.ts';
import { blockNumberOf, errorOf, makeRecord, txIdOf } from '../record.ts';
import { type LoggerRules, ofPeer, type Outcome } from '../rule.ts';
import type { FabricState } from '../state.ts';
import { reportRecovery } from '../nodeProblems.ts';
import { joinOutcomes } from './eventRule.ts';

/** Rules for validation and commit on a peer. Invalid transactions are logged at warn level with their full ID and validation code. */
export const ledgerRules: Readonly<Record<string, LoggerRules>> = {
  kvledger: ofPeer([{ starts: '[', has: '] Committed block [', apply: committed }]),
  'committer.txvalidator': ofPeer([
    { starts: 'Validating Tx ', apply: validating },
    { starts: '[', has: '] Validated block [', apply: validated },
    { starts: 'Dispatch for transaction txId = ', apply: refused },
    // For channels with capabilities of Fabric 1.4 and earlier.
    { starts: 'VSCCValidateTx for transaction txId = ', apply: refused },
    { starts: 'Duplicate txid ', apply: duplicate },
    { starts: 'Duplicate transaction found, ', apply: duplicate },
  ]),
  vscc: ofPeer([{ starts: 'Endorsment policy failure', apply: policyUnmet }]),
  validation: ofPeer([
    { starts: 'Block [', has: '] marked as invalid by ', apply: invalid },
    { starts: 'Channel [', has: ' marked as invalid', apply: invalid },
    // Only logged at debug level.
    { starts: 'Block [', has: '] marked as valid by ', apply: valid },
    { starts: 'Transaction invalidation due to ', apply: reason },
    // Fabric 2.3 and earlier log the reason with these messages at debug level. For phantom reads, all releases do.
    { starts: 'Version mismatch for key', apply: olderReason },
    { starts: 'Extra result = [', apply: phantom },
    { starts: 'Query response nil. Key [', apply: phantom },
    { starts: 'key name mismatch: ', apply: phantom },
  ]),
};

const COMMITTED =
  /^\[([^\]]+)\] Committed block \[(\d+)\] with (\d{1,9}) transaction\(s\) in (\d{1,12})ms .*?commitHash=\[([0-9a-f]*)\]/;

/** The durations of the steps are stored only for slow commits, to save space. */
const SLOW_COMMIT_MS = 500;
const STEPS = /\(state_validation=(\d{1,9})ms block_and_pvtdata_commit=(\d{1,9})ms state_commit=(\d{1,9})ms\)/;

function commitSteps(message: string) {
  const [, mvcc, blockStore, state] = STEPS.exec(message)?.map((ms) => Number(ms) * 1000) ?? [];
  return state === undefined ? {} : { durations_us: { mvcc: mvcc!, blockStore: blockStore!, state } };
}

function committed(entry: Entry, state: FabricState): Outcome {
  const match = COMMITTED.exec(entry.message);
  const number = blockNumberOf(match?.[2]);
  if (match === null || number === undefined) {
    return 'unreadable';
  }
  const channel = match[1] as string;
  const hash = match[5] as string;
  state.heights.set(channel, number);
  if (state.validated.get(channel) === number) {
    state.validated.delete(channel);
  }
  const record = makeRecord(entry, state, 'gossip.commit', {
    channel,
    block: { number },
    tx_count: Number(match[3]),
    duration_us: Number(match[4]) * 1000,
    ...(Number(match[4]) >= SLOW_COMMIT_MS && commitSteps(entry.message)),
    // Empty for the genesis block, and for channels created before Fabric 1.4.
    ...(hash === '' ? {} : { commit_hash: hash }),
    receiver: state.self(),
  });
  // A commit shows that the state database is available.
  return state.troubles.size === 0
    ? record
    : joinOutcomes(record, reportRecovery(entry, state, { event: 'state_database_unreachable' }));
}

function validated(entry: Entry, state: FabricState): Outcome {
  const match = /^\[([^\]]+)\] Validated block \[(\d+)\] in (\d{1,12})ms/.exec(entry.message);
  const number = blockNumberOf(match?.[2]);
  if (match === null || number === undefined) {
    return 'unreadable';
  }
  const channel = match[1] as string;
  state.validated.set(channel, number);
  return makeRecord(entry, state, 'validate.block', {
    channel,
    block: { number },
    duration_us: Number(match[3]) * 1000,
    receiver: state.self(),
  });
}

const VALIDATING = /^Validating Tx (\S+), seq (\d{1,9}) out of \d+ in block (\d+) for channel (\S+)/;

function validating(entry: Entry, state: FabricState): Outcome {
  const match = VALIDATING.exec(entry.message);
  const number = blockNumberOf(match?.[3]);
  const txId = txIdOf(match?.[1]);
  if (match === null || number === undefined || txId === undefined) {
    return 'unreadable';
  }
  return makeRecord(entry, state, 'validate.tx', {
    channel: match[4],
    tx_id: txId,
    block: { number },
    tx_index: Number(match[2]),
    receiver: state.self(),
  });
}

const ENDORSER = /\(mspid=(\S+) subject=(.*?) issuer=/g;

/** This line has no transaction ID. The line with the ID follows. */
function policyUnmet(entry: Entry, state: FabricState): Outcome {
  const count = (state.unmet?.count ?? 0) + 1;
  const endorsers = [...(entry.field('endorsingIdentities') ?? '').matchAll(ENDORSER)];
  const by = endorsers
    .map(([, msp = '', subject = '']) => [msp, ...(/\bCN=([^,+]+)/.exec(subject)?.slice(1) ?? [])].join('/'))
    .join(', ');
  // Keep the endorsers only for a single failure. Transactions are validated in parallel, so several failures cannot be told apart.
  state.unmet = count > 1 || by === '' ? { count } : { count, by };
  return undefined;
}

/** Returns the endorsers of a transaction that did not satisfy the policy, as text. */
function endorsedBy({ unmet }: FabricState): string {
  return unmet?.by === undefined ? '' : ` (endorsed by ${unmet.by})`;
}

function refused(entry: Entry, state: FabricState): Outcome {
  const match = /^\w+ for transaction txId = (\S+) returned error: ([^]*)$/.exec(entry.message);
  const txId = txIdOf(match?.[1]);
  if (match === null || txId === undefined) {
    return 'unreadable';
  }
  let error = match[2] as string;
  // "… in tx 41:0 failed" contains the block and the position.
  const place = / in tx (\d+):(\d{1,9})\b/.exec(error);
  const number = blockNumberOf(place?.[1]);
  if (state.unmet !== undefined) {
    error += endorsedBy(state);
    state.unmet = state.unmet.count > 1 ? { count: state.unmet.count - 1 } : undefined;
  }
  return makeRecord(entry, state, 'validate.tx', {
    tx_id: txId,
    ...(number === undefined ? {} : { block: { number }, tx_index: Number(place?.[2]) }),
    error: errorOf(error),
    receiver: state.self(),
  });
}

function duplicate(entry: Entry, state: FabricState): Outcome {
  const txId = txIdOf(/^Duplicate (?:txid|transaction found,) +([^\s,]+) /.exec(entry.message)?.[1]);
  if (txId === undefined) {
    return 'unreadable';
  }
  return makeRecord(entry, state, 'validate.tx', {
    tx_id: txId,
    error: 'duplicate transaction ID',
    receiver: state.self(),
  });
}

/** The line before the validation code contains the outdated read. */
function reason(entry: Entry, state: FabricState): Outcome {
  const words = entry.text.replace(/^Transaction invalidation due to /, '');
  const about = ['namespace', 'collection', 'key', 'keyHash', 'readVersion', 'readHashVersion', 'committedVersion']
    .map((name) => [name, entry.field(name)] as const)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name} ${value as string}`);
  const sameBlock = words.includes('in a prior transaction in this block');
  noteReason(state, about.length === 0 ? words : `${words} (${about.join(', ')})`, {
    namespace: entry.field('namespace'),
    collection: entry.field('collection'),
    key: entry.field('key'),
    read: versionOf(entry.field('readVersion') ?? entry.field('readHashVersion')),
    committed: versionOf(entry.field('committedVersion')),
    ...(sameBlock ? { same_block: true } : {}),
  });
  return undefined;
}

const OLDER =
  /^Version mismatch for key \[([^:\]]*):([^]*)\]\. Committed version = \[(.*)\], Version in readSet \[(.*)\]$/;

function olderReason(entry: Entry, state: FabricState): Outcome {
  const match = OLDER.exec(entry.text);
  if (match === null) {
    return phantom(entry, state);
  }
  const [, namespace, key, since, read] = match;
  noteReason(state, entry.text, { namespace, key, read: versionOf(read), committed: versionOf(since) });
  return undefined;
}

/** Phantom read: the keys in a range have changed since the simulation. */
function phantom(entry: Entry, state: FabricState): Outcome {
  const key = /(?: Key \[| key \[|query results = \[)([^\]]*)\]/.exec(entry.text)?.[1];
  noteReason(state, entry.text, { key });
  return undefined;
}

function noteReason(state: FabricState, words: string, read: Record<keyof ReadConflict, unknown>): void {
  const known = Object.entries(read).filter(([, value]) => value !== undefined && value !== '');
  const conflict = known.length === 0 ? {} : { conflict: Object.fromEntries(known) as ReadConflict };
  // Two reasons in a row come from channels that validate in parallel, so neither can be assigned to a transaction.
  state.reason = state.reason === undefined ? { error: errorOf(words), ...conflict } : null;
}

/** Converts a version to `block:position`: `{BlockNum: 66, TxNum: 0}`, or `{BlockNum:0x42, TxNum:0x0}` in older lines. */
function versionOf(text: string | undefined): string | undefined {
  const match = /\{BlockNum: ?(0x[0-9a-f]{1,13}|\d{1,16}), TxNum: ?(0x[0-9a-f]{1,13}|\d{1,16})\b/.exec(text ?? '');
  return match === null ? undefined : `${Number(match[1])}:${Number(match[2])}`;
}

const INVALID =
  /^(?:Channel \[([^\]]*)\]: )?Block \[(\d+)\] Transaction index \[(\d{1,9})\] TxId \[([^\]]*)\] marked as invalid(?: by (?:state validator|committer))?\. Reason code \[(\w+)\]/;

function invalid(entry: Entry, state: FabricState): Outcome {
  const match = INVALID.exec(entry.message);
  const number = blockNumberOf(match?.[2]);
  if (match === null || number === undefined) {
    return 'unreadable';
  }
  const channel = match[1] ?? channelValidating(state, number);
  const { reason: why } = state;
  const byState = match[1] === undefined;
  if (byState) {
    state.reason = undefined;
  }
  const index = Number(match[3]);
  return makeRecord(entry, state, 'validate.tx', {
    ...(channel === undefined || channel === '' ? {} : { channel }),
    tx_id: txIdOf(match[4]) ?? `block:${number}:${index}`,
    block: { number },
    tx_index: index,
    code: match[5],
    ...(byState && why !== null ? why : {}),
    receiver: state.self(),
  });
}

const VALID = /^Block \[(\d+)\] Transaction index \[(\d{1,9})\] TxId \[([^\]]*)\] marked as valid by /;

function valid(entry: Entry, state: FabricState): Outcome {
  const match = VALID.exec(entry.message);
  const number = blockNumberOf(match?.[1]);
  if (match === null || number === undefined) {
    return 'unreadable';
  }
  const txId = txIdOf(match[3]);
  // Ignore the genesis block, whose channel is unknown here, and configuration transactions, which have no ID.
  if (number === 0 || txId === undefined) {
    return undefined;
  }
  const channel = channelValidating(state, number);
  return makeRecord(entry, state, 'validate.tx', {
    ...(channel === undefined ? {} : { channel }),
    tx_id: txId,
    block: { number },
    tx_index: Number(match[2]),
    code: 'VALID',
    receiver: state.self(),
  });
}

/** The state validator does not log the channel. It is the channel with a validated but uncommitted block of this number. */
function channelValidating(state: FabricState, number: number): string | undefined {
  const channels = state.validated.entries().filter(([, block]) => block === number);
  return channels.length === 1 ? channels[0]?.[0] : undefined;
}

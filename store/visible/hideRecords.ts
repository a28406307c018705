import type { PartialIdentity } from '#trace/record/identity.ts';
import type { FtlFields, StoredRecord, TraceRecord } from '#trace/record/record.ts';
import { withoutOrigin } from '#trace/verification/shownVerification.ts';

// Removes from a transaction's raw records what an account that is limited to some organisations may not see.

/** Fields of a record that say where, when and with which outcome something happened. */
const SHOWN: readonly (keyof FtlFields)[] = [
  'version',
  'point',
  'channel',
  'tx_id',
  'tx_id_prefix',
  'block',
  'tx_index',
  'tx_type',
  'status',
  'code',
  'chaincode',
  'chaincode_version',
  'read_only',
  'duration_us',
  'stage',
  'method',
  'duplicates',
  'commit_hash',
  'zone',
  'source',
];

/** Reduces a record of a transaction that another organisation started. The log line, the contents and the names of clients are removed. */
export function withoutContents({ id, record }: StoredRecord, txId: string): StoredRecord {
  const { ftl } = record;
  const shown = Object.fromEntries(SHOWN.flatMap((name) => (ftl[name] === undefined ? [] : [[name, ftl[name]]])));
  const { sender, receiver, endorsers, txs } = ftl;
  return {
    id,
    record: {
      ...headOf(record),
      ftl: {
        ...(shown as Pick<FtlFields, 'version' | 'point'>),
        ...(sender !== undefined && { sender: withoutClient(sender) }),
        ...(receiver !== undefined && { receiver: withoutClient(receiver) }),
        ...(endorsers !== undefined && { endorsers }),
        // The reason is removed, because it may name keys and values.
        ...(txs !== undefined && { txs: txs.filter((tx) => tx.id === txId).map(({ reason: _reason, ...tx }) => tx) }),
      },
    },
  };
}

/** Filters a record of the viewer's own transaction, because records of its block also concern other transactions. */
export function withoutOthers(stored: StoredRecord, txId: string): StoredRecord {
  const { id, record } = stored;
  const { tx_id: own, tx_id_prefix: prefix, txs, tx_count: _count, faults, ...ftl } = record.ftl;
  if (own !== undefined || prefix !== undefined) {
    return stored;
  }
  return {
    id,
    record: {
      ...headOf(record),
      ftl: {
        ...ftl,
        ...(txs !== undefined && { txs: txs.filter((tx) => tx.id === txId) }),
        ...(faults !== undefined && {
          faults: faults.filter(({ tx }) => (tx?.id ?? txId) === txId).map(withoutOrigin),
        }),
      },
    },
  };
}

const HEAD = ['@timestamp', 'log.level', 'log.logger', 'ecs.version', 'service.type', 'service.node.name'] as const;

const headOf = (record: TraceRecord): Pick<TraceRecord, '@timestamp'> =>
  Object.fromEntries(HEAD.flatMap((name) => (record[name] === undefined ? [] : [[name, record[name]]]))) as Pick<
    TraceRecord,
    '@timestamp'
  >;

/** Keeps the identity of a peer or orderer. Any other identity keeps only its kind and its MSP. */
function withoutClient(identity: PartialIdentity): PartialIdentity {
  const { kind, msp } = identity;
  return kind === 'peer' || kind === 'orderer'
    ? identity
    : { ...(kind !== undefined && { kind }), ...(msp !== undefined && { msp }) };
}

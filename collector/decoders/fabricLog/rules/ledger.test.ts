import { describe, expect, it } from 'vitest';
import { entries, ftlOf, ftlOfAllFormats, ID } from '#test/kit/logs/entries.ts';
import { createStreamDecoder } from '../../registry.ts';
import { fieldCase } from '#test/kit/logs/fieldCases.ts';
import { decodeAll } from '#test/kit/logs/recordedLogs.ts';

const self = { name: 'node', kind: 'peer' };

const marked = (code: string) =>
  `Block [9] Transaction index [1] TxId [${ID}] marked as invalid by state validator. Reason code [${code}]`;
const conflictsOf = (path: string) => ftlOf(fieldCase(path)).flatMap(({ conflict }) => conflict ?? []);
const conflicts = (lines: readonly string[]) => ftlOfAllFormats(lines).map(({ conflict }) => conflict);

const unmet = (name: string): [string, object] => [
  'Endorsment policy failure',
  {
    error: 'signature set did not satisfy policy',
    chaincode: 'cc',
    endorsingIdentities: `(mspid=Org1MSP subject=CN=${name},OU=peer,L=Zug issuer=CN=ca,O=org1 serialnumber=7), (mspid=Org2MSP subject=OU=peer issuer=CN=ca serialnumber=8)`,
  },
];
const refusedAt = (at: number): [string] => [
  `Dispatch for transaction txId = ${ID} returned error: validation of endorsement policy for chaincode cc in tx 9:${at} failed: signature set did not satisfy policy`,
];
const endorsersTold = (order: readonly ['vscc' | 'committer.txvalidator', [string, object?]][]) =>
  ftlOf(order.flatMap(([logger, entry]) => entries(logger, [entry as never]))).map(
    ({ error }) => /\(endorsed.*/.exec(error ?? '')?.[0],
  );

describe('a read conflict', () => {
  it('records a read conflict with the transaction that changed the key', () => {
    const lines = entries('validation', [
      [
        'Transaction invalidation due to version mismatch, readset version does not match committed version',
        {
          namespace: 'cc',
          key: 'a = "b"',
          readVersion: '{BlockNum: 5, TxNum: 2}',
          committedVersion: '{BlockNum: 8, TxNum: 13}',
        },
      ],
      [marked('MVCC_READ_CONFLICT')],
      [
        'Transaction invalidation due to version mismatch, key in readset has been updated in a prior transaction in this block',
        { namespace: 'cc', key: 'k', readVersion: '<nil>' },
      ],
      [marked('MVCC_READ_CONFLICT')],
      [
        'Transaction invalidation due to hash version mismatch, hash key in readset has been updated in a prior transaction in this block',
        { namespace: 'cc', collection: 'secret', keyHash: 'aGFzaA==', readHashVersion: '{BlockNum: 5, TxNum: 2}' },
      ],
      [marked('MVCC_READ_CONFLICT')],
    ]);
    expect(conflicts(lines)).toEqual([
      { namespace: 'cc', key: 'a = "b"', read: '5:2', committed: '8:13' },
      { namespace: 'cc', key: 'k', same_block: true },
      { namespace: 'cc', collection: 'secret', read: '5:2', same_block: true },
    ]);
  });

  it('reads a conflict in the wording of 2.2 and 2.3, at debug level', () => {
    const lines = entries('validation', [
      [
        'Version mismatch for key [cc:k]. Committed version = [&version.Height{BlockNum:0x46, TxNum:0x1}], Version in readSet [&kvrwset.Version{BlockNum:0x42, TxNum:0x0, XXX_sizecache:0}]',
      ],
      [marked('MVCC_READ_CONFLICT')],
    ]);
    expect(conflicts(lines)).toEqual([{ namespace: 'cc', key: 'k', read: '66:0', committed: '70:1' }]);
  });

  it('names the added or removed key of a phantom read if the log does', () => {
    const lines = entries('validation', [
      ['key name mismatch: Key in rwset = [b], key in query results = [a]'],
      [marked('PHANTOM_READ_CONFLICT')],
      ['Query response nil. Key [c] got deleted'],
      [marked('PHANTOM_READ_CONFLICT')],
      ['Extra result = [&statedb.VersionedKV{CompositeKey:(*statedb.CompositeKey)(0xc000)}]'],
      [marked('PHANTOM_READ_CONFLICT')],
    ]);
    expect(conflicts(lines)).toEqual([{ key: 'a' }, { key: 'c' }, undefined]);
  });

  it('reads conflicts in the logs of production peers', () => {
    expect(conflictsOf('control/peer0-nord.log')).toEqual([
      { namespace: 'manifest', key: 'CONTAINER-7731', read: '40:0', same_block: true },
    ]);
    expect(conflictsOf('which-transaction-conflicted/peer0-nordfracht.log')).toEqual([
      { namespace: 'slots', key: 'quay-4', read: '66:0', committed: '70:0' },
    ]);
  });
});

describe('validation', () => {
  it("does not give a phantom read another transaction's reason", () => {
    const lines = entries('validation', [
      [
        'Transaction invalidation due to version mismatch, readset version does not match committed version',
        {
          namespace: 'cc',
          key: 'k',
          readVersion: '{BlockNum: 1, TxNum: 0}',
          committedVersion: '{BlockNum: 2, TxNum: 0}',
        },
      ],
      [
        `Block [9] Transaction index [0] TxId [${ID}] marked as invalid by state validator. Reason code [MVCC_READ_CONFLICT]`,
      ],
      [
        `Block [9] Transaction index [1] TxId [${ID}] marked as invalid by state validator. Reason code [PHANTOM_READ_CONFLICT]`,
      ],
    ]);
    expect(ftlOf(lines).map(({ code, error, channel }) => [code, error, channel])).toEqual([
      [
        'MVCC_READ_CONFLICT',
        'version mismatch, readset version does not match committed version (namespace cc, key k, readVersion {BlockNum: 1, TxNum: 0}, committedVersion {BlockNum: 2, TxNum: 0})',
        undefined,
      ],
      ['PHANTOM_READ_CONFLICT', undefined, undefined],
    ]);
  });

  it('does not guess between two channels that validate at once', () => {
    const both = [
      ...entries('committer.txvalidator', [['[a] Validated block [9] in 1ms'], ['[b] Validated block [9] in 1ms']]),
      ...entries('validation', [
        ['Version mismatch for key [cc:k]. Committed version = [x], Version in readSet [y]'],
        ['Version mismatch for key [cc:l]. Committed version = [x], Version in readSet [y]'],
        [
          `Block [9] Transaction index [0] TxId [${ID}] marked as invalid by state validator. Reason code [MVCC_READ_CONFLICT]`,
        ],
      ]),
    ];
    expect(ftlOf(both).at(-1)).toEqual({
      point: 'validate.tx',
      tx_id: ID,
      block: { number: 9 },
      tx_index: 0,
      code: 'MVCC_READ_CONFLICT',
      receiver: self,
    });
  });

  it("keeps Fabric's explanation of why the endorsement policy was not satisfied", () => {
    const told = decodeAll(
      fieldCase('compose-policy-failure/docker-compose-logs.txt'),
      createStreamDecoder('auto', { fallbackName: 'all' }),
    );
    const errors = told.records.flatMap(({ ftl }) => (ftl.point === 'validate.tx' ? (ftl.error ?? []) : []));
    expect(errors).toHaveLength(1);
    expect(errors[0]).toMatch(
      / 1 sub-policies were satisfied, but this policy requires 2 of the 'Endorsement' sub-policies to be satisfied$/,
    );
  });

  it('names a transaction without an ID by its position in the block', () => {
    const lines = entries('validation', [
      [
        'Channel [c]: Block [9] Transaction index [3] TxId [] marked as invalid by committer. Reason code [BAD_PAYLOAD]',
      ],
    ]);
    expect(ftlOf(lines)).toEqual([
      {
        point: 'validate.tx',
        channel: 'c',
        tx_id: 'block:9:3',
        block: { number: 9 },
        tx_index: 3,
        code: 'BAD_PAYLOAD',
        receiver: self,
      },
    ]);
  });

  it('reads the validation code of a transaction that makes a forbidden write', () => {
    const line = `Channel [c]: Block [9] Transaction index [3] TxId [${ID}] marked as invalid. Reason code [INVALID_WRITESET]`;
    expect(ftlOf(entries('validation', [[line]]))).toMatchObject([{ tx_id: ID, code: 'INVALID_WRITESET' }]);
  });

  it('reads the messages of the validators for 1.4 capabilities', () => {
    const lines = entries('committer.txvalidator', [
      [
        `VSCCValidateTx for transaction txId = ${ID} returned error: validation of endorsement policy for chaincode cc in tx 9:2 failed: signature set did not satisfy policy`,
      ],
      [`Duplicate transaction found,  ${ID} , skipping`],
    ]);
    expect(ftlOf(lines)).toMatchObject([
      {
        tx_id: ID,
        block: { number: 9 },
        tx_index: 2,
        error: expect.stringMatching(/^validation of endorsement policy/) as string,
      },
      { tx_id: ID, error: 'duplicate transaction ID' },
    ]);
  });

  it('names the endorsers of a transaction that failed its policy, if they can belong to no other transaction', () => {
    expect(
      endorsersTold([
        ['vscc', unmet('p0')],
        ['committer.txvalidator', refusedAt(2)],
        ['committer.txvalidator', refusedAt(3)],
      ]),
    ).toEqual(['(endorsed by Org1MSP/p0, Org2MSP)', undefined]);
    expect(
      endorsersTold([
        ['vscc', unmet('p0')],
        ['vscc', unmet('p1')],
        ['committer.txvalidator', refusedAt(2)],
        ['committer.txvalidator', refusedAt(3)],
      ]),
    ).toEqual([undefined, undefined]);
  });
});

import { describe, expect, it } from 'vitest';
import { formatTime } from '#base/timestamps.ts';
import { assemble } from '#test/kit/trace/assemble.ts';
import {
  blockRecords,
  CHANNEL,
  debugRecords,
  type ExampleNode,
  infoRecords,
  networkFacts,
  O1,
  P01,
  P02,
  stored,
  T0,
  TX_ID,
} from '#test/kit/trace/exampleNetwork.ts';
import { buildNetwork } from '../topology/buildNetwork.ts';
import { markUnchecked, type StoredRecord } from '../record/record.ts';

const healthy = [...blockRecords(), ...infoRecords(), ...debugRecords()];
const whole = assemble(healthy, { channel: CHANNEL, txId: TX_ID, network: buildNetwork(networkFacts()) });
const endUs = Date.parse(whole.endedAt ?? '') * 1000 - T0;

/** @param from @param to microseconds after T0 */
function check(stage: string, node: ExampleNode, from: number, to: number, more: object = {}): StoredRecord {
  const checked = { stream: '0123456789abcdef', from: 7, to: 9, since: us(from), until: us(to), ...more };
  return stored(T0 + to, node, { point: 'stream.check', stage, check: checked });
}
const us = (after: number) => formatTime(T0 + after);

function findings(facts: readonly StoredRecord[], records: readonly StoredRecord[] = healthy) {
  const network = buildNetwork([...networkFacts(), ...facts]);
  return assemble(records, { channel: CHANNEL, txId: TX_ID, network }).findings.filter(({ code }) =>
    code.startsWith('records_'),
  );
}

describe('records_missing', () => {
  it('names the node, the number of missing records and their time range', () => {
    const one = check('missing', P01, 10_000, 60_000);
    expect(findings([one])).toMatchObject([
      {
        code: 'records_missing',
        severity: 'error',
        message: expect.stringMatching(
          /^3 records \(numbers 7 to 9\) of peer0\.org1\.example\.com, written between [\d:.]+ and [\d:.]+, are missing; the node did not report/,
        ),
        records: [one.id],
        identities: ['Org1MSP/peer0.org1.example.com'],
      },
    ]);
  });

  it('records_missing is a warning when the node reported that it dropped the records', () => {
    expect(findings([check('missing', P01, 10_000, 60_000, { told: true })])).toMatchObject([
      { severity: 'warning', message: expect.stringContaining('the node reported that it dropped them') },
    ]);
  });

  it('records_missing applies only to gaps during the transaction, on nodes that may have taken part', () => {
    expect(findings([check('missing', P01, -2_000_000, -1_000_000)])).toEqual([]);
    expect(findings([check('missing', P01, endUs + 1_000_000, endUs + 2_000_000)])).toEqual([]);
    expect(findings([check('missing', P01, -1_000_000, endUs + 1_000_000)])).toHaveLength(1);
    expect(findings([check('missing', O1, 10_000, 60_000)])).toHaveLength(1);
    const elsewhere: ExampleNode = { ...P01, name: 'peer0.org9.example.com' };
    expect(findings([check('missing', elsewhere, 10_000, 60_000)])).toEqual([]);
  });

  it('records_missing covers slightly later gaps when the transaction is not known to have ended', () => {
    const proposed = healthy.filter(({ record }) => record.ftl.point.startsWith('endorse.'));
    expect(findings([check('missing', P02, 3_000_000, 4_000_000)], proposed)).toHaveLength(1);
    expect(findings([check('missing', P02, 60_000_000, 61_000_000)], proposed)).toEqual([]);
  });
});

describe('records_altered', () => {
  it('names the altered record and the check that failed', () => {
    const one = check('altered', P02, 10_000, 60_000, { from: 7, to: 7, fault: 'hash' });
    expect(findings([one])).toMatchObject([
      {
        code: 'records_altered',
        severity: 'critical',
        message: expect.stringMatching(
          /^Record 7 of peer0\.org2\.example\.com \([\d:.]+\) failed verification: its hash does not match the previous record\.$/,
        ),
        records: [one.id],
        identities: ['Org2MSP/peer0.org2.example.com'],
      },
    ]);
  });

  it('names three of five altered records and counts the rest', () => {
    const many = Array.from({ length: 5 }, (_, n) =>
      check('altered', P02, 10_000, 60_000, { from: n, to: n, fault: 'seal' }),
    );
    const [finding] = findings(many);
    expect(finding?.message).toContain('And 2 more.');
    expect(finding?.records).toHaveLength(5);
  });
});

describe('records_unchecked', () => {
  it('names the node whose records were not checked', () => {
    const marked = healthy.map(({ id, record }) => ({
      id,
      record: record['service.node.name'] === P02.name ? markUnchecked(record, 'rewritten') : record,
    }));
    expect(findings([], marked)).toMatchObject([
      { code: 'records_unchecked', severity: 'info', identities: ['Org2MSP/peer0.org2.example.com'] },
    ]);
    expect(findings([])).toEqual([]);
  });
});

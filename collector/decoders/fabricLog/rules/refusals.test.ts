import { describe, expect, it } from 'vitest';
import { entries, ftlOf, ftlOfAllFormats, ID } from '#test/kit/logs/entries.ts';
import { fieldCase } from '#test/kit/logs/fieldCases.ts';

const self = { name: 'node', kind: 'peer' };
const PREFIX = ID.slice(0, 8);
const about = { channel: 'c', txID: PREFIX };
const frames = '\ngithub.com/x/chaincode.(*Handler).Execute\n\t/core/chaincode/handler.go:1275';

/** The two lines that 2.4 and newer log for a failed call. Older releases log only the first. */
const failure = (cause: string, around = `failed to execute transaction ${ID}`) =>
  entries('endorser', [
    [`failed to invoke chaincode cc, error: ${cause}${frames}\n${around}${frames}`, about],
    [
      'Failed to invoke chaincode',
      { channel: 'c', chaincode: 'cc', error: `error in simulation: ${around}: ${cause}` },
    ],
  ]);
const answer = { point: 'endorse.response', channel: 'c', chaincode: 'cc', status: 500, receiver: self };
const responses = (lines: readonly string[]) => ftlOf(lines).filter(({ point }) => point === 'endorse.response');

const late = (error: string) =>
  entries('endorser', [['Failed to invoke chaincode', { channel: 'c', chaincode: 'cc', error }]]);
const reasonsOf = (path: string) => responses(fieldCase(path)).map(({ tx_id: id, error }) => [id, error]);

describe('refused endorsements', () => {
  it('records a refusal once, with the cause and the full ID', () => {
    expect(ftlOfAllFormats(failure('timeout expired while executing transaction'))).toEqual([
      { ...answer, tx_id: ID, error: 'timeout expired while executing transaction' },
    ]);
    const [first] = failure('chaincode stream terminated', 'could not launch chaincode cc:1');
    expect(ftlOfAllFormats([first!])).toEqual([
      { ...answer, tx_id_prefix: PREFIX, error: 'could not launch chaincode cc:1: chaincode stream terminated' },
    ]);
  });

  it('merges two lines with the same ID into one refusal, even if they word the cause differently', () => {
    const [first] = failure('exit status 1\nof the builder');
    const [, second] = failure('the builder failed');
    expect(responses([first!, second!])).toHaveLength(1);
  });

  it('merges two lines with the same cause into one refusal if the second names no transaction', () => {
    const lines = failure('chaincode stream terminated', 'could not launch chaincode cc:1');
    expect(ftlOfAllFormats(lines)).toMatchObject([{ ...answer, tx_id_prefix: PREFIX }]);
  });

  it("never takes another transaction's ID from an error text", () => {
    const other = 'b'.repeat(64);
    const [line] = failure(`details for the TXID [${other}] not available`, `failed to execute transaction ${other}`);
    expect(ftlOf([line!])).toMatchObject([{ tx_id_prefix: PREFIX }]);
  });

  it('assigns an early refusal to the transaction that its text names, or else to the node', () => {
    const shared = `error in simulation: failed to distribute private collection, txID ${ID}, channel c: no peers`;
    expect(ftlOfAllFormats(late(shared))).toMatchObject([{ ...answer, tx_id: ID }]);
    const absent =
      "make sure the chaincode cc has been successfully defined on channel c and try again: chaincode definition for 'cc' exists, but chaincode is not installed";
    expect(ftlOfAllFormats(late(absent))).toEqual([
      {
        point: 'node.event',
        event: 'chaincode_unavailable',
        stage: 'began',
        channel: 'c',
        sender: self,
        receiver: { kind: 'chaincode', name: 'cc' },
        error: "chaincode definition for 'cc' exists, but chaincode is not installed",
      },
    ]);
    expect(ftlOf(late('error in simulation: ledger is closed'))).toMatchObject([{ event: 'request_refused' }]);
  });

  it('names no creator for a proposal that was refused because of its creator', () => {
    const identity = '(mspid=Org1MSP subject=CN=alice,OU=client issuer=CN=ca.org1 serialnumber=17)';
    const lines = entries('endorser', [
      ['creator is valid', { ...about, mspID: 'Org1MSP' }],
      [
        "access denied: creator's signature over the proposal is not valid",
        { ...about, mspID: 'Org1MSP', error: 'The signature is invalid', identity },
      ],
      [
        'Failed to preProcess proposal',
        { error: 'error validating proposal: access denied: channel [c] creator org [Org1MSP]' },
      ],
      // 2.2 and 2.3
      ['access denied: identity is not valid: certificate has expired', about],
      ['access denied: identity is not valid: certificate has expired', { channel: '', txID: PREFIX }],
    ]);
    const { chaincode: _none, ...denial } = answer;
    expect(ftlOfAllFormats(lines)).toEqual([
      {
        ...denial,
        refused_certificate: { msp: 'Org1MSP', name: 'alice', serial: '11' },
        tx_id_prefix: PREFIX,
        error: "access denied: creator's signature over the proposal is not valid: The signature is invalid",
      },
      { ...denial, tx_id_prefix: PREFIX, error: 'access denied: identity is not valid: certificate has expired' },
      expect.objectContaining({ point: 'node.event', event: 'request_refused' }),
    ]);
  });

  it('creates no record for calls without a channel', () => {
    const lines = failure('chaincode already installed').map((line) =>
      line.replaceAll('"channel":"c"', '"channel":""'),
    );
    expect(ftlOf(lines)).toEqual([]);
  });
});

describe("a chaincode's request that the peer could not serve", () => {
  it("attaches the error to the chaincode's execution, however the chaincode handled it", () => {
    const lines = [
      ...entries('chaincode', [
        [
          `[${PREFIX}] Failed to handle GET_STATE. error: private data is not available${frames}\nGET_STATE failed: transaction ID: ${ID}${frames}`,
        ],
        [`[${PREFIX}] Failed to handle INVOKE_CHAINCODE. error: transaction returned with failure: x`],
      ]),
      ...entries('endorser', [
        ['finished chaincode: cc duration: 1ms', about],
        ['finished chaincode: cc duration: 1ms', about],
      ]),
    ];
    const [seen, first, second] = ftlOfAllFormats(lines);
    expect(seen).toEqual({ point: 'tx.seen', tx_id: ID });
    expect(first).toMatchObject({
      point: 'chaincode.invoke',
      error: 'GET_STATE failed: private data is not available',
    });
    expect(second).not.toHaveProperty('error');
  });

  it("does not apply a failed run's error to the next run of the same proposal", () => {
    const lines = [
      ...entries('chaincode', [[`[${PREFIX}] Failed to handle GET_STATE. error: private data is not available`]]),
      ...failure('timeout expired while executing transaction'),
      ...entries('endorser', [['finished chaincode: cc duration: 1ms', about]]),
    ];
    const run = ftlOfAllFormats(lines).find(({ point }) => point === 'chaincode.invoke');
    expect(run).toMatchObject({ tx_id_prefix: PREFIX });
    expect(run).not.toHaveProperty('error');
  });
});

describe('lines from production logs', () => {
  it('records a hanging and a crashed chaincode as such, and the next transaction as successful', () => {
    const expected = [
      [
        '3bb5700d886d7d8e09a9ccbe4b23befd8ca0daadb584c9c76020c85a16c6ec57',
        'timeout expired while executing transaction',
      ],
      ['1da5783ea4f999e6c3057e73878ed80fab519e0f794a4a7e29f93b492966fc9c', 'chaincode stream terminated'],
    ];
    expect(reasonsOf('chaincode-timeout/peer0-kaiser.log')).toEqual(expected);
    expect(reasonsOf('chaincode-timeout/json/peer0-kaiser.json.log')).toEqual(expected.slice(0, 1));
  });

  it('a refusal at info level states only what the log contains', () => {
    // The second record says that the client itself made the call.
    expect(ftlOf(fieldCase('chaincode-500-sdk/peer0-kaiser.log')).map(({ point }) => point)).toEqual([
      'chaincode.invoke',
      'tx.seen',
    ]);
  });

  it('names a chaincode that is not installed as the reason, for gateway and SDK clients', () => {
    const reason = "chaincode definition for 'manifest' exists, but chaincode is not installed";
    expect(ftlOf(fieldCase('chaincode-not-installed/gateway/peer0-nordfracht.log'))[1]).toMatchObject({
      point: 'endorse.result',
      error: reason,
    });
    expect(ftlOf(fieldCase('chaincode-not-installed/sdk/peer0-kaiser.log'))).toMatchObject([
      { point: 'node.event', event: 'chaincode_unavailable', error: reason },
    ]);
  });

  it("does not attribute a qscc query's error to the queried transaction from before the snapshot", () => {
    expect(responses(fieldCase('joined-by-snapshot/peer1-kaiser.log'))).toMatchObject([
      { tx_id_prefix: '0a1b2c3d', chaincode: 'qscc' },
    ]);
  });
});

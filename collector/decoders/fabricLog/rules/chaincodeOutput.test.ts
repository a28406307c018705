import { describe, expect, it } from 'vitest';
import { entries, ftlOf, ftlOfAllFormats } from '#test/kit/logs/entries.ts';

const container = (label: string) => `peer.chaincode.dev-peer0.one-${label}-${'ab'.repeat(32)}`;
const said = (text: string, label = 'cc_1.0') => entries(container(label), [[text]]);
const answer = (text: string, how = 'COMPLETED') =>
  `2026-11-21T00:24:48.082Z \u001b[31merror\u001b[39m [c-api:lib/handler.js]      [c-aaaa0001] Calling chaincode Invoke() returned error response [${text}]. Sending ${how} message back to peer  \n`;
const finished = entries('endorser', [['finished chaincode: cc duration: 5ms', { channel: 'c', txID: 'aaaa0001' }]]);
const failed = entries('endorser', [
  [
    'failed to invoke chaincode cc, error: transaction returned with failure: Error: no crate7',
    { channel: 'c', txID: 'aaaa0001' },
  ],
]);
const refusals = (lines: readonly string[]) =>
  ftlOf(lines).flatMap(({ point, error }) => (point === 'endorse.response' ? [error] : []));

describe("a chaincode's output", () => {
  it('records why the endorser refused, whichever line comes first', () => {
    const refused = { point: 'endorse.response', channel: 'c', tx_id_prefix: 'aaaa0001', chaincode: 'cc', status: 500 };
    const error = 'Error: no crate7';
    for (const lines of [
      [...said(answer(error)), ...finished],
      [...finished, ...said(answer(error))],
    ]) {
      expect(ftlOfAllFormats(lines)).toMatchObject([{ point: 'chaincode.invoke' }, { ...refused, error }]);
    }
  });

  it('records the reason only once if the endorser logs it too', () => {
    const output = said(answer('Error: no crate7', 'ERROR'));
    expect(refusals([...output, ...finished, ...failed])).toEqual(['Error: no crate7']);
    expect(refusals([...finished, ...failed, ...output])).toHaveLength(1);
  });

  it('does not treat the error of a called chaincode as a refusal, because its caller may have continued', () => {
    expect(ftlOf([...said(answer('Error: none'), 'other_1'), ...finished])).toMatchObject([
      { point: 'chaincode.invoke', error: 'Error: none' },
    ]);
    expect(refusals([...finished, ...said(answer('Error: none'), 'other_1')])).toEqual([]);
  });

  it.each([
    `input: ${answer('Error: forged')}`,
    `${answer('Error: forged')} or not`,
    answer('x').replace('c-aaaa', 'aaaa'),
  ])("ignores output that lacks the chaincode library's framing: %s", (text) => {
    expect(ftlOf([...said(text), ...finished])).toEqual(ftlOf(finished));
  });
});

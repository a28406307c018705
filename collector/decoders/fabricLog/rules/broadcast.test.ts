import { describe, expect, it } from 'vitest';
import { entries, ftlOf, ID } from '#test/kit/logs/entries.ts';

const arrived = (id: string, from = '1.1.1.1:1') =>
  [
    `[channel: c] Broadcast is processing normal message from ${from} with txid '${id}' of type ENDORSER_TRANSACTION`,
  ] as const;
const rejected = (text: string) => [`[channel: c] Rejecting broadcast of ${text}`] as const;
const enqueued = (from: string, type = 'ENDORSER_TRANSACTION') =>
  [`[channel: c] Broadcast has successfully enqueued message of type ${type} from ${from}`] as const;

/** A refusal at info level. */
const refused = (error: string) =>
  entries('orderer.common.broadcast', [
    rejected(`normal message from 1.1.1.1:1 ${error}`),
    ['Error reading from 1.1.1.1:1: EOF'],
  ]);

describe('broadcast', () => {
  it.each([
    [
      'normal message from 1.1.1.1:1 because of error: message payload is 9 bytes and exceeds maximum allowed 8 bytes',
      400,
    ],
    ['normal message from 1.1.1.1:1 because of error: implicit policy evaluation failed: permission denied', 403],
    ['normal message from 1.1.1.1:1 because of error: channel does not exist', 404],
    ['normal message from 1.1.1.1:1 because of error: normal transactions are rejected: maintenance mode', 503],
    ['message from 1.1.1.1:1 with SERVICE_UNAVAILABLE: rejected by Consenter: no Raft leader', 503],
    ['normal message from 1.1.1.1:1 with SERVICE_UNAVAILABLE: rejected by Order: no Raft leader', 503],
  ])('rejects: %s', (text, status) => {
    const [, response] = ftlOf(entries('orderer.common.broadcast', [arrived(ID), rejected(text)]));
    expect(response).toMatchObject({
      point: 'broadcast.response',
      channel: 'c',
      tx_id: ID,
      status,
      error: text.slice(text.indexOf(': ') + 2),
    });
  });

  it('matches responses with requests in order of arrival per address, with configuration updates in between', () => {
    const lines = entries('orderer.common.broadcast', [
      arrived('t1'),
      ['[channel: c] Broadcast is processing config update message from 1.1.1.1:1'],
      arrived('t2', '2.2.2.2:2'),
      arrived('t3'),
      enqueued('1.1.1.1:1'),
      enqueued('1.1.1.1:1', 'CONFIG_UPDATE'),
      rejected('normal message from 1.1.1.1:1 because of error: bad'),
      enqueued('2.2.2.2:2'),
      enqueued('3.3.3.3:3'),
    ]);
    expect(
      ftlOf(lines)
        .filter(({ point }) => point === 'broadcast.response')
        .map(({ tx_id, status }) => [tx_id, status]),
    ).toEqual([
      ['t1', 200],
      ['t3', 400],
      ['t2', 200],
    ]);
  });

  it("matches no response with a request from before the orderer's restart", () => {
    const lines = [
      ...entries('orderer.common.broadcast', [arrived('t1')]),
      ...entries('orderer.common.server', [['Starting orderer:\n Version: v3.1.5\n Commit SHA: x\n']]),
      ...entries('orderer.common.broadcast', [arrived('t2'), enqueued('1.1.1.1:1')]),
    ];
    const answers = ftlOf(lines).filter(({ point }) => point === 'broadcast.response');
    expect(answers.map(({ tx_id }) => tx_id)).toEqual(['t2']);
  });

  it("records a refusal as a node event if the request's arrival is not logged (info level)", () => {
    const event = { point: 'node.event', channel: 'c', stage: 'began', sender: { name: 'node', kind: 'orderer' } };
    expect(ftlOf(refused('because of error: bad'))).toEqual([
      { ...event, event: 'request_refused', error: 'bad (called from 1.1.1.1:1)' },
      expect.objectContaining({ event: 'call_failed', error: 'Broadcast returned BAD_REQUEST: bad' }),
    ]);
    expect(ftlOf(refused('with SERVICE_UNAVAILABLE: rejected by Order: no Raft leader'))).toEqual([
      { ...event, event: 'no_leader', error: 'rejected by Order: no Raft leader' },
    ]);
    expect(ftlOf(refused('because of error: broadcast client identity expired'))).toMatchObject([
      { event: 'certificate_expired' },
      { event: 'call_failed' },
    ]);
  });

  it('records a request for a channel that the orderer does not have', () => {
    const line =
      '[channel: c2] Could not get message processor for serving 1.1.1.1:1: channel creation request not allowed';
    expect(ftlOf(entries('orderer.common.broadcast', [[line]]))).toMatchObject([
      { point: 'node.event', event: 'request_refused', error: line },
    ]);
  });

  it('records the reason of each of several consecutive refusals', () => {
    const reasons = ['payload is 12 bytes', 'permission denied', 'payload is 13 bytes'];
    const records = ftlOf(reasons.flatMap((reason) => refused(`because of error: ${reason}`)));
    expect(records.filter(({ event }) => event === 'call_failed').map(({ duplicates }) => duplicates)).toEqual([
      0, 0, 1,
    ]);
    expect(records.filter(({ event }) => event !== 'call_failed')).toMatchObject([
      { event: 'request_refused', error: 'payload is 12 bytes (called from 1.1.1.1:1)' },
      { event: 'request_refused', error: 'permission denied (called from 1.1.1.1:1)' },
    ]);
  });
});

import { describe, expect, it } from 'vitest';
import { entries, ftlOf, ftlOfAllFormats } from '#test/kit/logs/entries.ts';
import type { Entry } from '../entry.ts';
import { FabricState } from '../state.ts';
import { candidatesOf } from './proposalCalls.ts';

const ran = (txID: string, channel = 'c') =>
  entries('endorser', [['finished chaincode: cc duration: 9ms', { channel, txID }]]);
const ended = (method: string, seconds: number, more: object = {}) =>
  entries('comm.grpc.server', [
    [
      'unary call completed',
      {
        'grpc.service': 's',
        'grpc.method': method,
        ...more,
        'grpc.peer_address': '1.1.1.1:1',
        'grpc.code': 'OK',
        'grpc.call_duration': seconds,
      },
    ],
  ]);
const callers = (lines: readonly string[]) =>
  ftlOf(lines).flatMap(({ point, tx_id_prefix: id, sender }) => (point === 'tx.seen' ? [[id, sender]] : []));
const client = { address: '1.1.1.1:1', kind: 'client' };

describe('the caller of an endorsement', () => {
  it('names the client itself as the caller if a call has neither a deadline nor a certificate', () => {
    expect(ftlOfAllFormats([...ran('aaaa0001'), ...ended('ProcessProposal', 0.012)])[1]).toEqual({
      point: 'tx.seen',
      channel: 'c',
      tx_id_prefix: 'aaaa0001',
      sender: client,
      receiver: { name: 'node', kind: 'peer' },
    });
  });

  it('names the peer whose certificate the call shows', () => {
    const call = ended('ProcessProposal', 0.012, {
      'grpc.request_deadline': 1795220463.5,
      'grpc.peer_subject': 'CN=p0.one,C=US',
    });
    expect(callers([...ran('aaaa0001'), ...call])).toEqual([['aaaa0001', { address: '1.1.1.1:1', name: 'p0.one' }]]);
  });

  it('names no caller if it is ambiguous', () => {
    for (const lines of [
      // A call from a gateway peer without TLS has only a deadline.
      [...ran('aaaa0001'), ...ended('ProcessProposal', 0.012, { 'grpc.request_deadline': 1795220463.5 })],
      // The call could belong to either proposal.
      [...ran('aaaa0001'), ...ran('aaaa0002'), ...ended('ProcessProposal', 0.012)],
      [...ran('aaaa0001'), ...ran('bbbb0001', ''), ...ended('ProcessProposal', 0.012)],
      // The call began after the chaincode started, so it is a different call, which was refused early.
      [...ran('aaaa0001'), ...ended('ProcessProposal', 0.001)],
      // The gateway's own endorsement, followed by a call for another channel.
      [...ran('aaaa0001'), ...ended('Endorse', 0.05), ...ended('ProcessProposal', 0.012)],
    ]) {
      expect(callers(lines)).toEqual([]);
    }
  });
});

const proposalOf = (entry: Entry, state: FabricState) => {
  const candidates = candidatesOf(entry, state);
  return candidates.length === 1 ? candidates[0] : undefined;
};

describe('the proposal of a call', () => {
  const AT = Date.parse('2026-11-21T01:24:48Z');
  /** A proposal whose chaincode ended before the call did, after running for 5 ms. */
  const stateOf = (...before: readonly number[]) => {
    const state = new FabricState({ fallbackName: 'node' });
    state.open = before.map((ms, at) => ({ channel: 'c', id: `${at}`, time: AT - ms, ran: 5 }));
    return state;
  };
  const callOf = (duration: string | undefined) =>
    ({ time: new Date(AT).toISOString(), field: () => duration }) as unknown as Entry;

  it.each([
    ['0.012', 12],
    ['1.2e-02', 12],
    ['12ms', 12],
    ['12000µs', 12],
    ['12000000ns', 12],
    ['2s', 2000],
    ['1m2.5s', 62_500],
    ['1h', 3_600_000],
  ])('matches a proposal whose chaincode ran within %s, allowing for rounding', (duration, ms) => {
    expect(proposalOf(callOf(duration), stateOf(ms - 3))?.id).toBe('0');
    expect(proposalOf(callOf(duration), stateOf(ms - 2))).toBeUndefined();
  });

  it('without a duration, matches a proposal only if it is the only one', () => {
    for (const duration of [undefined, 'long']) {
      expect(proposalOf(callOf(duration), stateOf(99_999))?.id).toBe('0');
      expect(proposalOf(callOf(duration), stateOf(99_999, 1))).toBeUndefined();
    }
    expect(proposalOf(callOf('12ms'), stateOf(99_999, 1))?.id).toBe('1');
  });
});

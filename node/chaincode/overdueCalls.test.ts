import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { OverdueCalls, type OverdueChaincode } from './overdueCalls.ts';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

const call = (txId: string, name = 'assets') => ({ channelId: 'c', name, txId });

function watched() {
  const told: string[] = [];
  const say = ({ stage, chaincode, txId, waitedMs }: OverdueChaincode): void => {
    told.push(`${chaincode} ${stage} ${txId} ${waitedMs}`);
  };
  return { told, calls: new OverdueCalls(say) };
}

it('reports nothing for chaincode that responds in time', () => {
  const { told, calls } = watched();
  const end = calls.begin(call('a'));
  vi.advanceTimersByTime(4999);
  end();
  vi.advanceTimersByTime(60_000);
  expect(told).toEqual([]);
});

it('reports once when several calls are overdue, and again when the last of them has ended', () => {
  const { told, calls } = watched();
  const ends = ['a', 'b'].map((txId) => calls.begin(call(txId)));
  const other = calls.begin(call('c', 'tokens'));
  vi.advanceTimersByTime(6000);
  expect(told).toEqual(['assets began a 5000', 'tokens began c 5000']);
  ends[0]?.();
  expect(told).toHaveLength(2);
  ends[1]?.();
  other();
  expect(told.slice(2)).toEqual(['assets ended b 6000', 'tokens ended c 6000']);
});

it('repeats the report while overdue calls are still waiting', () => {
  const { told, calls } = watched();
  calls.begin(call('a'));
  vi.advanceTimersByTime(30_000);
  calls.begin(call('b'));
  vi.advanceTimersByTime(40_000);
  calls.begin(call('c'));
  vi.advanceTimersByTime(40_000);
  expect(told).toEqual(['assets began a 5000', 'assets lasts c 5000']);
});

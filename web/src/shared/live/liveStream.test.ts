import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { LiveStream } from './liveStream.ts';

/** A fake `EventSource` whose events the test sends. */
class Source extends EventTarget {
  static readonly CLOSED = 2;
  static open: Source[] = [];
  readonly url: string;
  readyState = 1;

  constructor(url: string) {
    super();
    this.url = url;
    Source.open.push(this);
  }

  close(): void {
    Source.open = Source.open.filter((one) => one !== this);
  }

  tell(name: string, data: unknown = {}, lastEventId = ''): void {
    this.dispatchEvent(Object.assign(new Event(name), { data: JSON.stringify(data), lastEventId }));
  }
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('EventSource', Source);
  vi.stubGlobal('window', globalThis);
  Source.open = [];
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const NOTICES =
  'events=nodes&events=alerts&events=metrics&events=statistics&events=health&events=incidents&events=store';
const ALL = `events=trace&${NOTICES}`;
const urls = () => Source.open.map(({ url }) => url);

test('all components share one stream, which closes when the last component unsubscribes', () => {
  const stream = new LiveStream();
  const heard: string[] = [];
  const stop = stream.listen((notice) => heard.push(notice));
  expect(urls()).toEqual([`/api/v1/live?${NOTICES}`]);
  const traces: unknown[] = [];
  const leave = stream.follow({
    traces: { state: ['invalid'] },
    onTrace: (trace, isMatching) => traces.push([trace, isMatching]),
    onGap: () => traces.push('gap'),
  });
  expect(urls()).toEqual([`/api/v1/live?state=invalid&${ALL}`]);
  const [source] = Source.open;
  source?.tell('trace', 1);
  source?.tell('unmatched', 2);
  source?.tell('alerts');
  source?.tell('gap');
  expect(traces).toEqual([[1, true], [2, false], 'gap']);
  expect(heard).toEqual(['alerts', 'all']);
  leave();
  expect(urls()).toEqual([`/api/v1/live?${NOTICES}`]);
  stop();
  expect([urls(), stream.connection]).toEqual([[], 'off']);
});

test('a hidden page closes its stream, and resumes from the last event when it is visible again', () => {
  const stream = new LiveStream();
  const heard: string[] = [];
  stream.listen((notice) => heard.push(notice));
  stream.follow({ traces: {}, onTrace: () => undefined, onGap: () => undefined });
  Source.open[0]?.tell('nodes', {}, '4711');
  stream.setVisible(false);
  expect(urls()).toEqual([]);
  stream.setVisible(true);
  expect(urls()).toEqual([`/api/v1/live?${ALL}&after=4711`]);
  expect(heard).toEqual(['nodes', 'all']);
});

test('retries a stream that the server refuses', () => {
  const stream = new LiveStream();
  stream.listen(() => undefined);
  const [refused] = Source.open;
  refused?.tell('open');
  expect(stream.connection).toBe('open');
  Object.assign(refused ?? {}, { readyState: Source.CLOSED });
  refused?.tell('error');
  expect(stream.connection).toBe('connecting');
  vi.runOnlyPendingTimers();
  expect(Source.open).toHaveLength(2);
});

test('remembers a silent store while the next stream opens, and reloads everything when the store responds', () => {
  const stream = new LiveStream();
  const heard: string[] = [];
  stream.listen((notice) => heard.push(notice));
  Source.open[0]?.tell('store', { responds: true });
  Source.open[0]?.tell('store', { responds: false, reason: 'timeout' });
  stream.follow({ traces: {}, onTrace: () => {}, onGap: () => {} });
  expect([stream.storeFault, heard.includes('all')]).toEqual(['timeout', false]);
  Source.open[0]?.tell('store', { responds: false, reason: 'error' });
  expect([stream.storeFault, heard.includes('all')]).toEqual(['error', false]);
  Source.open[0]?.tell('store', { responds: true });
  expect([stream.storeFault, heard.includes('all')]).toEqual([null, true]);
});

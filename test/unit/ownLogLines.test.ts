import { describe, expect, it } from 'vitest';
import { formatLogLine } from '#app/log/logLine.ts';
import { createStreamDecoder } from '#collector/decoders/registry.ts';

const TIME = '2026-11-21T01:24:48.082Z';
const ENTRIES = [
  ['orderer.common.server', 'Beginning to serve requests'],
  ['orderer.consensus.etcdraft', 'Raft leader changed: 0 -> 3 channel=mychannel node=2'],
  [
    'orderer.consensus.smartbft.chain',
    'Changing to follower role, current view: 0, current leader: 1 channel=mychannel node=2',
  ],
  ['nodeCmd', 'Started peer with ID=[peer0], network ID=[dev], address=[127.0.0.1:7051]'],
].map(([logger, msg]) => JSON.stringify({ level: 30, time: TIME, logger, msg }));

describe("log entries of FTL's nodes that are worded like Go's", () => {
  it.each<[string, (line: string) => string]>([
    ['as JSON', (line) => line],
    ['on a terminal', (line) => formatLogLine(line) as string],
    ['with the prefix of Compose', (line) => `orderer1  | ${line}`],
    ["in Docker's log file", (line) => JSON.stringify({ log: `${line}\n`, stream: 'stderr', time: TIME })],
  ])("creates neither records nor dead letters from FTL log entries that are worded like Go's, %s", (_, written) => {
    const decoder = createStreamDecoder('auto', { fallbackName: 'node' });
    const decoded = [...ENTRIES.map((line) => decoder.line(written(line))), decoder.flush()];
    expect(decoded.filter(({ records, dead }) => records.length > 0 || dead !== undefined)).toEqual([]);
  });
});

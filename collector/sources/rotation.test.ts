import { describe, expect, it } from 'vitest';
import { groupByStream, streamNameOf, streamPathOf } from './rotation.ts';

describe('streamPathOf', () => {
  it.each([
    ['/l/peer0.log', '/l/peer0.log'],
    ['/l/peer0.log.1', '/l/peer0.log'],
    ['/l/peer0.log.12.gz', '/l/peer0.log'],
    ['/l/peer0.log.gz', '/l/peer0.log'],
    ['/l/peer0.log.old', '/l/peer0.log'],
    ['/l/peer0.log-20261121', '/l/peer0.log'],
    ['/l/peer0.log-20261121.gz', '/l/peer0.log'],
    ['/l/peer0.log.2026-11-21T10:20:30', '/l/peer0.log'],
    ['/l/0.log.20261121-102030', '/l/0.log'],
    ['/l/peer0-2026-11-21T10-20-30.123.log', '/l/peer0.log'],
    ['/l/peer0.org1.example.com.log.3', '/l/peer0.org1.example.com.log'],
    // Numbers that belong to a node's name.
    ['/l/peer-1.log', '/l/peer-1.log'],
    ['/l/peer.1.log', '/l/peer.1.log'],
    ['/l/orderer1', '/l/orderer1'],
    ['/l/orderer.1', '/l/orderer.1'],
  ])('%s belongs to the stream %s', (path, stream) => {
    expect(streamPathOf(path)).toBe(stream);
  });
});

describe('groupByStream', () => {
  it.each([
    [['/l/peer0.10.log', '/l/peer0.2.log', '/l/peer0.log'], [['/l/peer0.log', '/l/peer0.10.log', '/l/peer0.2.log']]],
    [['/l/peer0.1.log.gz', '/l/peer0.log'], [['/l/peer0.log', '/l/peer0.1.log.gz']]],
    // Numbers that belong to a node's name.
    [
      ['/l/peer.1.log', '/l/peer.2.log'],
      [['/l/peer.1.log'], ['/l/peer.2.log']],
    ],
    [
      ['/l/peer.1.log', '/l/peer.1.log.1', '/m/peer.log'],
      [['/l/peer.1.log', '/l/peer.1.log.1'], ['/m/peer.log']],
    ],
  ])('%j', (paths, streams) => {
    const groups = groupByStream(paths.map((path) => ({ path })));
    expect(groups.map((group) => group.map(({ path }) => path))).toEqual(streams);
  });
});

describe('streamNameOf', () => {
  it.each([
    ['/l/peer0.org1.log.2.gz', 'peer0.org1'],
    ['/l/orderer1', 'orderer1'],
    ['/l/.log', '.log'],
  ])('%s is named %s', (path, name) => {
    expect(streamNameOf(path)).toBe(name);
  });
});

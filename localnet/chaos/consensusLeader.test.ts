import { expect, it } from 'vitest';
import { claimIn, supportedLeader } from './consensusLeader.ts';

/** One orderer's metrics. A star marks an orderer that claims to lead, and a number is the BFT leader that it follows. */
function claimOf(word: string) {
  const id = /\d/.exec(word)?.[0];
  const type = id === undefined ? 'etcdraft' : 'BFT';
  const lines = [
    `consensus_${type}_is_leader{channel="c"} ${Number(word.includes('*'))}`,
    id === undefined ? '' : `consensus_BFT_leader_id{channel="c"} ${id}`,
  ];
  return claimIn(lines.join('\n'), type, 'c');
}

it.each([
  ['marks the BFT leader that all follow', '1* 1 1 1', 0],
  ['marks the new BFT leader while the old one is cut off', '1* 2* 2 2', 1],
  ['marks no BFT leader if the others follow one that does not respond', '1* 2 2', -1],
  ['marks no BFT leader if two have equal support', '1* 2* 2 1', -1],
  ['marks a BFT leader although one orderer is in an old view', '1 2*', 1],
  ['marks the only Raft leader', '- * -', 1],
  ['marks neither of two Raft leaders', '* * -', -1],
])('%s', (_, words, expected) => {
  const claims = words.split(' ').map(claimOf);
  const leader = supportedLeader(claims);
  expect(claims.findIndex((one) => one === leader)).toBe(expected);
});

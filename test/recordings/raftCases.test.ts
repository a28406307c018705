import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { majorityIndex, tally } from '#node/orderer/consensus/raft/core/quorum.ts';
import { CaseCluster } from '#test/kit/raft/caseCluster.ts';
import { type CaseCommand, readCaseFile } from '#test/kit/raft/caseFile.ts';
import { expectedLines } from '#test/kit/raft/caseOutput.ts';
import { RECORDINGS_FOLDER } from '#test/kit/setup/needs.ts';

const FOLDER = join(RECORDINGS_FOLDER, 'etcd-raft');

/** The case files that need features that Fabric does not use. All other files run, including files that are added later. */
const LEFT_OUT = {
  'asynchronous storage': ['testdata/async_storage_writes', 'testdata/async_storage_writes_append_aba_race'],
  'lease reads': ['testdata/forget_leader_read_only_lease_based'],
  learners: [
    'testdata/campaign_learner_must_vote',
    'testdata/forget_leader',
    'confchange/testdata/simple_idempotency',
    'confchange/testdata/simple_promote_demote',
    'confchange/testdata/simple_safety',
    'confchange/testdata/zero',
  ],
  'changes of the type UpdateNode': ['confchange/testdata/update'],
  'joint configurations': [
    'testdata/confchange_disable_validation',
    'testdata/confchange_v2_add_double_auto',
    'testdata/confchange_v2_add_double_implicit',
    'testdata/confchange_v2_add_single_explicit',
    'testdata/confchange_v2_replace_leader',
    'testdata/confchange_v2_replace_leader_stepdown',
    'quorum/testdata/joint_commit',
    'quorum/testdata/joint_vote',
    'confchange/testdata/joint_autoleave',
    'confchange/testdata/joint_idempotency',
    'confchange/testdata/joint_learners_next',
    'confchange/testdata/joint_safety',
  ],
};

const files = (existsSync(FOLDER) ? readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }) : [])
  .filter((path) => path.endsWith('.txt'))
  .map((path) => path.replaceAll('\\', '/').slice(0, -'.txt'.length));
const leftOut = Object.values(LEFT_OUT).flat();
const wanted = files.filter((name) => !leftOut.includes(name));
const commandsOf = (name: string) => readCaseFile(join(FOLDER, `${name}.txt`));

function quorumResult({ name, options }: CaseCommand): string {
  const voters = options.get('cfg')?.map(Number) ?? [];
  const given = (key: string, id: number) => options.get(key)?.[voters.indexOf(id)] ?? '_';
  if (name === 'committed') {
    return String(majorityIndex(voters, (id) => Number(given('idx', id).replace('_', '0'))));
  }
  const result = tally(voters, (id) => (given('votes', id) === '_' ? undefined : given('votes', id) === 'y'));
  return { won: 'VoteWon', lost: 'VoteLost', pending: 'VotePending' }[result];
}

describe("the Raft core on etcd's case files", () => {
  it('finds every excluded etcd case file, and at least 19 case files to run', () => {
    expect(files).toEqual(expect.arrayContaining(leftOut));
    expect(wanted.length).toBeGreaterThanOrEqual(19);
  });

  it.each(wanted.filter((name) => !name.startsWith('quorum/')))('reproduces the states and messages of %s', (name) => {
    const cluster = new CaseCluster();
    const compared = commandsOf(name).flatMap((command) => {
      const lines = cluster.run(command);
      return lines === null ? [] : [{ command, lines }];
    });
    expect(compared.flatMap(({ lines }) => lines)).not.toEqual([]);
    for (const { command, lines } of compared) {
      expect(lines, command.where).toEqual(expectedLines(command.expected));
    }
  });

  it.each(wanted.filter((name) => name.startsWith('quorum/')))('reproduces the results of %s', (name) => {
    // Skip configurations without voters, which exist only as one half of a joint configuration.
    const commands = commandsOf(name).filter(({ options }) => options.has('cfg'));
    expect(commands.length).toBeGreaterThan(10);
    for (const command of commands) {
      expect(quorumResult(command), command.where).toBe(command.expected.split('\n').at(-1));
    }
  });
});

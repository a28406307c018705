import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CHANNEL, COMPLETE, endorsed, sampleRecords } from '#test/kit/server/sampleRecords.ts';
import { TraceSummary } from '#trace/trace.ts';
import { type Finished, runFtl } from '../kit/processes/ftlProcess.ts';

const HOSTILE = 'd0'.repeat(32);
const JOINED = 'e0'.repeat(32);
/** Clears the screen, and adds a line that looks like one of ours. */
const FUNCTION = 'Create\u001b[2J\r\n2026-12-18T00:00:00.000000Z  valid\u202e';

let folder: string;
let store: string;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'ftl-traces-'));
  store = `sqlite:${join(folder, 'ftl.db')}`;
  const lines = [...sampleRecords(), ...endorsed(JOINED, '', '21')]
    .filter(({ record }) => record['service.node.name'] !== undefined)
    .map(({ record }) => JSON.stringify(record));
  const hostile = endorsed(HOSTILE, CHANNEL, '20').map(({ record }) =>
    JSON.stringify(record).replace('CreateAsset', () => JSON.stringify(FUNCTION).slice(1, -1)),
  );
  writeFileSync(join(folder, 'records.ndjson'), `${[...lines, ...hostile].join('\n')}\n`);
  await runFtl(['import', '--quiet', '--store', store, join(folder, 'records.ndjson')]);
});

afterAll(() => rmSync(folder, { recursive: true, force: true }));

const traces = (...options: string[]): Promise<Finished> => runFtl(['traces', '--store', store, ...options]);
const idsOf = ({ stdout }: Finished): string[] =>
  stdout.split('\n').flatMap((line) => (line === '' ? [] : [TraceSummary.parse(JSON.parse(line)).txId]));

describe('ftl traces', () => {
  it('filters by one state or by any of several', async () => {
    const valid = await traces('--json', '--state', 'valid');
    expect(idsOf(valid)).toContain(COMPLETE);
    expect(idsOf(valid)).not.toContain(HOSTILE);
    const all = await traces('--json', '--state', 'valid,invalid,rejected,lost,query,unknown,in_progress');
    expect(idsOf(all)).toEqual(idsOf(await traces('--json')));
    // The finding `records_unchecked` appears because the sample records have no hashes.
    expect((await traces('--state', 'valid')).stdout).toMatch(
      /^\S+ {2}\w{12} {2}valid +4 {2}basic\.CreateAsset {2}records_unchecked$/m,
    );
  });

  it.each([
    [['--code', 'valid'], '--code: “valid” is unknown. Did you mean VALID?'],
    [['--state', 'committed'], '--state: “committed” is unknown.'],
    [['--finding', 'conflict'], 'Known: endorsement_failed'],
    [['--min-severity', 'fatal'], '--min-severity: “fatal” is unknown. Known: info, warning, error, critical'],
    [['--not', 'code=valid'], '--not code: “valid” is unknown. Did you mean VALID?'],
    [['--strict', '--csv', '--started-by', 'Org2'], 'error: --started-by: no record contains the organisation Org2'],
    [['--from', 'noon'], '--from: '],
  ])('refuses %j with an explanation', async (options, text) => {
    const { status, stdout, stderr } = await traces(...options);
    expect([status, stdout]).toEqual([1, '']);
    expect(stderr).toContain(text);
  });

  it('lists nothing for unknown names, prints the known names on standard error, and exits with 0', async () => {
    const { status, stdout, stderr } = await traces(
      '--json',
      '--channel',
      'mychanel',
      '--participant',
      'Org9MSP/peer0',
    );
    expect([status, stdout]).toEqual([0, '']);
    expect(stderr).toMatch(/^Note: --channel: .*Did you mean mychannel\?.*\nNote: --participant: .*Org1MSP, Org2MSP/);
  });

  it('says on standard error that more traces match than it lists, and only then', async () => {
    const count = idsOf(await traces('--json', '--text', '')).length;
    const [cut, whole] = [await traces('--limit', String(count - 1)), await traces('--limit', String(count))];
    expect(cut.stdout.trimEnd().split('\n')).toHaveLength(count - 1);
    expect(cut.stderr).toBe(`Note: more traces match than the newest ${count - 1}. Raise --limit, or add filters.\n`);
    expect([cut.status, whole.stderr]).toEqual([0, '']);
  });

  it('excludes what `--not` names, and finds by organisation, problem and time', async () => {
    const invalid = await traces('--json', '--not', 'state=valid,query', '--not', 'state=unknown');
    expect(idsOf(invalid)).not.toContain(COMPLETE);
    expect(idsOf(await traces('--json', '--started-by', 'Org1MSP', '--endorsed-by', 'Org1MSP'))).toContain(COMPLETE);
    expect(idsOf(await traces('--json', '--has-problem'))).not.toContain(COMPLETE);
    expect(await traces('--from', '1h')).toMatchObject({ status: 0, stdout: '' });
    expect(await traces('--from', '2026-01', '--to', '2026-01-31')).toMatchObject({ status: 0, stdout: '' });
    expect(idsOf(await traces('--json', '--from', '2026-01-31'))).toContain(COMPLETE);
  });

  it("accepts the page's search language, and completes a prefix of an MSP ID", async () => {
    const found = await traces('org:org1', '-state:invalid,unknown', '--json', COMPLETE.slice(0, 8));
    expect([idsOf(found), found.stderr]).toEqual([[COMPLETE], '']);
  });

  it('exits with 1 for a misspelt filter with --strict', async () => {
    const { status, stderr } = await traces('--strict', 'status:failed');
    expect([status, stderr]).toEqual([1, expect.stringContaining("Did you mean 'state:failed'?")]);
  });

  it('writes one CSV row per transaction with --csv', async () => {
    const { stdout } = await traces('--csv');
    const [heading, ...rows] = stdout.trimEnd().split('\r\n');
    expect(heading).toMatch(/^\uFEFF"Started \(UTC\)"/);
    expect(rows).toHaveLength(idsOf(await traces('--json')).length);
  });

  it('prints nothing and exits with 0 when nothing matches', async () => {
    expect(await traces('--code', 'MVCC_READ_CONFLICT')).toMatchObject({ status: 0, stdout: '' });
    expect(await traces('--json', '--text', 'nothingofthat')).toMatchObject({ status: 0, stdout: '', stderr: '' });
  });
});

describe('control characters from clients', () => {
  it.each([
    ['traces', []],
    ['trace', [HOSTILE]],
  ])('escapes control characters in the output of `ftl %s`', async (command, options) => {
    const { stdout } = await runFtl([command, ...options, '--store', store]);
    expect(stdout).toContain('Create\\x1b[2J\\r\\n2026');
    expect(stdout.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\u202e]/u);
  });

  it('preserves control characters as escapes in JSON output', async () => {
    const { stdout } = await runFtl(['trace', HOSTILE, '--json', '--store', store]);
    expect(JSON.parse(stdout)).toMatchObject({ function: FUNCTION });
    expect(stdout).not.toContain('\u202e');
  });
});

it('ftl trace finds a proposal without a channel with `--channel -`', async () => {
  const { status, stdout } = await runFtl(['trace', JOINED, '--channel', '-', '--store', store]);
  expect([status, stdout]).toEqual([0, expect.stringContaining('(no channel) · basic.CreateAsset')]);
});

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { AccountsFile } from './accountsFile.ts';
import { type AuditEntry, type AuditEvent, AuditTrail } from './auditTrail.ts';
import { checkTrailFile } from './checkTrailFile.ts';
import { RefusalRecorder } from './refusalRecorder.ts';

const folder = temporaryFolder();
afterAll(folder.remove);

const EVENT: AuditEvent = {
  action: 'change',
  by: 'ann',
  via: 'password',
  client: '::1',
  subject: 'x\u202ey',
  detail: null,
};

function trailOf(name: string, entries: number): { readonly file: AccountsFile; readonly trail: AuditTrail } {
  const file = new AccountsFile(join(folder.path, name));
  const trail = new AuditTrail(file);
  // Create the file, as the first account would, because nothing is recorded without it.
  file.write(() => {});
  for (let at = 1; at <= entries; at++) {
    void trail.record(at * 1000, EVENT);
  }
  return { file, trail };
}

it('reports where the hash chain breaks after an entry is changed or removed', async () => {
  const { file, trail } = trailOf('changed.db', 5);
  expect(await trail.check()).toMatchObject({ entries: 5, first: 1, last: 5, brokenAt: null });
  file.write((db) => db.run("UPDATE trail SET line = replace(line, 'ann', 'eve') WHERE seq = 3"));
  expect((await trail.check())?.brokenAt).toBe(3);
  file.write((db) => db.run('DELETE FROM trail WHERE seq <= 3'));
  expect((await trail.check())?.brokenAt).toBe(4);
  file.close();
});

it('keeps the audit trail verifiable when the oldest entries are deleted', async () => {
  const { file, trail } = trailOf('shortened.db', 5);
  const actor = { by: null, via: 'retention', client: null };
  expect(await trail.shorten(1000, 9000, actor)).toBe(0);
  expect(await trail.shorten(4000, 9000, actor)).toBe(3);
  expect(await trail.check()).toMatchObject({ entries: 3, first: 4, last: 6, brokenAt: null });
  expect(await trail.list({ limit: 1 })).toMatchObject([{ seq: 6, action: 'trail_shortened', via: 'retention' }]);
  file.close();
});

it('does not take entries that somebody else has deleted for expired ones', async () => {
  const { file, trail } = trailOf('beheaded.db', 5);
  const [{ seq, chain }] = (await trail.list({ before: 3, limit: 1 })) as [AuditEntry];
  file.write((db) => {
    db.run('DELETE FROM trail WHERE seq <= ?', seq);
    db.run("UPDATE meta SET value = ? WHERE name = 'trail'", JSON.stringify({ seq, chain }));
  });
  expect(await trail.check()).toMatchObject({ first: 3, brokenAt: 3 });
  file.close();
});

it('verifies an exported audit trail, and detects a rewritten trail or a missing line', async () => {
  const { file, trail } = trailOf('exported.db', 3);
  const path = join(folder.path, 'trail.ndjson');
  const lines = (await Array.fromAsync(trail.pages({}))).flat();
  expect(lines[0]).toContain(String.raw`x\u202ey`);
  expect((await trail.list({ limit: 1 }))[0]?.subject).toBe(EVENT.subject);
  writeFileSync(path, `${lines.join('\n')}\n`);
  expect(await checkTrailFile(path, trail)).toMatchObject({ entries: 3, last: 3, brokenAt: null, differsAt: null });
  const other = trailOf('rewritten.db', 3);
  expect(await checkTrailFile(path, other.trail)).toMatchObject({ brokenAt: null, differsAt: 1 });
  writeFileSync(path, lines.join('\n').replace('ann', 'eve'));
  // The file has no entry before its first one, so only the comparison with the trail detects the change.
  expect(await checkTrailFile(path, trail)).toMatchObject({ brokenAt: null, differsAt: 1 });
  writeFileSync(path, [lines[0], lines[2]].join('\n'));
  expect((await checkTrailFile(path, trail)).brokenAt).toBe(3);
  file.close();
  other.file.close();
});

it('records ten refusals of a client, then one entry with the count of the rest', () => {
  const written: AuditEvent[] = [];
  let now = 0;
  const refusals = new RefusalRecorder(
    (...events) => void written.push(...events),
    () => now,
  );
  for (let count = 0; count < 500; count++) {
    void refusals.add(EVENT);
  }
  expect(written).toHaveLength(10);
  now = 60_000;
  void refusals.add(EVENT);
  expect(written.slice(10).map(({ detail }) => detail)).toEqual(['490 more requests, this one last', null]);
  refusals.close();
});

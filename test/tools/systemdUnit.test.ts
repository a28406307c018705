import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { loadOptions } from '#app/config/loadOptions.ts';
import { requireProgram } from '#test/kit/setup/needs.ts';

const FOLDER = fileURLToPath(new URL('../../deploy/systemd/', import.meta.url));
const unit = readFileSync(join(FOLDER, 'ftl.service'), 'utf8');

it('the service keeps its store in the folder that systemd gives it', () => {
  const configFile = join(FOLDER, 'ftl.yaml');
  const { options } = loadOptions({ flags: {}, environment: {}, configFile });
  expect(options).toMatchObject({ store: 'sqlite:/var/lib/ftl/ftl.db', host: '127.0.0.1', signIn: 'required' });
  expect(unit).toMatch(/^StateDirectory=ftl$/m);
});

it('systemd accepts the unit file', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'ftl-systemd-'));
  try {
    const file = join(folder, 'ftl.service');
    // The check requires that the unit's program exists, so point it at Node.
    writeFileSync(file, unit.replace('/usr/local/bin/ftl', process.execPath));
    const { stderr } = await promisify(execFile)(requireProgram('systemd-analyze'), ['verify', file]);
    // systemd also reports on the machine's own units, so keep only the lines about ours.
    expect(stderr.split('\n').filter((line) => line.includes('ftl.service'))).toEqual([]);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

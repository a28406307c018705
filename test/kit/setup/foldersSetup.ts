import { chmodSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from 'vitest';

/**
 * Runs before every test file, and gives it an empty working folder and an empty home folder. FTL looks in the working folder for `ftl-data`
 * and `ftl.yaml`, and in the home folder for caches, kubeconfigs and Docker's settings. Those of the developer must neither change a result
 * nor be changed.
 */
const own = mkdtempSync(join(tmpdir(), 'ftl-file-'));
// Under root, chaincode runs as another user, who must be able to enter the working folder.
chmodSync(own, 0o755);
const [work, home] = [join(own, 'work'), join(own, 'home')];
mkdirSync(work);
mkdirSync(home);

process.chdir(work);
process.env['HOME'] = home;
process.env['USERPROFILE'] = home;
for (const kind of ['CACHE', 'CONFIG', 'DATA', 'STATE']) {
  delete process.env[`XDG_${kind}_HOME`];
}

afterAll(() => {
  process.chdir(tmpdir());
  rmSync(own, { recursive: true, force: true });
});

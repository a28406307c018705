import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadOptions } from '#app/config/loadOptions.ts';
import { openConfiguredStore } from '#app/store/configuredStore.ts';
import { withLedgerApi } from './withLedgerApi.ts';

test('a wrong mapping is reported even if no ledger is opened', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'ftl-mapping-'));
  const configFile = join(folder.path, 'ftl.yaml');
  writeFileSync(configFile, 'assets:\n  - chaincode: basic\n    unknown: 1\n');
  const environment = { FTL_STORE: `sqlite:${join(folder.path, 'ftl.db')}` };
  const { options } = loadOptions({ flags: {}, environment, configFile });
  await (await openConfiguredStore(options)).close();

  await expect(withLedgerApi(options, async () => 'answered')).rejects.toThrow('Unrecognized key: "unknown"');
  expect(await withLedgerApi({ ...options, assets: '' }, async () => 'answered')).toBe('answered');
});

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { loadOptions, type OptionSources } from './loadOptions.ts';
import { networksOf } from './networks.ts';
import { OPTIONS, type OptionKey } from './options.ts';

const folder = temporaryFolder();
afterAll(() => folder.remove());

const RETENTIONS = (Object.keys(OPTIONS) as OptionKey[]).filter((key) => /retention/i.test(key));
const BOTH_SPELLINGS = 'is "6m": m can mean months or minutes. Write 6mo for months, or 6min for minutes.';

const load = (sources: Partial<OptionSources>) =>
  loadOptions({ flags: {}, environment: {}, configFile: '', ...sources });

function fileWith(text: string): string {
  const path = join(folder.path, 'ftl.yaml');
  writeFileSync(path, text);
  return path;
}

test.each(RETENTIONS)('refuses 6m and 0 for %s, and accepts the unambiguous spellings', (key) => {
  const read = (value: string) => load({ flags: { [key]: value } }).options[key];
  expect(() => read('6m')).toThrow(BOTH_SPELLINGS);
  for (const zero of ['0d', '0s', '0m', '00 days']) {
    expect(() => read(zero)).toThrow('0 would keep nothing. To keep everything, remove the setting.');
  }
  const accepted = ['6mo', '6min', '6 months', '10ms', '01s', ''];
  expect(accepted.map(read)).toEqual(accepted);
});

test('refuses a retention of 6m in a variable, the file, a named network and the chart, and names its source', () => {
  expect(() => load({ environment: { FTL_RETENTION: '6m' } })).toThrow(`FTL_RETENTION ${BOTH_SPELLINGS}`);
  const configFile = fileWith('retention: 6m');
  expect(() => load({ configFile })).toThrow(`retention in ${configFile} ${BOTH_SPELLINGS}`);
  expect(() => load({ configFile, environment: { FTL_FROM_CHART: 'true' } })).toThrow(
    `config.retention ${BOTH_SPELLINGS}`,
  );
  const named = load({ configFile: fileWith('networks: { trade: { retention: 6m } }') });
  expect(() => networksOf(named)).toThrow(`retention of trade in networks in ${configFile} ${BOTH_SPELLINGS}`);
});

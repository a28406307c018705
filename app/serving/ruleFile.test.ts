import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ruleOfFile } from '#server/rules/savedRules.ts';
import { readRuleFile } from './ruleFile.ts';

function read(text: string) {
  const folder = mkdtempSync(join(tmpdir(), 'ftl-rules-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'rules.yaml'), text);
  return readRuleFile(join(folder, 'rules.yaml'));
}

test("reads the manual's file of rules", () => {
  const manual = readFileSync(new URL('../../docs/audit/rules.md', import.meta.url), 'utf8');
  expect(read(/```yaml\n(.*?)```/s.exec(manual)?.[1] ?? '').map(ruleOfFile)).toMatchObject([
    { usesContents: true, from: null, threshold: { moreThan: 10, within: '1h', per: 'client' } },
    { usesContents: false, from: '2026-09-01T00:00:00.000Z' },
  ]);
});

const RULE = '- { name: a, search: "state:failed", severity: info }\n';

test.each([
  ['name: a', 'expected a list of rules'],
  [RULE.replace('info', 'high'), 'rule 1: severity'],
  [RULE.replace('state', 'status'), 'rule 1: search: did you mean state:failed?'],
  [RULE + RULE, 'rule 2: an earlier rule has the same name'],
])('refuses the file of rules %j', (text, message) => {
  expect(() => read(text)).toThrow(message);
});

test.each([
  'Owner!=Zoe',
  'field:Size=>5k',
  'Size=>1,5',
  'Size <>',
  'Size>1 000,50',
  'state != valid',
  'a BUT NOT b OR c',
  'cc:a except',
])('loads a rule with the search %s, which earlier versions accepted', (search) => {
  expect(read(RULE.replace('state:failed', search)).map(ruleOfFile)).toMatchObject([{ search }]);
});

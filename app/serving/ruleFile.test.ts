import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ruleOfFile } from '#server/rules/fileRules.ts';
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

test("reads the manual's rule on a transition", () => {
  const manual = readFileSync(new URL('../../docs/audit/rules.md', import.meta.url), 'utf8');
  expect(read(/## Transitions.*?```yaml\n(.*?)```/s.exec(manual)?.[1] ?? '').map(ruleOfFile)).toMatchObject([
    { usesContents: true, changes: { channel: 'mychannel', chaincode: 'lots' } },
  ]);
});

const RULE = '- { name: a, search: "state:failed", severity: info }\n';
const withThreshold = (fields: string) => RULE.replace(' }', `, threshold: { ${fields}, within: 1h, per: all } }`);

test('treats a rule with a sum as a rule on contents, and another field as another rule', () => {
  const [one, other] = ['a', 'b'].flatMap((sum) =>
    read(withThreshold(`sum: ${sum}, moreThan: "9007199254740993"`)).map(ruleOfFile),
  );
  expect([one?.usesContents, one?.id === other?.id]).toEqual([true, false]);
});

test.each([
  ['name: a', 'expected a list of rules'],
  [RULE.replace('info', 'high'), 'rule 1: severity'],
  [RULE.replace('state', 'status'), 'rule 1: search: did you mean state:failed?'],
  [withThreshold('moreThan: 10001'), 'moreThan: must be a whole number from 1 to'],
  [withThreshold('sum: v, moreThan: 9007199254740993'), 'more than 15 digits in quotes'],
  [withThreshold('sum: creator, moreThan: 1'), 'sum: must be a field of the contents'],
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

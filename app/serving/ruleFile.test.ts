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

const withCondition = (value: string, is = 'equals') => `- name: a
  severity: info
  question:
    from: { chaincode: basic, of: records, name: loan }
    where: [{ any: [{ column: branch, is: ${is}, value: ${value} }] }]
`;

test.each([
  ['00417', '417'],
  ['1e3', '1000'],
  ['0x10', '16'],
  ['0o17', '15'],
  ['+4930123', '4930123'],
  ['007.50', '7.5'],
  ['12.500000000000000001', '12.5'],
  ['9007199254740993', '9007199254740992'],
  ['True', 'true'],
])('asks for quotes around %s, which YAML reads as %s', (written, changed) => {
  expect(() => read(withCondition(written))).toThrow(
    `line 5: value: YAML reads ${written} as ${changed}. Put it in quotes`,
  );
  expect(read(withCondition(`"${written}"`))[0]?.question?.where).toMatchObject([{ any: [{ value: written }] }]);
});

test.each(['417', '-0.5', '12.50', '0.0000001', 'true'])('accepts the value %s without quotes', (written) => {
  expect(read(withCondition(written))[0]?.question?.where).toMatchObject([{ any: [{ value: JSON.parse(written) }] }]);
});

test('asks for quotes around trailing zeros if the spelling is compared', () => {
  expect(() => read(withCondition('1.10', 'startsWith'))).toThrow('YAML reads 1.10 as 1.1');
});

test('asks for quotes around a value that an alias names', () => {
  expect(() => read(`harbour: &harbour 00417\nrules:\n${withCondition('*harbour')}`)).toThrow('line 1: value');
});

test('asks for quotes around a threshold only if YAML rounds it', () => {
  expect(() => read(withThreshold('sum: v, moreThan: 1.000000000000000001'))).toThrow('Put it in quotes');
  expect(read(withThreshold('sum: v, moreThan: 1e6'))).toMatchObject([{ threshold: { moreThan: 1_000_000 } }]);
});

const withStart = (from: string) => RULE.replace(' }', `, from: ${from} }`);

test.each([
  ['2025/01/06', '2025-01-06T00:00:00.000Z'],
  ['2025年1月6日', '2025-01-06T00:00:00.000Z'],
  ['20250106', '2025-01-06T00:00:00.000Z'],
  ['6 Jan 2025', '2025-01-06T00:00:00.000Z'],
  ['13/01/2025', '2025-01-13T00:00:00.000Z'],
  ['2025-01-06 08:30', '2025-01-06T08:30:00.000Z'],
  ['2025-01-06T08:30:00.123456+08:00', '2025-01-06T00:30:00.123Z'],
])('reads %s as the start of a rule', (written, from) => {
  expect(read(withStart(written)).map(ruleOfFile)).toMatchObject([{ from }]);
});

test.each(['06/01/2025', '2025-02-30', '2025', 'yesterday', '[]'])(
  'shows the form of a start in place of %s',
  (from) => {
    expect(() => read(withStart(from))).toThrow(
      'rule 1: from: must be an unambiguous date or time, such as 2027-01-31',
    );
  },
);

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { formatDuration } from '#base/duration.ts';
import { RULES } from '#trace/findings/catalogue.ts';
import { FINDINGS } from '#trace/findings/kinds.ts';
import { findingsPage } from './findingsPage.ts';
import { CLOCK_SKEW_US, CLOCK_SKEW_WARNING_US } from '#trace/findings/clockSkew.ts';
import { FINDING_CODES } from '#trace/findings/codes.ts';
import { SLOW_STAGE_US } from '#trace/figures.ts';
import { NETWORK_FINDING_CODES } from '#diagnosis/configuration/kinds.ts';

const committedPage = (): string => readFileSync(new URL('../docs/reference/findings.md', import.meta.url), 'utf8');

test('keeps the committed findings page equal to the generated one', () => {
  expect(committedPage()).toBe(findingsPage());
});

test('links each finding code to its section, and quotes the current thresholds', () => {
  const page = committedPage();
  const codes = [...FINDING_CODES, ...NETWORK_FINDING_CODES];
  const linked = [...page.matchAll(/^\| \[`(\w+)`\]\(#(\w+)\) \| (?:info|warning|error|critical) \| .+ \|$/gm)];
  expect(linked.map(([, code, anchor]) => [code, anchor])).toEqual(codes.map((code) => [code, code]));
  const sections = new Map(page.split('\n## ').map((section) => [section.split('\n', 1)[0], section]));
  expect([...sections.keys()].slice(1)).toEqual(codes);
  const { endorse, order, deliver, commit } = SLOW_STAGE_US;
  const limits = [endorse, order, deliver, commit].map((us) => `more than ${formatDuration(us)}`);
  expect(sections.get('slow_stage')?.match(/more than [\d.]+ \w+/g)).toEqual(limits);
  const skew = [CLOCK_SKEW_US, CLOCK_SKEW_WARNING_US].map(formatDuration);
  expect(sections.get('clock_skew')?.match(/[\d.]+ m?s\b/g)).toEqual(skew);
});

test('registers a rule under each finding code', () => {
  expect(Object.keys(FINDINGS)).toEqual([...FINDING_CODES]);
  for (const code of FINDING_CODES) {
    expect(RULES[code].name.replaceAll(/[A-Z]/g, '_$&').toLowerCase()).toBe(code);
  }
});

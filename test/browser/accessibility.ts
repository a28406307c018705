import { readFileSync } from 'node:fs';
import type axe from 'axe-core';
import type { Page } from 'playwright-core';

declare const window: { readonly axe?: typeof axe };

/** The minified source is half as long as `axe.source`, which matters because it is sent to the browser after each load. */
const SOURCE = readFileSync(new URL(import.meta.resolve('axe-core/axe.min.js')), 'utf8');
const RULES = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];

/** Serious violations of WCAG 2.2 A and AA on the page as it is now. */
export async function accessibilityProblems(page: Page): Promise<string[]> {
  if (!(await page.evaluate(() => 'axe' in window))) {
    await page.evaluate(SOURCE);
  }
  const violations = await page.evaluate(async (values) => {
    const found = await window.axe?.run({ runOnly: values, resultTypes: ['violations'] });
    return found?.violations ?? [];
  }, RULES);
  return violations
    .filter(({ impact, tags }) => (impact === 'serious' || impact === 'critical') && !tags.includes('experimental'))
    .flatMap(({ id, nodes }) => nodes.map(({ html, failureSummary }) => `${id}: ${html}\n${failureSummary}`));
}

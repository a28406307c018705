import { fileURLToPath } from 'node:url';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type StartedFtl, startFtl } from '#test/kit/processes/startFtl.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

const RECORDING = fileURLToPath(new URL('../vectors/fabric-v2.5.9', import.meta.url));

let ftl: StartedFtl;
let browser: Browser;
beforeAll(async () => {
  const imports = [RECORDING, '--contents', '*'];
  [ftl, browser] = await Promise.all([startFtl({ imports, command: 'serve' }), openChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await ftl?.stop();
});

const WORDS = {
  'en-GB': {
    makeRule: 'Save as a rule',
    many: 'Above a threshold',
    moreThan: 'More than',
    preview: 'Show past matches',
    past: /would have raised: [1-9]/,
    name: 'Name of the rule',
    by: 'Your name',
    includesPast: 'Also raise findings for past transactions',
    save: 'Save rule',
    acknowledge: 'Acknowledge',
    acknowledged: 'Acknowledged',
    followUp: 'Follow up',
    saveFollowUp: 'Save',
    remove: 'Remove',
    edit: 'Edit',
    each: 'For each transaction',
    editedBy: 'Edited by',
    inReport: 'Findings of custom rules',
  },
  'zh-CN': {
    makeRule: '设为规则',
    many: '超出阈值时',
    moreThan: '超过',
    preview: '查看历史匹配',
    past: /本会产生的问题：[1-9]/,
    name: '规则名称',
    by: '您的姓名',
    includesPast: '同时产生历史问题',
    save: '保存规则',
    acknowledge: '确认',
    acknowledged: '已确认',
    followUp: '跟进',
    saveFollowUp: '保存',
    remove: '移除',
    edit: '编辑',
    each: '每笔交易',
    editedBy: '编辑者：',
    inReport: '自定义规则的问题',
  },
};

test.each(['en-GB', 'zh-CN'] as const)(
  'a field search becomes a threshold rule, whose finding is acknowledged, followed up, reported and listed under Findings, in %s',
  async (locale) => {
    const words = WORDS[locale];
    await using opened = await openPage(browser, ftl.url, { locale });
    const { page, complaints } = opened;
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    await page.goto(`${ftl.url}/transactions?q=Owner:Tom`);
    await page.getByRole('link', { name: words.makeRule }).click();
    await page.getByText(words.past).waitFor();
    await page.getByText(words.many).click();
    await page.getByLabel(words.moreThan).fill('1');
    await expect.poll(() => button(words.save).isVisible()).toBe(false);
    await button(words.preview).click();
    await page.getByText(words.past).waitFor();
    await page.getByLabel(words.name).fill('For <Tom>');
    await page.getByLabel(words.by).fill('Ann Meyer');
    await page.getByLabel(words.includesPast).check();
    await button(words.save).click();

    const rule = page.getByRole('article', { name: 'For <Tom>' });
    const dialog = page.getByRole('dialog');
    await rule.getByRole('button', { name: words.followUp }).first().click();
    await dialog.getByRole('button', { name: words.saveFollowUp }).click();
    await dialog.waitFor({ state: 'detached' });
    await rule.getByRole('button', { name: words.acknowledge }).first().click();
    await dialog.getByRole('button', { name: words.acknowledge }).click();
    await rule.getByRole('button', { name: words.acknowledged }).waitFor();
    await page.goto(`${ftl.url}/follow-up`);
    await page.getByRole('link', { name: /^For <Tom> · Org/ }).click();
    await rule.waitFor();
    // The list "Worth a look" of the same report names the rule too.
    const findings = page.locator('section', { has: page.getByRole('heading', { name: words.inReport }) }).last();
    const counts = findings.getByRole('row', { name: /For <Tom>/ }).getByRole('cell');
    await page.goto(`${ftl.url}/reports/period?appendix=true&quotes=true`);
    await page.getByRole('heading', { name: words.inReport }).waitFor();
    const [, , total, open] = await counts.allTextContents();
    expect(Number(total) - Number(open)).toBe(1);
    await page.goto(`${ftl.url}/findings`);
    const link = page.getByRole('link', { name: 'For <Tom>', exact: true });
    expect((await link.locator('..').innerText()).match(/\d+/g)).toEqual([total, open]);
    await link.click();

    await button(words.edit).click();
    await page.getByLabel(words.name).fill('For <Tom> only');
    await button(words.save).click();
    await page.getByRole('heading', { name: 'For <Tom> only' }).waitFor();
    await button(words.save).waitFor({ state: 'detached' });
    await rule.getByRole('button', { name: words.acknowledged }).waitFor();
    await button(words.edit).click();
    await page.getByText(words.each, { exact: true }).click();
    await button(words.preview).click();
    await button(words.save).click();
    await rule.getByRole('button', { name: words.acknowledged }).waitFor({ state: 'detached' });
    await rule.getByText(words.editedBy).waitFor();
    await rule.getByRole('button', { name: words.remove }).click();
    await dialog.getByRole('button', { name: words.remove }).click();
    await rule.waitFor({ state: 'detached' });
    expect(complaints).toEqual([]);
  },
);

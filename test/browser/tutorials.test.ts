import { readFileSync, rmSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { TraceList } from '#server/traces/schemas.ts';
import { burnTokens } from '#test/kit/processes/burnTokens.ts';
import { NpmStart } from '#test/kit/processes/npmStart.ts';
import { productWordings } from '../manual/wordings.ts';
import { tutorialSteps } from '../unit/docs/tutorialSteps.ts';
import { openChromium } from './chromium.ts';
import { downloadedBy } from './downloads.ts';
import { clickArrow, drawnGraph } from './drawnGraph.ts';
import { openEntry, searchFor, verdictOf } from './navigation.ts';
import { printedBy } from './printing.ts';
import { StepReader } from './stepReader.ts';
import { openPage } from './watchedPage.ts';

// These tests follow both tutorials on one demonstration, and each continues where the one before it ended. The regulator's steps run while
// the first fault clears, which takes half a minute.

/** Longer than the minute after which the dashboard asks again. */
const PATIENCE_MS = 150_000;
const PATTERNS = 'Chains, rings and repeated payments are on the dashboard';
/** FTL knows the keys of a transaction once it has read its block. */
const CONFLICT = 'code:MVCC_READ_CONFLICT key:load-*';
const MINT = 'cc:token fn:Mint state:valid';
const PDF_PAGE = /\/Type \/Page\b/;
const QUESTION = /^For the “Transfer” events of token on mychannel, grouped by to, .* sum of value/;

const stack = new AsyncDisposableStack();
let terminal: NpmStart;
let url: string;
let page: Page;
let complaints: string[];
let newcomer: readonly StepReader[];
let regulator: readonly StepReader[];
let hasFailed = false;

/** The dashboard and the report show one day, which must not end during the test. */
function zoneAtNoon(): string {
  const hours = new Date().getUTCHours() - 12;
  return `Etc/GMT${hours < 0 ? '' : '+'}${hours}`;
}

beforeAll(async () => {
  terminal = stack.use(new NpmStart(process.cwd()));
  const browser = stack.use(await openChromium());
  url = /FTL is at (\S+)/.exec(await terminal.printed('Press Ctrl-C'))![1]!;
  ({ page, complaints } = stack.use(await openPage(browser, url, { timezoneId: zoneAtNoon() })));
  page.setDefaultTimeout(PATIENCE_MS);
  const readersOf = (path: string) => tutorialSteps(path).map((step) => new StepReader(step, page));
  [newcomer, regulator] = [readersOf('docs/tutorial.md'), readersOf('docs/audit/tutorial.md')];
});
afterAll(() => stack.disposeAsync());

beforeEach(({ skip, onTestFailed }) => {
  skip(hasFailed, 'An earlier step has failed.');
  onTestFailed(async () => {
    hasFailed = true;
    process.stderr.write(`${page.url()} shows:\n${await page.locator('body').innerText()}\n`);
  });
});

function expectNoComplaints(): void {
  expect(complaints.splice(0)).toEqual([]);
}
afterEach(expectNoComplaints);

const main = () => page.locator('main');
const region = (name: string) => page.getByRole('region', { name, exact: true });
const heading = (name: string | RegExp) => page.getByRole('heading', { name }).first().waitFor();
const shows = (part: Locator, hasText: string | RegExp) => part.filter({ hasText }).first().waitFor();
const boxes = async () => (await drawnGraph(page)).boxes;
const verdictSays = (state: 'ok' | 'incident', words: string | RegExp) =>
  shows(page.locator(`.network-verdict[data-state="${state}"]`), words);

/** The demonstration never gives cause for some labels, so only their wording is checked. */
const expectWording = (label: string) => expect(productWordings().has(label), label).toBe(true);

/** Waits until the demonstration has sent such a transaction, because a list of results does not refresh itself. Returns its ID. */
async function sent(query: string): Promise<string> {
  const found = async () =>
    TraceList.parse(await (await fetch(`${url}/api/v1/traces?q=${encodeURIComponent(query)}`)).json()).items;
  await expect.poll(found, { interval: 500, message: query }).not.toEqual([]);
  return (await found())[0]!.txId;
}

async function searchAndOpen(words: string, txId: string): Promise<void> {
  await searchFor(page, words);
  await page.locator(`.results a[title="${txId}"]`).click();
  await region('Transaction').waitFor();
}

async function run(line: string, status = 0): Promise<string> {
  const { status: actual, stdout, stderr } = await terminal.run(line);
  expect(actual, `${line} printed:\n${stdout}${stderr}`).toBe(status);
  return stdout;
}

const csvLines = async (link: Locator) => readFileSync(await downloadedBy(link), 'utf8').split('\n');

/** Both tutorials go this way from the token's page. */
async function fromTokenToStatement(step: StepReader): Promise<void> {
  const holders = region('Holders');
  for (const name of ['treasury', 'ana', 'ben', 'chen', 'dara', 'emil']) {
    await shows(holders.getByRole('link'), name);
  }
  await step.click(PATTERNS);
  step.promise('shows a chain and a ring');
  await shows(page.locator('.entry'), /passed on in 4 transfers: treasury .* → ana .* → ben .* → chen .* → dara /);
  await shows(page.locator('.entry'), /in a circle in 3 transfers: ben .* → emil .* → ana .* → ben /);
  await page.goBack();
  await step.click('dara', holders);
  await heading(/Statement of dara/);
}

test('newcomer 1: starts a network that is in order, with three ways in', async () => {
  const step = newcomer[1]!;
  step.promise('npm ci && npm start');
  const printed = await terminal.printed(step.term('Network: ready'));
  expect(printed).toMatch(/prestart\n[\s\S]* 4 peers, 1 orderer/);
  // The test chooses its port in the same way.
  step.term('npm start -- --port 4850');
  expect(printed).toContain(`${regulator[0]!.term('ftl start').replace('ftl', 'ftl.js')} --port 0`);

  await page.goto(url);
  await verdictSays('ok', /The network is in order.*4 of 4/);
  for (const way of ['Follow a transaction', 'See what a regulator sees', 'Break something']) {
    await step.see(way);
  }
});

test('newcomer 2: finds a valid and a failed transaction, and follows the money', async () => {
  const step = newcomer[2]!;
  await step.click('Open a transaction');
  await shows(region('Transaction'), 'Valid: its changes are in the ledger.');

  const txId = await sent(CONFLICT);
  await searchAndOpen(step.term('code:MVCC_READ_CONFLICT'), txId);
  step.promise('FTL names the key and links to that transaction.');
  await shows(region('Transaction'), /another transaction changed data it had read.* Nothing was written/);
  await expect.poll(boxes).toContainEqual(expect.stringMatching(/^orderer/));
  const cause = region('Transaction')
    .locator('p')
    .filter({ hasText: /changed load-\S+ first/ });
  await cause.locator('a[href*="/trace/"]').click();
  await shows(region('Transaction'), 'Valid: its changes are in the ledger.');
  expect(await run(step.term('npx ftl traces code:MVCC_READ_CONFLICT'))).toContain(txId.slice(0, 12));

  // These are the last calls of the stories about the token and the coffee.
  await sent('cc:token fn:Burn state:valid event.value>0');
  await sent('cc:goods fn:Ship state:valid key:bag-14');
  await step.open('Ledger → Assets → token');
  await fromTokenToStatement(step);
  step.promise('the largest amount');
  await main()
    .getByRole('link', { name: /^49,\d{3}$|^5\d,\d{3}$/ })
    .first()
    .click();
  await shows(region('Where it came from').getByRole('row'), /^chen.*Followed$/);

  await openEntry(page, 'Overview');
  await step.click('Open the dashboard');
  await region('Worth a look').locator('.entry').first().waitFor();
});

test('newcomer 3: the verdict names the function that disagrees', async () => {
  const step = newcomer[3]!;
  await step.open('Overview');
  await step.click('Make a chaincode disagree');
  await verdictSays('incident', 'function Disagree');
  await step.click('Repair it');
  await step.control('Stop a peer').waitFor();
});

// This step comes early, because the month soon has more transactions than the page saves at once.
test('regulator 9: takes away a report, and evidence that verifies', async () => {
  const step = regulator[9]!;
  const verify = async () => {
    await step.control('Evidence file', page.locator('body')).click();
    const file = await downloadedBy(page.getByRole('dialog').getByRole('button', { name: /^Save/ }));
    return (await terminal.run(`npx ftl evidence verify ${file}`)).stdout;
  };
  await step.open('Audit → Reports');
  step.promise('choose a month');
  await page.getByRole('combobox', { name: 'Other month' }).click();
  await page.locator('.ant-select-item-option').first().click();
  await heading(/^Network report: [A-Z][a-z]+ \d{4}$/);
  step.promise('the four parts of the dashboard, and then availability, failures, incidents and changes');
  expect((await page.locator('.doc-report h2').allInnerTexts()).slice(0, 7)).toEqual([
    'Can I rely on the record?',
    'Worth a look',
    'Who did what',
    'My questions',
    'How the network ran',
    'Incidents',
    'Changes of membership, policy and code',
  ]);
  expect((await printedBy(step.control('Print or save as PDF'))).toString('latin1')).toMatch(PDF_PAGE);
  // The month is still running, so its last block may hold a transaction that FTL has not finished reading.
  expect(await verify()).toMatch(/^Nothing in the file is wrong/m);

  const isComplete = /^Nothing in the file is wrong, and nothing is missing\./m;
  step.promise('Each statement has the same button');
  await page.goto(`${url}/assets/mychannel/token/statement?account=treasury`);
  expect(await verify()).toMatch(isComplete);
  await searchAndOpen(MINT, await sent(MINT));
  await step.click('More');
  expect(await verify()).toMatch(isComplete);
});

test('regulator 1: finds the irregular inspections', async () => {
  const step = regulator[1]!;
  await step.open('Audit → Dashboard');
  await shows(region('Can I rely on the record?'), 'Is the ledger whole and unaltered?');
  expectWording(step.term('Cannot tell'));

  const list = region(step.term('Worth a look'));
  await step.click('Broken habits', list);
  await list.getByRole('button', { name: 'Broken habits', pressed: true }).waitFor();
  // The random calls of `assets` break some habits by chance, which can make the list longer than its first page.
  for (const more of await list.locator('.entries-more').all()) {
    await more.click();
  }
  const entryWith = (term: string) => list.locator('.entry').filter({ hasText: step.term(term) });
  const selfApproved = entryWith(
    '9 of 10 valid calls of Inspect were signed by Org1MSP. This one was signed by Org2MSP (Org2MSP/roastery).',
  );
  await step.click('1 transaction', selfApproved);
  await step.see('roast-2', selfApproved);
  await shows(selfApproved.getByRole('row'), /status.*NEW.*APPROVED/);
  const usedTwice = entryWith('QC-7002');
  await step.click('1 transaction', usedTwice);
  await step.see('cherries-3', usedTwice);
  await shows(usedTwice.getByRole('row'), /status.*REJECTED.*APPROVED/);

  await step.control('Expected', selfApproved).waitFor();
  step.promise('follow it up, or make it a rule');
  await shows(selfApproved, /Follow up.*Make a rule/);
  for (const organization of ['Org1MSP', 'Org2MSP']) {
    await shows(region(step.term('Who did what')).getByRole('row'), organization);
  }
});

test('regulator 3: reads what became of a transaction', async () => {
  const step = regulator[3]!;
  await searchAndOpen(step.term('state:invalid'), await sent(CONFLICT));
  await step.see('invalid', region('Transaction'));
  await shows(region('Transaction'), /Invalid: .*created by User1/);
  await expect.poll(boxes).toContainEqual(expect.stringMatching(/^orderer/));

  step.promise("Paste a transaction's ID into the search box");
  const txId = await sent(MINT);
  await searchAndOpen(txId, txId);
  await step.see('valid', region('Transaction'));
  expectWording(step.term('Unknown'));
});

test('regulator 4: reads a statement', async () => {
  const step = regulator[4]!;
  await step.open('Ledger → Assets');
  await step.click('token');
  await fromTokenToStatement(step);
  await shows(main(), /Received from.*chen.*treasury.*Paid to.*emil/);
  await shows(main(), new RegExp(`Closing balance[\\d,]+\\s*${step.term('✔')} equals the ledger’s balance`));
});

test('regulator 5: follows the largest receipt back', async () => {
  const step = regulator[5]!;
  await step.click('Follow the money');
  await step.click('Follow the largest flow back');
  step.promise('came from chen, who had just received nearly the same amount from ben, and ben from ana');
  const steps = region('Where it came from').getByRole('group');
  for (const [payee, payer] of [
    ['dara', 'chen'],
    ['chen', 'ben'],
    ['ben', 'ana'],
  ]) {
    const rows = steps.filter({ hasText: `paid to ${payee}` }).getByRole('row');
    await shows(rows, new RegExp(`^${payer}.*Followed$`));
  }
  await shows(main(), 'This is only a possible path.');
});

test('regulator 6: recalls what was made from a lot', async () => {
  const step = regulator[6]!;
  await searchFor(page, step.term('cherries-3'));
  await step.click('history of the key cherries-3');
  await expect.poll(boxes).toContain('blend-1: deleted');
  step.promise('Click an arrow to see the transaction behind it.');
  await clickArrow(page, 'kg 300');
  await page.locator('.lineage-note a[href*="/trace/"]').first().waitFor();
  await step.click('bag-1', region('Lineage'));
  await heading('goods / bag-1');
  await shows(region('Lineage').getByRole('row'), /^cherries-3\s*origin/);
  await page.goBack();
  await page.getByRole('link', { name: 'Recall list (13)' }).waitFor();

  await step.click('Recall list');
  step.promise('the 13 existing lots that probably descend from');
  await shows(main(), '13 existing records probably descend from it.');
  expect((await printedBy(page.getByRole('button', { name: 'Print or save as PDF' }))).toString('latin1')).toMatch(
    PDF_PAGE,
  );
  const lots = await csvLines(page.getByRole('link', { name: 'CSV' }));
  expect(
    lots.filter((line) => /^(?:[^,]*,)?"?(?:bag|beans)-\d+"?,/.test(line)),
    lots.join('\n'),
  ).toHaveLength(13);

  step.promise('Open the line of questions');
  await page.getByRole('button', { name: '4 open questions about fields' }).click();
  for (const left of ['4 open questions', '3 open questions', '2 open questions', '1 open question']) {
    const questions = page.getByRole('note').filter({ hasText: left });
    await questions.getByText(step.term('Confirm'), { exact: true }).first().click();
  }
  await page.getByRole('button', { name: 'open question' }).waitFor({ state: 'detached' });
  await shows(main(), '13 existing records descend from it.');

  await step.see('Also connected');
  const group = page.getByRole('group', { name: /^1 record \(cherries\)/ });
  await group.getByRole('button', { name: '1 record' }).click();
  await shows(group.getByRole('link'), 'cherries-2');
  await step.click('Belongs', group);
  await page.getByRole('button', { name: 'Undo' }).click();
  await step.click('Does not belong', group);
  await shows(group, 'does not belong');
  await page.getByRole('button', { name: 'Undo' }).waitFor();
});

test('regulator 7: sets a rule, which finds the past large payments', async () => {
  const step = regulator[7]!;
  await step.open('Audit → Rules');
  await step.click('New rule');
  await main().getByRole('textbox', { name: 'Search' }).fill(step.term('event.value>5000'));
  await step.click('Show past matches');
  await shows(main().getByRole('row'), 'token.Transfer');
  await page.getByLabel('Name of the rule').fill('Large payments');
  await page.getByLabel('Your name').fill('Ann');
  await page.getByLabel(step.term('Also raise findings for past transactions')).check();
  await step.click('Save rule');
  await shows(page.getByRole('article', { name: 'Large payments' }), /\d+ open findings/);
  // A later test looks for this payment, so that the wait for the rule's next round overlaps with other steps.
  expect(await burnTokens(process.cwd(), 6000)).toBe(true);
});

test('regulator 8: lists the changes with their signers', async () => {
  const step = regulator[8]!;
  await step.open('Audit → Changes');
  await shows(main().getByRole('listitem'), 'The channel was created with Org1MSP, Org2MSP and OrdererMSP.');
  await shows(main().getByRole('listitem'), /The chaincode token was deployed.*Approved by Org1MSP, Org2MSP/);
  expectWording(step.term('Weakened'));
});

test('regulator 10: asks a question, and finds it on the dashboard and in the report', async () => {
  const step = regulator[10]!;
  await step.open('Ledger → Tables');
  await heading(`${step.term('token')} · mychannel`);
  await step.click('Transfer', main().locator('li:has(a[href*="token"][href*="events"])'));
  await step.click('to', page.getByRole('group', { name: step.term('Count and sum value by') }));
  await heading(QUESTION);
  step.promise("The treasury's one row is the minting of the tokens");
  const treasury = region('Answer').getByRole('row', { name: /^treasury.* 1 200,000/ });
  await treasury.getByRole('link', { name: '1', exact: true }).click();
  await shows(region('Answer').getByRole('status'), /^1 row$/);
  await step.see('0x0', region('Answer').getByRole('row', { name: /treasury.* 200,?000/ }));
  await page.goBack();
  await treasury.waitFor();

  expect(await csvLines(step.control('Export CSV'))).toContainEqual(expect.stringMatching(/treasury.*,1,200000/));
  await step.click('Save');
  await page.getByRole('button', { name: 'Saved', exact: true }).waitFor();
  step.promise('with the number of its groups');
  await openEntry(page, 'Audit', 'Dashboard');
  const tile = region(step.term('My questions')).getByRole('listitem').filter({ hasText: QUESTION });
  await shows(tile.locator('.tile-current'), /^7 groups/);
  await openEntry(page, 'Audit', 'Reports');
  await page.getByLabel(step.term('Quote contents, notes and questions')).click();
  await shows(page.locator('.doc-report').getByRole('row').filter({ hasText: QUESTION }), /7\s*groups/);
});

test('regulator 7: is told about the next large payment', async () => {
  const step = regulator[7]!;
  // A new visit forgets the time range that the report has set.
  await page.goto(`${url}/rules`);
  step.promise('Each further match then appears on this page');
  const txId = await sent('cc:token fn:Burn event.value:6000');
  await page.getByRole('article', { name: 'Large payments' }).locator(`a[href*="${txId}"]`).waitFor();
  await step.open('Incidents');
  await shows(page.getByRole('article'), /Rule “Large payments” has new findings/);
});

test('regulator 2: sees that the network is in order, and what the past fault harmed', async () => {
  const step = regulator[2]!;
  await step.open('Overview');
  await verdictSays('ok', 'The network is in order');
  await step.open('Incidents');
  await shows(page.locator('[data-group="over"]'), /assets was not deterministic.*\d+ rejected/);
});

test('newcomer 3: the verdict names the stopped peer, and then the killed orderer', async () => {
  const step = newcomer[3]!;
  await step.open('Overview');
  await step.click('Stop a peer');
  await verdictSays('incident', /peer1\.org2\S* is down/);
  await step.click('Repair it');
  await step.control('Stop a peer').waitFor();
  await verdictSays('ok', 'The network is in order');

  await run(step.term('npx ftl network chaos kill orderer'));
  step.promise('names the orderer, and counts the transactions that fail without it');
  const outage = /orderer\S* is down[\s\S]*\d+ rejected/;
  await verdictSays('incident', outage);
  expect(await run(step.term('npx ftl status'), 1)).toMatch(outage);
});

test('newcomer 4: reads the incident, which ends when the orderer is back', async () => {
  const step = newcomer[4]!;
  await verdictOf(page).getByRole('link', { name: 'Incident', exact: true }).first().click();
  // The overview has the same words in a lower heading, and stays until the incident's page has loaded.
  await page.getByRole('heading', { name: /orderer\S* is down/, level: 1 }).waitFor();
  step.promise('when the orderer went down, how FTL knows, and what to do');
  await shows(main(), /since \d\d:\d\d:\d\d.*Connections to orderer.* refused.*What to do.*Start it/);
  step.promise('Click the number of rejected transactions to list them.');
  await main()
    .getByRole('definition')
    .getByRole('link', { name: /^\d+ rejected$/ })
    .click();
  await shows(page.locator('.results .row'), 'rejected');

  await step.open('Incidents');
  await shows(page.getByRole('article').getByRole('link'), /orderer\S* is down/);
  await run(step.term('npx ftl network chaos heal'));
  step.promise('stays in the list with its duration and cost');
  await shows(page.locator('[data-group="over"]'), /orderer\S* was down.*\d (?:s|min).*\d+ rejected/);
});

test('newcomer 5: sees the sources, and stops the demonstration', async () => {
  const step = newcomer[5]!;
  await step.open('Network → Sources');
  const rows = main()
    .getByRole('row')
    .filter({ hasText: /example\.com.*read/ });
  await expect.poll(() => rows.count()).toBe(5);
  await page.goto('about:blank');

  step.promise('Press Ctrl-C in the first terminal.');
  expect((await terminal.pressCtrlC()).stdout).toContain('Stopping');
  expect((await run('npx ftl network status --json', 1)).match(/"state": "stopped"/g)).toHaveLength(8);
  // test/e2e/manual.test.ts runs the commands for the reader's own network.
  rmSync(step.term('ftl-data'), { recursive: true });
});

test('has used every label, command and quotation of both tutorials', () => {
  const unused = Object.entries({ newcomer, regulator }).flatMap(([reader, steps]) =>
    steps.flatMap((step, number) => step.unused.map((term) => `${reader} ${number}: ${term}`)),
  );
  expect(unused).toEqual([]);
});

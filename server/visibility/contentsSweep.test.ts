import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { TraceSpanReader } from '#opentelemetry/traceSpanReader.ts';
import { START } from '#store/conformance/exampleRecords.ts';
import { type Call, callsOf } from '#test/kit/server/everyCall.ts';
import { CHANNEL, type LedgerTransaction, ledgerWithContents, txIdAt } from '#test/kit/server/ledgerWithContents.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { Accounts } from '../access/accounts.ts';
import { AccountsFile } from '../access/accountsFile.ts';
import { AuditTrail } from '../access/auditTrail.ts';
import type { Rights } from '../access/rights.ts';
import { Tokens } from '../access/tokens.ts';
import type { EvidenceExport } from '../evidence/evidenceExport.ts';
import { methodOf } from '../http/operation.ts';
import { OPERATIONS } from '../operations.ts';

/**
 * Two servers have the same ledger, and differ only in the contents of Org2's transactions. Each user calls every operation on both.
 * Whoever may not see these contents must get the same answers, so that not even a count or an empty list tells anything.
 */

const EVERYTHING = { organizations: null, channels: null, networks: null } as const;
const USERS = {
  administrator: { role: 'administrator', ...EVERYTHING },
  operator: { role: 'operator', ...EVERYTHING, organizations: ['Org2MSP'] },
  reader: { role: 'reader', ...EVERYTHING },
  otherOrganisation: { role: 'operator', ...EVERYTHING, organizations: ['Org1MSP'], contents: true },
  otherChannel: { role: 'operator', ...EVERYTHING, channels: ['other'], contents: true },
  holder: { role: 'operator', ...EVERYTHING, contents: true },
} as const satisfies Record<string, Rights>;
type User = keyof typeof USERS;

/** Enough days and values for the analysis of unusual values. The last of Org2's valid transactions has the outlier. */
const HISTORY = 34;
const [PLANTED_BLOCK, LAST_BLOCK] = [HISTORY + 1, HISTORY + 3];
/** That of a rule. */
const RANDOM_ID = /\b[\da-f]{12}\b/g;
const PLANTED = /planted|987654/i;

function ledger(word: string, outlier: number): LedgerTransaction[] {
  const ofOrg2 = (read: number, Value: number): LedgerTransaction => ({
    msp: 'Org2MSP',
    reads: { car: read === 0 ? null : `${read}:0` },
    writes: { car: { Owner: `${word}Owner`, Holder: `${word}Holder`, [`${word}Name`]: 1, Value } },
    word: `${word}Argument`,
  });
  return [
    ...Array.from({ length: HISTORY }, (_, n) => ofOrg2(n, 100 + n)),
    ofOrg2(HISTORY, outlier),
    { ...ofOrg2(HISTORY, outlier), code: 'MVCC_READ_CONFLICT' },
    // Org1 overwrites a value of Org2.
    { reads: { car: `${PLANTED_BLOCK}:0` }, writes: { car: { Owner: 'Max', Value: 120 } } },
  ];
}

/** Like real evidence files, it has the contents for every user, but only those of the user's organisations. */
const blocksOf = (transactions: readonly LedgerTransaction[]): EvidenceExport => ({
  async write({ visibility }, output) {
    const shown = transactions.filter(({ msp = 'Org1MSP' }) => visibility?.organizations?.includes(msp) !== false);
    output().end(JSON.stringify(shown));
  },
  missingBlocks: async () => [],
});

function callsFor(user: User): Call[] {
  // The holder seeks another value than the rest, who must not learn what it was.
  const field = user === 'holder' ? 'Holder' : 'Owner';
  const [word, conditions] = [`planted${field}`, [`${field}:planted${field}`, 'Value>1000']];
  const known = {
    txId: txIdAt(PLANTED_BLOCK),
    channel: CHANNEL,
    chaincode: 'basic',
    key: 'car',
    number: String(PLANTED_BLOCK),
    organization: 'Org2MSP',
    identity: 'Org2MSP/User1@org2.example.com',
  };
  const searches = [word, ...conditions];
  const tried = {
    text: searches,
    search: searches,
    field: conditions,
    'not.field': conditions.slice(1),
    content: [word],
    records: ['true'],
  };
  // Changes of accounts would end the sweep. Neither they nor the API's description use a store.
  const operations = OPERATIONS.filter(
    (one) => (one.tag !== 'access' || methodOf(one) === 'get') && one.id !== 'openapi' && one.id !== 'docs',
  );
  // Rules need names of their own, and should raise findings.
  const bodyFor = (n: number) => ({ name: `${user} ${n}`, threshold: undefined, includesPast: true });
  const ofOrg1 = { known: { ...known, txId: txIdAt(LAST_BLOCK) }, tried: {}, bodyFor };
  const calls = operations.flatMap((one) =>
    callsOf(one, { known, tried, bodyFor }).concat(one.path.includes('{txId}') ? callsOf(one, ofOrg1) : []),
  );
  // What a call adds is then in the lists.
  return (['POST', 'PUT', 'GET'] as const).flatMap((method) => calls.filter((call) => call.method === method));
}

const folder = temporaryFolder();
const tokens = new Map<string, string>();
let servers: TestServer[];
let ofHolder: Answered[];

interface Answered {
  readonly call: Call;
  /** Of the server with the planted contents, and of the other one. */
  readonly answers: readonly string[];
}

async function ask({ url }: TestServer, user: User, { operation, method, path, body }: Call): Promise<string> {
  const isStream = operation === 'live';
  const response = await fetch(url + path + (isStream ? '&after=0' : ''), {
    method,
    headers: {
      authorization: `Bearer ${tokens.get(user)}`,
      'content-type': 'application/json',
      'x-request-id': 'sweep',
    },
    ...(body !== undefined && { body: JSON.stringify(body) }),
  });
  let text = '';
  for await (const part of response.body?.pipeThrough(new TextDecoderStream()) ?? []) {
    text += part;
    // The past ends with the store's revision.
    const past = isStream ? /^.*?\nid: [1-9]\d*\n\n/s.exec(text) : null;
    if (past !== null) {
      [text] = past;
      break;
    }
  }
  const headers = [...response.headers].filter(([name]) => name.startsWith('ftl-') || name.startsWith('x-'));
  return `${response.status} ${headers.join(' ')} ${text}`.replaceAll(url, '').replaceAll(RANDOM_ID, 'ID');
}

async function sweep(user: User): Promise<Answered[]> {
  const answered: Answered[] = [];
  for (const call of callsFor(user)) {
    answered.push({ call, answers: await Promise.all(servers.map((server) => ask(server, user, call))) });
  }
  return answered;
}

/** These measure the process. */
const MEASURED = new Set(['metrics']);
const differing = (answered: readonly Answered[]) =>
  answered.filter(({ call, answers: [one, other] }) => one !== other && !MEASURED.has(call.operation));

beforeAll(async () => {
  vi.useFakeTimers({ toFake: ['Date'], now: START + (LAST_BLOCK + 1) * DAY_MS });
  const file = new AccountsFile(join(folder.path, 'accounts.db'));
  const actor = { by: 'root', via: 'command_line', client: null };
  for (const [name, rights] of Object.entries<Rights>(USERS)) {
    await new Accounts(file, Date.now).add(actor, { name, password: 'kiwi garden lamp', ...rights });
    const wanted = { label: name, scope: 'administer', days: 1, contents: rights.contents === true } as const;
    tokens.set(name, new Tokens(file, Date.now).add(actor, name, wanted).token);
  }
  file.close();
  servers = await Promise.all(
    [ledger('planted', 987_654), ledger('another', 110)].map((transactions, n) => {
      copyFileSync(file.path, `${file.path}.${n}`);
      const evidence = blocksOf(transactions);
      return testServer(
        { access: { file: `${file.path}.${n}` }, traceMetrics: {}, evidence },
        ledgerWithContents(transactions, DAY_MS),
      );
    }),
  );
  // First, so that the others meet the caches, rules and entries of the audit trail that this leaves.
  ofHolder = await sweep('holder');
}, 120_000);
afterAll(async () => {
  vi.useRealTimers();
  await Promise.all(servers.map((server) => server.stop()));
  folder.remove();
});

it('tells the two servers apart for a user with the right to see contents', () => {
  expect(differing(ofHolder).map(({ call }) => call.operation)).toEqual(
    expect.arrayContaining([
      'getContents',
      'searchTraces',
      'exportTracesAsCsv',
      'exportTracesAsNdjson',
      'live',
      'exportEvidence',
      'getKeyHistory',
      'getKeyValue',
      'exportKeyHistory',
      'getProvenance',
      'listRules',
      'previewRule',
      'listUnusual',
      'getLatencyMap',
      'getDifferences',
    ]),
  );
});

it.each(Object.keys(USERS).filter((user) => user !== 'holder') as User[])(
  'gives the user %s no answer that contains the contents or depends on them',
  async (user) => {
    const answered = await sweep(user);
    // Errors, notices and the user's own rules may repeat what was sought.
    const told = answered.filter(({ answers: [text = ''] }) => PLANTED.test(text.replaceAll(/plantedOwner/gi, '')));
    expect(told.map(({ call, answers }) => [call, answers[0]?.slice(0, 2000)])).toEqual([]);
    for (const { call, answers } of differing(answered)) {
      expect([call, answers[0]]).toEqual([call, answers[1]]);
    }
  },
  120_000,
);

it('records each request in the audit trail whose answer to the holder depended on contents', () => {
  const file = new AccountsFile(join(folder.path, 'accounts.db.0'));
  const entries = new AuditTrail(file).list({ by: 'holder', limit: 1000 });
  file.close();
  const isRecorded = ({ call: { method, path }, answers: [text = ''] }: Answered) => {
    const action = /\.(csv|zip)\?/.test(path) && PLANTED.test(text) ? 'contents_exported' : 'contents_';
    return entries.some(
      (entry) => entry.subject === `${method} ${path.split('?')[0]}` && entry.action.startsWith(action),
    );
  };
  expect(
    differing(ofHolder)
      .filter((one) => !isRecorded(one))
      .map(({ call }) => call),
  ).toEqual([]);
});

const toldHolder = (operation: string) =>
  ofHolder.filter(({ call }) => call.operation === operation).map(({ answers }) => answers[0]);

it('keeps contents, and what the holder sought in them, out of metrics, alerts, logs and OTLP', async () => {
  const [server] = servers as [TestServer];
  const spans = await new TraceSpanReader(server.store, { network: null, publicUrl: null }).read({
    channel: CHANNEL,
    txId: txIdAt(PLANTED_BLOCK),
  });
  const outputs = {
    metrics: toldHolder('metrics'),
    alerts: toldHolder('listAlerts'),
    log: server.log,
    spans: spans?.spans.map(({ name, attributes, events, status }) => ({ name, attributes, events, status })),
  };
  for (const [name, output = []] of Object.entries(outputs)) {
    expect([name, output.length > 0]).toEqual([name, true]);
    // Durations can have any digits. Users without the right typed `plantedOwner` as free text.
    expect([name, JSON.stringify(output).match(/.{0,200}planted(?!Owner).{0,40}/gi)]).toEqual([name, null]);
  }
});

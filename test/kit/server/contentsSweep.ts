import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import pino from 'pino';
import { vi } from 'vitest';
import { DAY_MS, HOUR_MS } from '#base/timeUnits.ts';
import type { Question, TableName } from '#ledger/questions/question.ts';
import type { Rights } from '#server/access/rights.ts';
import type { EvidenceExport } from '#server/evidence/evidenceExport.ts';
import { methodOf } from '#server/http/operation.ts';
import { Journal } from '#server/journal/journal.ts';
import { NetworksServer } from '#server/networksServer.ts';
import { OPERATIONS } from '#server/operations.ts';
import { SILENCE_ADDED } from '#server/silences/savedSilences.ts';
import { RULE_SAVED } from '#server/rules/savedRules.ts';
import { P1, record, START } from '#store/conformance/exampleRecords.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { findingsOf, matchOf } from '#trace/rules/ruleFindings.ts';
import { IS_LONG } from '#test/kit/setup/testRuns.ts';
import { field as protobufField, numberField } from '../longLedger/wire.ts';
import { operationsService } from '../monitoring/operationsService.ts';
import { temporaryFolder } from '../temporaryFolder.ts';
import { addUsers, EVERYTHING } from './addUsers.ts';
import { type Call, callsOf } from './everyCall.ts';
import { CHANNEL, type LedgerTransaction, ledgerWithContents, txIdAt } from './ledgerWithContents.ts';
import { targetAt } from './nodeTargets.ts';
import { CHAINCODE_TEXT, GUESSED_WORDS, REFUSED_CALLS, refusedCalls } from './refusedCalls.ts';
import { isSqlite, sqliteText } from './sqliteDownload.ts';
import { lockingOutClients, WHOLE_CONFIG } from './wholeConfig.ts';
import { IDLE_DEMONSTRATION } from './idleDemonstration.ts';

/**
 * Two servers have the networks `trade` and `food`, and differ only in the contents of Org2's transactions in `trade`. A user calls the
 * same operations on both. A user who may not see these contents must get identical responses, so that not even a count leaks them.
 */

const USERS = {
  administrator: { role: 'administrator', ...EVERYTHING },
  operator: { role: 'operator', ...EVERYTHING, organizations: ['Org2MSP'] },
  reader: { role: 'reader', ...EVERYTHING },
  otherOrganisation: { role: 'operator', ...EVERYTHING, organizations: ['Org1MSP'], contents: true },
  otherChannel: { role: 'operator', ...EVERYTHING, channels: ['other'], contents: true },
  otherNetwork: { role: 'operator', ...EVERYTHING, networks: ['food'], contents: true },
  holder: { role: 'operator', ...EVERYTHING, contents: true, rawLogs: true },
} as const satisfies Record<string, Rights>;
export type User = keyof typeof USERS;

export const WITHOUT_RIGHT = (Object.keys(USERS) as User[]).filter((user) => user !== 'holder');

/** Enough days and values for the analysis of unusual values. The last of Org2's valid transactions has the outlier. */
const HISTORY = 34;
export const PLANTED_BLOCK = HISTORY + 1;
/** This many conflicts are enough to open an incident. */
const CONFLICTS = 10;
const LAST_BLOCK = PLANTED_BLOCK + CONFLICTS + 1;
/** Matches a rule's ID, which is random. */
const RANDOM_ID = /\b[\da-f]{12}\b/g;
/** Matches the hashes of the audit trail in JSON and CSV. They cover the IDs of rules, and nothing but the entries, which are compared. */
const TRAIL_HASH = /(?<="(?:chain|digest)":")[\da-f]{64}|(?<=,)[\da-f]{64}(?=,(?:"\{|\r))/g;
export const PLANTED = /planted|987654/i;

function ledger(word: string, outlier: number): LedgerTransaction[] {
  const ofOrg2 = (read: number, Value: number): LedgerTransaction => ({
    msp: 'Org2MSP',
    reads: { car: read === 0 ? null : `${read}:0` },
    writes: { car: { Owner: `${word}Owner`, Holder: `${word}Holder`, [`${word}Name`]: 1, Value } },
    word: `${word}Argument`,
  });
  const planted = ofOrg2(HISTORY, outlier);
  // Only the planted contents link the part to the car. The seal is in protobuf.
  const part = { Owner: `${word}Owner`, [`${word}Source`]: 'car', Source: outlier > 1000 ? 'car' : 'van' };
  const seal = Buffer.concat([protobufField(1, `${word}Seal`), numberField(2, outlier)]);
  return [
    ...Array.from({ length: HISTORY }, (_, n) => ofOrg2(n, 100 + n)),
    { ...planted, writes: { ...planted.writes, part, seal } },
    ...Array.from({ length: CONFLICTS }, (_, n) => ({
      ...ofOrg2(HISTORY, outlier),
      code: 'MVCC_READ_CONFLICT',
      ms: (PLANTED_BLOCK + 1) * DAY_MS + n,
    })),
    // Org1 overwrites a value of Org2.
    { reads: { car: `${PLANTED_BLOCK}:0` }, writes: { car: { Owner: 'Max', Value: 120 } } },
  ];
}

/** Like real evidence files, the fake export includes contents for every user, but only the contents of the user's organisations. */
const blocksOf = (transactions: readonly LedgerTransaction[]): EvidenceExport => ({
  async write({ visibility }, output) {
    const shown = transactions.filter(({ msp = 'Org1MSP' }) => visibility?.organizations?.includes(msp) !== false);
    output().end(JSON.stringify(shown));
  },
  missingBlocks: async () => [],
});

/** Two rules on contents, saved by the holder of the right to see contents. The holder later removes the second rule. */
const [KEPT_RULE, REMOVED_RULE] = ['00000000000a', '00000000000b'];

/** Operations that change accounts are left out, because they would end the sweep. Neither they nor the API's description use a store. */
export const SWEPT = OPERATIONS.filter(
  (one) => (one.shows !== 'accounts' || methodOf(one) === 'get') && one.id !== 'openapi' && one.id !== 'docs',
);

const SILENCE = 'of-kept-rule';

interface Found {
  readonly incident: string;
  /** The incidents of the calls that a chaincode refused. */
  readonly refusals: readonly string[];
  /** Two findings of the first rule: one that both servers have, and one that only the planted contents raise. */
  readonly ruleFindings: { readonly common: string; readonly planted: string };
}

const tableOf = (of: TableName['of'], name: string): TableName => ({ chaincode: 'basic', of, name });

/** They reach the planted contents through cells, earlier values, counts, joins, and the names that a refusal suggests. */
const questionsAbout = (kind: string, word: string): Question[] => [
  { from: tableOf('versions', kind), show: ['Owner', 'before.Owner'] },
  { from: tableOf('versions', kind), show: ['Value', 'difference.Value'] },
  {
    from: tableOf('versions', kind),
    where: [{ column: 'before.Owner', is: 'equals', value: word }],
    totals: [{ as: 'n', total: 'count' }],
  },
  { from: tableOf('records', kind), block: PLANTED_BLOCK, totals: [{ as: 'sum', total: 'sum', column: 'Value' }] },
  {
    from: tableOf('records', kind),
    joins: [
      { as: 'part', table: tableOf('records', 'part'), on: [{ column: 'key', equals: 'Source' }], keep: 'unmatched' },
    ],
  },
  { from: tableOf('calls', 'TransferAsset'), groupBy: [{ column: 'arg1' }] },
  { from: tableOf('invalidCalls', 'all') },
  { from: tableOf('events', 'none') },
  { from: tableOf('versions', kind), show: ['none'] },
];

const ownedBy = (owner: string): Question => ({
  from: tableOf('calls', 'TransferAsset'),
  where: [{ column: 'arg1', is: 'differs', value: owner }],
  groupBy: [{ column: 'arg1' }],
});

function callsFor(user: User, { incident, refusals, ruleFindings }: Found): Call[] {
  // The holder of the right searches for a different value than the other users, who must not learn that value.
  const field = user === 'holder' ? 'Holder' : 'Owner';
  const [word, conditions] = [`planted${field}`, [`${field}:planted${field}`, 'Value>1000']];
  // For the holder, the cars' kind is named after a planted field. An export of it would succeed on one server only, and the trails would differ.
  const kind = user === 'holder' ? 'part' : 'car';
  const known = {
    txId: txIdAt(PLANTED_BLOCK),
    channel: CHANNEL,
    chaincode: 'basic',
    key: 'car',
    account: 'Max',
    number: String(PLANTED_BLOCK),
    organization: 'Org2MSP',
    identity: 'Org2MSP/User1@org2.example.com',
    msp: 'Org1MSP',
    name: P1,
    metric: 'fabric_version',
    id: incident,
  };
  const searches = [word, ...conditions.slice(IS_LONG ? 0 : 1)];
  const tried = {
    text: searches,
    search: searches,
    field: conditions,
    'not.field': conditions.slice(1),
    content: [word],
    column: ['Holder'],
    groupBy: ['Holder'],
    sum: ['Value'],
    records: ['true'],
    quotes: ['true'],
    account: [word],
    asset: [word],
    madeFrom: ['Source'],
    kind: ['auto'],
    question: questionsAbout(kind, word).map((question) => JSON.stringify(question)),
  };
  // Give each rule a unique name, and make it raise findings.
  const bodyFor = (n: number) => ({ name: `${user} ${n}`, threshold: undefined, includesPast: true });
  const decisions = [
    { subject: { type: 'finding', channel: CHANNEL, txId: txIdAt(PLANTED_BLOCK + 1), code: 'mvcc_conflict' } },
    {
      subject: { type: 'rule_finding', id: user === 'holder' ? ruleFindings.common : ruleFindings.planted },
      note: word,
    },
  ];
  const place = { channel: CHANNEL, chaincode: 'basic' };
  const rules = { kind: 'items', holdings: { account: 'value.Owner', asset: 'item' } };
  const bodies: Readonly<Record<string, readonly object[]>> = {
    saveMapping: [word, 'mistake'].map((name) => Object.assign({ name, rules }, place)),
    removeMapping: [{ ...place, name: 'mistake' }],
    saveLineageChoice: [{ ...place, fields: { madeFrom: ['Source'], references: [word] } }],
    saveTables: [
      {
        ...place,
        tables: [
          {
            of: 'records',
            name: `${word} table`,
            select: [{ has: ['Owner'] }],
            columns: [{ column: 'Owner', name: word }],
          },
        ],
      },
    ],
    saveQuestion: [{ question: ownedBy(word) }],
    addAcknowledgement: decisions,
    addFollowUp: decisions,
    preflight: [lockingOutClients(CHANNEL)],
    addSilence: [{ match: { rule: [KEPT_RULE] }, duration: '1h', note: word }],
    endSilence: [{ id: SILENCE, note: word }],
    removeRule: [{ id: user === 'holder' ? REMOVED_RULE : KEPT_RULE }],
  };
  const ofOrg1 = { known: { ...known, txId: txIdAt(LAST_BLOCK) } };
  const calls = SWEPT.flatMap((one) => {
    const own = callsOf(one, { known, tried, bodyFor }).concat(one.path.includes('{txId}') ? callsOf(one, ofOrg1) : []);
    // Call both networks, to reveal a cache that they share.
    if (one.scope !== 'server' && user === 'otherNetwork') {
      return [under('/networks/trade', own[0]!)].concat(own.map((call) => under('/networks/food', call)));
    }
    const prefix = one.scope === 'server' ? '' : '/networks/trade';
    return (bodies[one.id]?.map((body) => Object.assign({}, own[0]!, { body })) ?? own).map((call) =>
      under(prefix, call),
    );
  });
  for (const [operation, path] of [
    ['listAssetAccounts', 'assets/accounts?name=plantedOwner'],
    ['listHolders', `assets/holders?chaincode=basic&block=${PLANTED_BLOCK}`],
    ['getState', `state?chaincode=basic&block=${PLANTED_BLOCK}`],
    ['exportState', `state.csv?chaincode=basic&block=${PLANTED_BLOCK}`],
    ['getState', 'state?chaincode=basic&q=f2>1000'],
    ['searchTraces', 'traces?q=f2>1000'],
    ['searchTraces', 'traces?text=Owner&matches=true'],
    ['getCase', `case?value=${word}`],
    ['listRecordChanges', `state/changes?chaincode=basic&q=before:${word}`],
    ['listRecordChanges', 'state/changes?chaincode=basic&q=difference<-1000'],
    ['getLifeCycle', 'state/life-cycle?chaincode=basic&field=Owner'],
    ['previewMapping', `mappings/preview?chaincode=basic&rules=${JSON.stringify(rules)}`],
    ['exportTransfers', `assets/transfers.csv?chaincode=basic&mapping=${word}`],
    ['listColumns', `tables/columns?chaincode=basic&of=versions&name=${kind}`],
    ['suggestJoins', `tables/joins?chaincode=basic&of=records&name=${kind}`],
    ['previewRule', 'rules/preview?changes=basic&search=before>1000'],
    ['listMissingEvidence', 'evidence/missing?chaincode=basic&statement=plantedOwner'],
    ['listMissingEvidence', `evidence/missing?case=${word}`],
    ['getReport', 'report?from=2026-01&to=2026-12&appendix=true'],
    ['searchErrorMessages', `error-messages?text=${GUESSED_WORDS}`],
    ['searchTraces', `traces?text=${GUESSED_WORDS}`],
    ['listSpans', `traces/${REFUSED_CALLS[0]}/spans`],
    ['listRecords', `traces/${REFUSED_CALLS[0]}/records`],
    ...REFUSED_CALLS.map((txId) => ['getTrace', `traces/${txId}?records=true`] as const),
    ...refusals.map((id) => ['getIncident', `incidents/${id}`] as const),
  ] as const) {
    calls.push({ operation, method: 'GET', path: `/networks/trade/api/v1/${path}` });
  }
  const onChanges = {
    name: `${user} changes`,
    changes: place,
    search: 'before>1000',
    severity: 'error',
    includesPast: true,
  };
  const onQuestion = { name: `${user} question`, question: ownedBy(word), severity: 'error', includesPast: true };
  for (const body of [onChanges, onQuestion]) {
    calls.push({ operation: 'addRule', method: 'POST', path: '/networks/trade/api/v1/rules', body });
  }
  // Run the calls that add something first, so that the lists then contain it.
  return (['POST', 'PUT', 'PATCH', 'GET', 'DELETE'] as const).flatMap((method) =>
    calls.filter((call) => call.method === method),
  );
}

const under = (prefix: string, call: Call): Call => ({ ...call, path: prefix + call.path });

export interface Answered {
  readonly call: Call;
  /** The responses of the server with the planted contents, and of the other server. */
  readonly answers: readonly string[];
}

/** These operations measure the process or name its free ports, so their responses always differ. */
const MEASURED = new Set(['metrics', 'listTargets']);
export const differing = (answered: readonly Answered[]): Answered[] =>
  answered.filter(({ call, answers: [one, other] }) => one !== other && !MEASURED.has(call.operation));

/** The answers that contain planted contents or depend on them. Errors, notices and the user's own rules may repeat the search term. */
export const leaksOf = (answered: readonly Answered[]): Answered[] => [
  ...answered.filter(({ answers: [text = ''] }) => PLANTED.test(text.replaceAll(/plantedOwner/gi, ''))),
  ...differing(answered),
];

/** The answers that quote a chaincode. Both servers have the same errors. */
export const quotingChaincode = (answered: readonly Answered[]): Answered[] =>
  answered.filter(({ answers: [text = ''] }) => CHAINCODE_TEXT.test(text));

export interface SweptServers extends AsyncDisposable {
  /** The store, log and accounts of the server with the planted contents. */
  readonly planted: { readonly store: TraceStore; readonly log: readonly string[]; readonly accountsFile: string };
  /** Calls all operations as a user. Sweep as the holder first, so that other users see the caches, rules and audit entries that it leaves. */
  sweep(user: User, isWanted?: (call: Call) => boolean): Promise<Answered[]>;
}

/**
 * @param storeOfTrade opens an empty store, which is closed with the servers. The clock is frozen until then. If the store is a file, all
 *   long reads run in worker threads
 */
export async function sweptServers(storeOfTrade = () => openStore('sqlite::memory:')): Promise<SweptServers> {
  await using stack = new AsyncDisposableStack();
  vi.useFakeTimers({ toFake: ['Date'], now: START + (LAST_BLOCK + 1) * DAY_MS });
  stack.defer(() => void vi.useRealTimers());
  const accounts = join(stack.use(temporaryFolder()).path, 'accounts.db');
  const tokens = await addUsers(accounts, USERS);
  const served: (SweptServers['planted'] & { readonly url: string })[] = [];
  // Fill all stores first. That blocks the thread, so a scrape by the first server could time out, and the servers would differ.
  const filled = [];
  for (const trade of [ledger('planted', 987_654), ledger('another', 110)]) {
    const networks = [
      { name: 'trade', title: 'Trade', transactions: trade, store: await storeOfTrade() },
      {
        name: 'food',
        title: 'Food',
        transactions: ledger('food', 110).slice(-CONFLICTS - 3),
        store: await openStore('sqlite::memory:'),
      },
    ] as const;
    for (const { transactions, store } of networks) {
      stack.defer(() => store.close());
      await store.append([record(WHOLE_CONFIG), ...ledgerWithContents(transactions, DAY_MS)]);
      while ((await store.refresh()).remaining > 0) {}
    }
    // Only a few, because the search for an error message has a time limit, and both servers must finish it.
    await networks[0].store.append(refusedCalls(LAST_BLOCK * DAY_MS + HOUR_MS, ['ownPeer']));
    while ((await networks[0].store.refresh()).remaining > 0) {}
    filled.push(networks);
  }
  for (const [n, networks] of filled.entries()) {
    const accountsFile = `${accounts}.${n}`;
    copyFileSync(accounts, accountsFile);
    const log: string[] = [];
    const logger = pino({ level: 'debug' }, { write: (line: string) => void log.push(line) });
    const server = new NetworksServer(
      {
        port: 0,
        version: '1',
        access: { file: accountsFile },
        limits: { longReadMs: 0 },
        demonstration: IDLE_DEMONSTRATION,
      },
      networks,
      logger,
    );
    const { url, operations } = stack.use(await operationsService());
    // The series of the runtime, such as its active requests, come and go, so the two servers would scrape different ones.
    for (const { name } of operations.registry.getMetricsAsArray().filter((one) => one.name.startsWith('nodejs_'))) {
      operations.registry.removeSingleMetric(name);
    }
    const targets = [targetAt(url, P1)];
    for (const { name, transactions, store } of networks) {
      const monitoring = {
        targets: () => targets,
        scraper: { intervalMs: 3_600_000 },
        // A later round records the peer's release. Each server would do that at another moment, and their answers would differ.
        probes: { intervalMs: 3_600_000, timeoutMs: 3_600_000 },
      };
      const { kind, location } = await store.info();
      const storeFile = kind === 'sqlite' && location !== ':memory:' ? location : undefined;
      await server.open(
        name,
        { traceMetrics: {}, evidence: blocksOf(transactions), monitoring, storeFile },
        { store, logger },
      );
    }
    await saveRules(networks[0].store);
    const running = await server.listen();
    stack.defer(() => running.close());
    served.push({ url: running.url, store: networks[0].store, log, accountsFile });
  }
  const found = await idsIn(served[0]!.store);
  const owned = stack.move();
  return {
    planted: served[0]!,
    async sweep(user, isWanted = () => true) {
      const answered: Answered[] = [];
      for (const call of callsFor(user, found).filter(isWanted)) {
        answered.push({ call, answers: await Promise.all(served.map(({ url }) => ask(url, tokens.get(user)!, call))) });
      }
      return answered;
    },
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

/** Saves the rules through the journal, so that they have the same IDs on both servers. */
async function saveRules(store: TraceStore): Promise<void> {
  const rule = { search: `Value>${100 + HISTORY - 2}`, severity: 'error', from: null, usesContents: true };
  for (const subject of [KEPT_RULE, REMOVED_RULE]) {
    const content = { ...rule, name: `plantedHolder ${subject}`, scope: { organizations: null, channels: null } };
    await new Journal(store).add({ name: 'holder' }, () => ({ kind: RULE_SAVED, subject, content }));
  }
  const [from, to] = [0, DAY_MS].map((ms) => new Date(Date.now() + ms).toISOString());
  const content = { match: { rule: [KEPT_RULE] }, from, to, note: 'plantedHolder' };
  await new Journal(store).add({ name: 'holder' }, () => ({ kind: SILENCE_ADDED, subject: SILENCE, content }));
}

async function idsIn(store: TraceStore): Promise<Found> {
  const { incidents } = await readIncidents(store);
  const { items } = await store.traces({ txId: [txIdAt(HISTORY), txIdAt(PLANTED_BLOCK)] });
  const [planted, common] = findingsOf(
    { id: KEPT_RULE, from: null },
    items.flatMap((trace) => matchOf(trace) ?? []),
  ).findings;
  const refusals = incidents.filter(({ transactions }) => transactions.rejected > 0).map(({ id }) => id);
  const incident = incidents.find(({ id }) => !refusals.includes(id))!.id;
  return { incident, refusals, ruleFindings: { common: common!.id, planted: planted!.id } };
}

/** A busy server lists a network without its figures, and has them at a later request. */
async function ask(url: string, token: string, call: Call, attempts = 10): Promise<string> {
  const text = await askOnce(url, token, call);
  const isReading = call.operation === 'listNetworks' && text.includes('"figures":null');
  return isReading && attempts > 1 ? ask(url, token, call, attempts - 1) : text;
}

async function askOnce(url: string, token: string, { operation, method, path, body }: Call): Promise<string> {
  const isStream = operation === 'live';
  const response = await fetch(url + path + (isStream ? '&after=0' : ''), {
    method,
    headers: {
      authorization: `Bearer ${token}`,
      'content-type': 'application/json',
      'x-request-id': 'sweep',
    },
    ...(body !== undefined && { body: JSON.stringify(body) }),
  });
  const parts = isSqlite(response) ? [await sqliteText(response)] : response.body?.pipeThrough(new TextDecoderStream());
  let text = '';
  for await (const part of parts ?? []) {
    text += part;
    // The replay of past events ends when it reaches the store's revision.
    const past = isStream ? /^.*?\nid: [1-9]\d*\n\n/s.exec(text) : null;
    if (past !== null) {
      // Elasticsearch reports the changes of one revision in any order.
      text = past[0].split('\n\n').toSorted().join('\n\n');
      break;
    }
  }
  const headers = [...response.headers].filter(([name]) => name.startsWith('ftl-') || name.startsWith('x-'));
  const compared = operation.includes('AuditTrail') ? text.replaceAll(TRAIL_HASH, 'HASH') : text;
  return `${response.status} ${headers.join(' ')} ${compared}`.replaceAll(url, '').replaceAll(RANDOM_ID, 'ID');
}

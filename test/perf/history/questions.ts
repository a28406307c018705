import { readFileSync } from 'node:fs';
import { LONG_LEDGER_END } from '#test/kit/longLedger/writeLongLedger.ts';

const ago = (hours: number): string => new Date(LONG_LEDGER_END - hours * 3_600_000).toISOString();

/** The values of the placeholders in braces. `txId` and its parts come from the store. */
export const VALUES = {
  end: ago(0),
  hour: ago(1),
  day: ago(24),
  week: ago(7 * 24),
  month: ago(30 * 24),
  halfYear: ago(180 * 24),
  year: ago(365 * 24),
  ever: new Date(0).toISOString(),
  channel: 'trade',
  number: '50',
  msp: 'Org1MSP',
  name: 'peer0.org1.example.com',
  key: 'asset-11-0',
};

/** Searches as the transaction list sends them: frequent, rare and absent values, in each order. */
const SEARCHES = [
  'from={year}',
  'from={hour}',
  'to={halfYear}',
  'order=asc',
  'sort=durationUs',
  'sort=durationUs&from={hour}',
  'sort=durationUs&from={month}',
  'sort=durationUs&hasProblem=true',
  'sort=block',
  'sort=block&order=asc&from={hour}',
  'sort=block&order=asc&from={month}',
  'sort=block&to={halfYear}',
  'hasProblem=true',
  'state=lost',
  'code=MVCC_READ_CONFLICT',
  'function=TransferAsset&startedBy={msp}',
  'function=Absent',
  'chaincode=_lifecycle',
  'not.chaincode=basic',
  'participant=Org9MSP/absent',
  'minDurationUs=60000000',
  'maxDurationUs=1',
  'block={number}',
  'key={key}',
  'key=absent',
  'key=asset-11-*',
  'key=asset-*',
  'key=asset-*&state=invalid',
  'txId={idStart}',
  'text={txId}',
  'text={idStart}',
  'text={idMiddle}',
  'text={idMiddle}&partial=true',
  'text={idMiddle}&from={hour}',
  'text={key}',
  'text=absent',
  'content={key}',
  'content=absent',
  'field=Owner=owner7',
].map((search) => `${search}&count=true`);

const OF_KEY = ['chaincode=basic&key={key}'];
const RANGES = ['from={year}', 'from={hour}'];
/** The inbox's badge sends these queries on every page, for the last chosen time range. */
const OF_BADGE = ['from={hour}', 'from={week}', 'from={year}'];
const FIRST_AND_LAST = ['asc&from={ever}', 'desc&from={ever}', 'asc&from={hour}'].map((one) => `limit=1&order=${one}`);

/** A route that is not listed is asked without a query. */
const QUERIES: Readonly<Record<string, readonly string[]>> = {
  '/traces': [...SEARCHES, ...FIRST_AND_LAST],
  '/traces.csv': ['from={hour}'],
  '/traces.ndjson': ['from={hour}'],
  '/error-messages': ['text=absent'],
  '/explain': ['text={txId}'],
  '/evidence/missing': ['txId={txId}'],
  '/traces/{txId}/provenance': ['direction=sources', 'direction=readers'],
  '/keys': ['', 'prefix=asset-11', 'chaincode=_lifecycle', 'chaincode=absent'],
  '/keys/history': OF_KEY,
  '/state/chaincodes': [''],
  '/state': ['chaincode=basic'],
  '/state.csv': ['chaincode=basic'],
  '/keys/value': OF_KEY,
  '/keys/history.csv': OF_KEY,
  '/sums': ['from={hour}&groupBy=function'],
  '/sums.csv': ['from={hour}&groupBy=function'],
  '/events': ['from={hour}'],
  '/events.csv': ['from={hour}'],
  // test/perf/assets.ts measures the other questions about assets.
  ...Object.fromEntries(
    [
      'overview',
      'transfers',
      'transfers.csv',
      'holders',
      'holders.csv',
      'statement',
      'statement.csv',
      'flows',
      'patterns',
      'discrepancies',
      'accounts',
    ].map((name) => [`/assets/${name}`, []]),
  ),
  '/purges.csv': [''],
  '/statistics': [
    ...RANGES,
    '',
    'from={year}&by=function&by=organization&by=node',
    'from={year}&by=organization&by=finding',
    ...OF_BADGE.map((range) => `${range}&by=finding`),
  ],
  '/inbox': ['', ...OF_BADGE.map((range) => `${range}&view=needed`)],
  '/open-findings': ['', ...OF_BADGE.map((range) => `${range}&explain=true`)],
  '/incidents': ['', 'open=true&limit=1000'],
  '/report': ['from={month}', 'from={year}', 'from={month}&channel={channel}&organization={msp}&appendix=true'],
  '/report.html': ['from={month}'],
  '/dashboard/reliance': ['from={day}&to={end}', 'from={year}&to={end}'],
  '/latency-map': RANGES,
  '/differences': ['state=invalid&from={year}', 'state=invalid&from={hour}', 'endorsedBy={msp}&estimate=true'],
  '/blocks': ['', 'channel=absent'],
  '/activity': ['organization={msp}'],
  '/unusual': ['from={month}'],
  '/worth-a-look': ['from={month}'],
  '/conflicts': RANGES,
  '/advice': RANGES,
  '/rules/preview': ['search=state:invalid'],
  '/networks': ['range=all'],
  '/networks/search': ['text={idStart}'],
  // This stream never ends, so it is not measured.
  '/live': [],
  // These routes are not measured, because the ledger has no incident, and test/perf/evidenceMemory.ts measures evidence.
  '/incidents/{id}': [],
  '/incidents/{id}/timeline': [],
  '/evidence.zip': [],
};

/** Every GET route of the API. */
export function questions(): string[] {
  const document = readFileSync(new URL('../../../docs/reference/openapi.json', import.meta.url), 'utf8');
  const { paths } = JSON.parse(document) as { paths: Record<string, object> };
  return Object.entries(paths)
    .filter(([, methods]) => 'get' in methods)
    .flatMap(([path]) =>
      (QUERIES[path.replace('/api/v1', '')] ?? ['']).map((query) => (query ? `${path}?${query}` : path)),
    );
}

export interface Part {
  readonly contains: string;
  /** The other parts that it may import. It may also import everything that those parts may import. */
  readonly imports: readonly string[];
  /** The parts from which this part may import only types. */
  readonly types?: readonly string[];
}

/** Each part is listed after the parts that it imports. The table in docs/internals/architecture.md and the lint rule are derived from this list. */
export const PARTS: Readonly<Record<string, Part>> = {
  'base/': { contains: 'what everybody needs: bytes, times, text, retries', imports: [] },
  'fabric/': {
    contains: 'Fabric as a library: protos, crypto, MSP, policies, channels, block files, clients',
    imports: ['base/'],
  },
  'trace/record/': { contains: 'the record: what a node or a decoder writes', imports: ['base/'] },
  'trace/': { contains: 'the trace of one transaction, its findings, and searches', imports: ['trace/record/'] },
  'diagnosis/': { contains: 'what is wrong with the network: causes, incidents, verdict, advice', imports: ['trace/'] },
  'ledger/': {
    contains: 'what transactions meant: names of accounts, tables, cases, assets, changes, lineage',
    imports: ['trace/'],
  },
  'store/': { contains: 'SQLite and Elasticsearch, and limited visibility', imports: ['diagnosis/', 'ledger/'] },
  'collector/': { contains: 'reads logs and blocks, writes records', imports: ['fabric/', 'store/'] },
  'evidence/': { contains: 'writes and verifies evidence files', imports: ['collector/'] },
  'server/': { contains: 'HTTP API, monitoring and alerts, one folder per feature', imports: ['evidence/'] },
  'web/': {
    contains: 'the browser application, one folder per page',
    imports: ['diagnosis/', 'ledger/'],
    types: ['server/'],
  },
  'node/': { contains: 'peer and orderer, with their settings', imports: ['fabric/', 'trace/record/'] },
  'localnet/': { contains: 'local networks, Fabcoin, and the recording of the demonstration', imports: ['node/'] },
  'doctor/': {
    contains: "finds mistakes in the files of a Fabric set-up, by the rules of Go's nodes",
    imports: ['collector/', 'node/'],
  },
  'elk/': {
    contains: 'the Compose file of the whole chain, its set-up and its demonstration',
    imports: ['collector/', 'localnet/'],
  },
  'client/': { contains: 'a package of its own, which records the calls of applications as spans', imports: [] },
  'bin/': { contains: "the launcher: finds a fitting Node and sets V8's flags", imports: [] },
  'app/': {
    contains: 'the command line, options, export of spans, and the wiring',
    imports: ['server/', 'localnet/', 'doctor/', 'bin/'],
  },
};

/** Whether a part may import another one. */
export const reaches = (part: string, other: string): boolean =>
  part === other || PARTS[part]!.imports.some((next) => reaches(next, other));

export const TOP_FOLDERS: readonly string[] = [...new Set(Object.keys(PARTS).map((part) => part.split('/')[0]!))];

/** The folders whose TypeScript the command `ftl` runs. */
export const BACKEND_FOLDERS = TOP_FOLDERS.filter((folder) => !['bin', 'client', 'elk', 'web'].includes(folder));

/** Folders inside a part that must not import certain others. */
export const INNER_RULES: readonly { readonly folder: string; readonly never: RegExp; readonly why: string }[] = [
  { folder: 'ledger/names/', never: /^ledger\/(tables|assets)\//, why: 'Names are the lowest layer of `ledger/`.' },
  { folder: 'ledger/tables/', never: /^ledger\/assets\//, why: 'Tables need no knowledge of assets.' },
  {
    folder: 'store/core/',
    never: /^store\/(sqlite|elasticsearch|visible)\//,
    why: '`store/core/` imports no back end.',
  },
  {
    folder: 'store/sqlite/',
    never: /^store\/elasticsearch\//,
    why: 'Back ends share code only through `store/core/`.',
  },
  {
    folder: 'store/elasticsearch/',
    never: /^store\/sqlite\//,
    why: 'Back ends share code only through `store/core/`.',
  },
  {
    folder: 'localnet/fabcoin/chaincode/',
    never: /^(?!localnet\/fabcoin\/chaincode\/)/,
    why: "Fabcoin's chaincode is packaged alone.",
  },
  {
    folder: 'localnet/fabcoin/plugin/',
    never: /^(?!localnet\/fabcoin\/chaincode\/)/,
    why: "Fabcoin's plugin is copied into networks, so it uses only the chaincode's rules and `fabric-ftl/plugins`.",
  },
  { folder: 'server/http/', never: /^server\/(?!http\/)/, why: '`server/http/` imports no feature.' },
  { folder: 'web/src/shared/', never: /^web\/src\/(?!shared\/)[^/]+\//, why: '`web/src/shared/` imports no page.' },
];

/** The folders of the diagnosis, from facts to sentences. Each imports only earlier ones. */
export const DIAGNOSIS_LAYERS: readonly string[] = [
  'basics',
  'causes',
  'signals',
  'ledgers',
  'advice',
  'harm',
  'reach',
  'outages',
  'observations',
  'refutations',
  'configuration',
  'relations',
  'checks',
  'clues',
  'proofs',
  'wording',
  'responsibility',
  'incidents',
  'traces',
  'report',
  'verdict',
];

/** The features of the server. Each imports only earlier ones, so there are no cycles. */
export const SERVER_FEATURES: readonly string[] = [
  'http',
  'names',
  'page',
  'access',
  'health',
  'journal',
  'register',
  'monitoring',
  'blocks',
  'topology',
  'sources',
  'changes',
  'settings',
  'preflight',
  'statistics',
  'demonstration',
  'incidents',
  'map',
  'contents',
  'traces',
  'sums',
  'cases',
  'logs',
  'keys',
  'state',
  'lineage',
  'related',
  'recordChanges',
  'questions',
  'assets',
  'differences',
  'rules',
  'savedQuestions',
  'mappings',
  'savedTables',
  'decisions',
  'silences',
  'inbox',
  'advice',
  'evidence',
  'behaviour',
  'habits',
  'worthALook',
  'dashboard',
  'report',
  'mcp',
  'live',
  'traceMetrics',
  'visibility',
  'longReads',
  'fleet',
  'service',
  'contract',
];

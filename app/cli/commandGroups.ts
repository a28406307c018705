import type { Command } from 'commander';

/** The heading of the last group, which also lists `help`. */
export const MANAGING = 'Manage FTL:';

type Loader = (() => Promise<Command>) & { readonly isAboutService?: true };

/** Marks a command that gives advice about the settings of the running FTL. Other commands give advice about their own flags. */
const aboutService = (load: Loader): Loader => Object.assign(load, { isAboutService: true as const });

/** The commands by task, in the order of `ftl --help`. */
const GROUPS: Readonly<Record<string, Readonly<Record<string, Loader>>>> = {
  'Trace a network:': {
    start: aboutService(async () => (await import('./commands/start.ts')).startCommand()),
    doctor: async () => (await import('./commands/doctor.ts')).doctorCommand(),
    import: async () => (await import('./commands/import.ts')).importCommand(),
    collect: async () => (await import('./commands/start.ts')).collectCommand(),
    serve: async () => (await import('./commands/start.ts')).serveCommand(),
  },
  'See what is wrong:': {
    status: aboutService(async () => (await import('./commands/status.ts')).statusCommand()),
    inbox: aboutService(async () => (await import('./commands/inbox.ts')).inboxCommand()),
    incidents: aboutService(async () => (await import('./commands/incidents.ts')).incidentsCommand()),
    explain: async () => (await import('./commands/explain.ts')).explainCommand(),
    settings: aboutService(async () => (await import('./commands/settings.ts')).settingsCommand()),
    silence: async () => (await import('./commands/silence.ts')).silenceCommand(),
    'test-alert': async () => (await import('./commands/testAlert.ts')).testAlertCommand(),
  },
  'Look up transactions:': {
    trace: aboutService(async () => (await import('./commands/trace.ts')).traceCommand()),
    traces: aboutService(async () => (await import('./commands/traces.ts')).tracesCommand()),
    events: aboutService(async () => (await import('./commands/events.ts')).eventsCommand()),
  },
  'Look up the data of chaincodes:': {
    key: aboutService(async () => (await import('./commands/key.ts')).keyCommand()),
    case: aboutService(async () => (await import('./commands/case.ts')).caseCommand()),
    state: aboutService(async () => (await import('./commands/state.ts')).stateCommand()),
    tables: aboutService(async () => (await import('./commands/tables.ts')).tablesCommand()),
    query: aboutService(async () => (await import('./commands/query.ts')).queryCommand()),
    assets: aboutService(async () => (await import('./commands/assets.ts')).assetsCommand()),
    purges: aboutService(async () => (await import('./commands/purges.ts')).purgesCommand()),
  },
  'Audit:': {
    dashboard: aboutService(async () => (await import('./commands/dashboard.ts')).dashboardCommand()),
    report: aboutService(async () => (await import('./commands/report.ts')).reportCommand()),
    evidence: async () => (await import('./commands/evidence.ts')).evidenceCommand(),
    ledger: async () => (await import('./commands/ledger.ts')).ledgerCommand(),
    'audit-trail': async () => (await import('./commands/auditTrail.ts')).auditTrailCommand(),
  },
  'Test a change before you make it:': {
    preflight: async () => (await import('./commands/preflight.ts')).preflightCommand(),
    replay: async () => (await import('./commands/replay.ts')).replayCommand(),
  },
  'Run Fabric nodes:': {
    network: async () => (await import('./commands/network.ts')).networkCommand(),
    peer: async () => (await import('./commands/peer.ts')).peerCommand(),
    orderer: async () => (await import('./commands/orderer.ts')).ordererCommand(),
    identity: async () => (await import('./commands/identity.ts')).identityCommand(),
    fabcoin: async () => (await import('./commands/fabcoin.ts')).fabcoinCommand(),
  },
  [MANAGING]: {
    user: async () => (await import('./commands/user.ts')).userCommand(),
    store: async () => (await import('./commands/store.ts')).storeCommand(),
    mcp: aboutService(async () => (await import('./commands/mcp.ts')).mcpCommand()),
    completion: async () => (await import('./commands/completion.ts')).completionCommand(),
  },
};

const COMMANDS = Object.entries(GROUPS).flatMap(([heading, commands]) =>
  Object.entries(commands).map(([name, load]) => ({ name, heading, load })),
);

export const isAboutService = (name = ''): boolean =>
  COMMANDS.some((one) => one.name === name && one.load.isAboutService === true);

/** Loads only the named command, because loading all takes longer than most commands run. Help and completion load all. */
export function loadCommands(name = ''): Promise<Command[]> {
  if (name === '--version' || name === '-V') {
    return Promise.resolve([]);
  }
  const named = COMMANDS.filter((one) => one.name === name && name !== 'completion');
  const wanted = named.length > 0 ? named : COMMANDS;
  return Promise.all(wanted.map(async ({ heading, load }) => (await load()).helpGroup(heading)));
}

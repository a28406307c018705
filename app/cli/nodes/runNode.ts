import { CORE_KEYS } from '#node/settings/coreKeys.ts';
import { FabricConfig } from '#node/settings/fabricConfig.ts';
import { ORDERER_KEYS } from '#node/settings/ordererKeys.ts';
import { followCuts } from '#localnet/chaos/connectionCuts.ts';
import { rotateOwnLog } from '#localnet/logRotation.ts';
import type { NodeLog } from '#node/start/nodeContext.ts';
import { LoggerLevels } from '#node/operations/loggerLevels.ts';
import { fabricFormat } from '#app/log/fabricFormat/fabricFormat.ts';
import { createLogger, lostLogLines, setLogFormat } from '#app/log/logger.ts';
import { dumpOnUserSignal } from './nodeSignals.ts';

/** The settings of each node program, keyed by the name of its configuration file. */
const PROGRAMS = {
  core: { keys: CORE_KEYS, logger: 'nodeCmd', example: 'CORE_PEER_LISTENADDRESS' },
  orderer: { keys: ORDERER_KEYS, logger: 'orderer.common.server', example: 'ORDERER_GENERAL_LISTENPORT' },
} as const;
type ConfigName = keyof typeof PROGRAMS;

export const startHelp = (name: ConfigName): string => `
The configuration is Fabric's. ${name}.yaml is read from FABRIC_CFG_PATH, or else from the working directory or
/etc/hyperledger/fabric. Environment variables such as ${PROGRAMS[name].example} override it.
Unknown keys cause a warning. FTL's own keys are under \`ftl\`. For example, \`ftl.tracing.file\` sets the file for trace records
(default: standard output).

The log is written to standard error. FABRIC_LOGGING_SPEC sets its levels, and FABRIC_LOGGING_FORMAT its format.
SIGINT or SIGTERM stops the node gracefully. SIGUSR1 logs a diagnostic dump.`;

export async function runUntilInterrupted(
  node: { stop(): Promise<void> },
  interrupted: Promise<void>,
  log: NodeLog,
): Promise<void> {
  await interrupted;
  log.info({}, 'stopping');
  await node.stop();
  log.info({}, 'stopped');
}

/**
 * Sets up the log of this process, and reads the node's configuration.
 * @param overrides the environment variables that flags stand for
 */
export function loadNode(name: ConfigName, overrides: Readonly<Record<string, string>> = {}) {
  const { keys, logger } = PROGRAMS[name];
  rotateOwnLog();
  followCuts();
  const format = process.env['FABRIC_LOGGING_FORMAT'] ?? '';
  if (format !== '') {
    setLogFormat(fabricFormat(format, logger));
  }
  const levels = new LoggerLevels(process.env['FABRIC_LOGGING_SPEC'] ?? '');
  // Levels are set per logger and can change while the node runs, so the destination accepts all of them.
  const sink = createLogger('debug');
  dumpOnUserSignal(sink);
  const log: NodeLog = levels.enabled('nodeCmd', 'info') ? sink : createLogger('warn');
  const environment = { ...process.env, ...overrides };
  const config = FabricConfig.load({ name, keys, environment, workingFolder: process.cwd() });
  for (const warning of config.warnings) {
    log.warn({}, warning);
  }
  log.info({ file: config.file, withoutEffect: config.withoutEffect }, 'loaded configuration');
  return { config, log, modules: { log: sink, levels, lostLogLines, recordedSettings: config.recorded() } };
}

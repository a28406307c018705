import type { ProcessUser } from './launch/childSession.ts';
import type { Environment } from './launch/environment.ts';
import type { ExternalBuilderOptions } from './launch/externalBuilder.ts';
import { RESTART, type RestartOptions } from './launch/restartDelay.ts';
import type { BatchOptions } from './shim/messages.ts';

/** Section `chaincode` of core.yaml, and related options. Durations are in milliseconds. */
export interface ResolvedOptions extends BatchOptions {
  /** `chaincode.executetimeout` */
  readonly executeTimeoutMs: number;
  /** `chaincode.installTimeout`: limits the build when a package is installed. */
  readonly installTimeoutMs: number;
  /** `chaincode.startuptimeout`: limits the time until the chaincode registers, including its build. */
  readonly startupTimeoutMs: number;
  /** `chaincode.keepalive`; 0 disables it. */
  readonly keepaliveMs: number;
  /** `ledger.state.totalQueryLimit` */
  readonly totalQueryLimit: number;
  /** `chaincode.mode: dev`: chaincode that the peer did not start may register. */
  readonly devMode: boolean;
  /** `chaincode.externalBuilders` */
  readonly externalBuilders: readonly ExternalBuilderOptions[];
  /** Values for `{{.name}}` in the `connection.json` of services. */
  readonly serviceNames: Readonly<Record<string, string>>;
  /** The peer's environment. Programs that the peer starts inherit only a few of its variables. */
  readonly environment: Environment;
  /** The user that runs chaincode; null for the peer's own user. Default: nobody (65534) if the peer runs as root. */
  readonly user: ProcessUser | null;
  /** Whether chaincode that the peer starts connects over TLS, with its own certificate. */
  readonly tls: boolean;
  readonly restart: RestartOptions;
  /** How long to wait for a chaincode's exit after its stream ends. Container engines and `npm start` report the exit late. */
  readonly exitWaitMs: number;
  /** Folder for builds. */
  readonly buildsFolder: string;
  readonly mspId: string;
}

type Required = 'buildsFolder' | 'mspId' | 'environment';

export type ChaincodeRuntimeOptions = Partial<Omit<ResolvedOptions, Required>> & Pick<ResolvedOptions, Required>;

const NOBODY: ProcessUser = { uid: 65_534, gid: 65_534 };

/** The defaults of Fabric's sample core.yaml. */
export const CHAINCODE_DEFAULTS: Omit<ResolvedOptions, Required> = {
  executeTimeoutMs: 30_000,
  installTimeoutMs: 300_000,
  startupTimeoutMs: 300_000,
  keepaliveMs: 0,
  totalQueryLimit: 100_000,
  devMode: false,
  externalBuilders: [],
  serviceNames: {},
  user: process.getuid?.() === 0 ? NOBODY : null,
  tls: true,
  restart: RESTART,
  exitWaitMs: 5000,
  useWriteBatch: true,
  maxSizeWriteBatch: 1000,
  useGetMultipleKeys: true,
  maxSizeGetMultipleKeys: 1000,
};

import type { Logger } from 'pino';
import type { Registry } from 'prom-client';
import type { Rounds } from '#base/round.ts';
import type { LedgerIndexOptions } from '#store/ledgerIndex/ledgerIndexes.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { AccessOptions } from './access/access.ts';
import type { CertificateSignIn } from './access/certificate/certificateSignIn.ts';
import type { OpenIdProvider } from '#base/settings/openIdProvider.ts';
import type { EvidenceExport } from './evidence/evidenceExport.ts';
import type { HealthOptions } from './health/health.ts';
import type { ServerLimits } from './http/limits.ts';
import type { Authorize } from './http/principal.ts';
import type { ReplicaOptions } from './http/replicas.ts';
import type { TlsOptions } from './http/transport/serverCertificate.ts';
import type { Demonstration } from './demonstration/demonstration.ts';
import type { LiveOptions } from './live/options.ts';
import type { RawLogs } from './logs/routes.ts';
import type { MonitoringOptions } from './monitoring/monitoring.ts';
import type { FileRule } from './rules/fileRules.ts';
import type { TraceMetricsOptions } from './traceMetrics/traceMetrics.ts';
import type { PageBuild } from './page/webPage.ts';

/** Dependencies of the server. The caller closes them. */
export interface ServerModules {
  readonly store: TraceStore;
  readonly logger: Logger;
}

/** The options that are set separately for each network. */
export type NetworkServerOptions = Pick<
  ServerOptions,
  | 'metricsRegistry'
  | 'round'
  | 'storeFailure'
  | 'networkWarnings'
  | 'live'
  | 'monitoring'
  | 'traceMetrics'
  | 'evidence'
  | 'rules'
  | 'ledgers'
  | 'storeFile'
  | 'rawLogs'
  | 'replicas'
>;

export interface ServerOptions extends HealthOptions, ReplicaOptions {
  readonly demonstration?: Demonstration;
  /** Address to listen on. Defaults to 127.0.0.1, so that traces are not exposed to the network by accident. */
  readonly host?: string;
  /** 0 selects a free port. */
  readonly port: number;
  /** Certificate and key for HTTPS. Without them, the server speaks plain HTTP. */
  readonly tls?: TlsOptions;
  /** Folder of the built web page. Without it, the server provides only the API. */
  readonly webRoot?: string;
  /** Started when somebody opens the page while it is missing. */
  readonly pageBuild?: PageBuild | undefined;
  /** The metrics of a collector in the same process, which /metrics exposes with the server's own. */
  readonly metricsRegistry?: Registry;
  /** Asked before the store is read, so that it has the newest records. */
  readonly round?: Rounds;
  /** Returns the number of log lines that could not be written since the start, for the metrics. */
  readonly lostLogLines?: () => number;
  /** The package's version, for /version. */
  readonly version: string;
  /**
   * Host names of the server. On a loopback address, they are accepted in addition to localhost. On any other address, only they and IP
   * addresses are accepted.
   */
  readonly allowedHosts?: readonly string[];
  /** Addresses of reverse proxies, as Express accepts them for `trust proxy`. Their `X-Forwarded-For` says who the client is. */
  readonly trustedProxies?: readonly string[];
  /** Authenticates and authorises requests. By default, a client on this machine is an `operator`, and any other a `reader`. */
  readonly authorize?: Authorize;
  /** Lets a server without sign-in or `authorize` listen on an address that other machines can reach. */
  readonly allowAnonymousReaders?: boolean;
  /** Accounts, sign-in and the audit trail. Not used with `authorize`. */
  readonly access?: AccessOptions;
  /** OpenID Connect providers with which people can sign in. They need `access`. */
  readonly openid?: readonly OpenIdProvider[];
  /** Sign-in with client certificates. It needs `access` and `tls`. */
  readonly certificateSignIn?: CertificateSignIn;
  /** Address of the page in browsers, which may have a path. By default, it is taken from each request. */
  readonly publicUrl?: string;
  readonly limits?: Partial<ServerLimits>;
  readonly live?: Partial<LiveOptions>;
  /** Operations services of the nodes, Prometheus and Alertmanager. */
  readonly monitoring?: MonitoringOptions;
  /** Custom rules in addition to the rules that users save. */
  readonly rules?: readonly FileRule[];
  /** The mappings of assets, and where large ledger indexes are kept. */
  readonly ledgers?: LedgerIndexOptions;
  /** The file of a SQLite store of the current format. With it, long reads can run in worker threads. */
  readonly storeFile?: string | undefined;
  /** Exports transactions with their proofs. Without it, the server refuses such requests. */
  readonly evidence?: EvidenceExport;
  /** The file with the lines of logs. Without it, the server shows none. */
  readonly rawLogs?: RawLogs | undefined;
  /** Options of the metrics about traces; `off` disables them. */
  readonly traceMetrics?: Partial<TraceMetricsOptions> | 'off';
}

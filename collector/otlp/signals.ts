/** The kinds of data that OTLP transports. FTL reads traces and logs. */
export type Signal = 'traces' | 'metrics' | 'logs' | 'profiles';

const service = (name: string): string => `/opentelemetry.proto.collector.${name}/Export`;

/** The signal of each OTLP/HTTP path and each OTLP/gRPC method. */
export const SIGNALS: ReadonlyMap<string, Signal> = new Map([
  ['/v1/traces', 'traces'],
  ['/v1/metrics', 'metrics'],
  ['/v1/logs', 'logs'],
  ['/v1development/profiles', 'profiles'],
  [service('trace.v1.TraceService'), 'traces'],
  [service('metrics.v1.MetricsService'), 'metrics'],
  [service('logs.v1.LogsService'), 'logs'],
  [service('profiles.v1development.ProfilesService'), 'profiles'],
]);

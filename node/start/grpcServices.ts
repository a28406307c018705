import type { TlsSettings } from '#node/settings/tlsSettings.ts';
import type { GrpcMetrics } from '#fabric/grpc/grpcMetrics.ts';
import { GrpcServer } from '#fabric/grpc/grpcServer.ts';
import { healthService } from '#fabric/grpc/health.ts';
import type { GrpcService } from '#fabric/grpc/service.ts';
import type { ServerTls } from '#fabric/grpc/tlsMaterial.ts';
import type { Shutdown } from './shutdown.ts';

/** Time that running calls get to finish when the node stops. */
const GRACE_MS = 3000;

/** gRPC server settings that peers and orderers share. */
export interface ServingSettings {
  readonly listenAddress: string;
  readonly tls: TlsSettings | null;
  readonly connectionTimeoutMs: number;
  readonly maxReceiveBytes: number;
  readonly maxSendBytes: number;
  /** Per connection; undefined for no limit. */
  readonly maxConcurrentStreams: number | undefined;
  readonly keepalive: { readonly intervalMs: number; readonly timeoutMs: number; readonly minIntervalMs: number };
}

export interface ServedBy {
  readonly metrics: GrpcMetrics;
  readonly shutdown: Shutdown;
}

/** Serves a node's services, and the health service that lists them. @throws GrpcServerError */
export async function serve(
  settings: ServingSettings,
  services: readonly GrpcService[],
  { metrics, shutdown }: ServedBy,
): Promise<GrpcServer> {
  const { listenAddress: address, connectionTimeoutMs, keepalive } = settings;
  const { maxReceiveBytes, maxSendBytes, maxConcurrentStreams } = settings;
  const names = services.map(({ name }) => name);
  const server = await GrpcServer.listen(
    {
      address,
      tls: serverTls(settings.tls),
      connectionTimeoutMs,
      maxReceiveBytes,
      maxSendBytes,
      maxConcurrentStreams,
      keepalive,
    },
    [...services, healthService(names, () => true)],
    { metrics },
  );
  shutdown.add(() => server.stop(GRACE_MS));
  return server;
}

function serverTls(tls: TlsSettings | null): ServerTls | null {
  return tls === null ? null : { ...tls, requireClientCertificate: tls.clientAuthRequired };
}

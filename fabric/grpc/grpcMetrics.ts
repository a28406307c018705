import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';
import type { Counter, Registry } from 'prom-client';
import { ByLabels, type HeldCounter } from '#fabric/operations/heldSeries.ts';
import { labelledMetrics } from '#fabric/operations/labelledMetrics.ts';
import { GO_STATUS_NAMES, type RpcStatus } from './rpcError.ts';
import type { Method } from './service.ts';

type MethodLabel = 'service' | 'method';

export interface MethodMetrics {
  received(): void;
  messageReceived(): void;
  messageSent(): void;
  completed(status: RpcStatus, seconds: number): void;
}

/** Metrics of a node's gRPC server, with Fabric's names (internal/pkg/comm, common/grpcmetrics). */
export class GrpcMetrics {
  readonly #opened: Counter;
  readonly #closed: Counter;
  readonly #unary: Calls;
  readonly #stream: Calls;
  readonly #messagesReceived: HeldCounter<MethodLabel>;
  readonly #messagesSent: HeldCounter<MethodLabel>;

  constructor(registry: Registry) {
    const total = labelledMetrics(registry, []);
    const byMethod = labelledMetrics(registry, ['service', 'method']);
    this.#opened = total.counter(
      'grpc_comm_conn_opened',
      'gRPC connections opened. Open minus closed is the active number of connections.',
    );
    this.#closed = total.counter(
      'grpc_comm_conn_closed',
      'gRPC connections closed. Open minus closed is the active number of connections.',
    );
    this.#unary = calls(registry, 'unary');
    this.#stream = calls(registry, 'stream');
    const messages = (what: 'received' | 'sent'): HeldCounter<MethodLabel> =>
      byMethod.heldCounter(`grpc_server_stream_messages_${what}`, `The number of stream messages ${what}.`);
    this.#messagesReceived = messages('received');
    this.#messagesSent = messages('sent');
  }

  /** @param service full name, such as `protos.Endorser` */
  method(service: string, method: string, kind: Method['kind']): MethodMetrics {
    const labels = { service: service.replaceAll('.', '_'), method };
    const { received, completed, duration } = kind === 'unary' ? this.#unary : this.#stream;
    const isReceived = received.held(labels);
    const messageReceived = this.#messagesReceived.held(labels);
    const messageSent = this.#messagesSent.held(labels);
    const byCode = new ByLabels((code) => ({
      completed: completed.held({ ...labels, code }),
      duration: duration.held({ ...labels, code }),
    }));
    return {
      received: () => isReceived.inc(),
      messageReceived: () => messageReceived.inc(),
      messageSent: () => messageSent.inc(),
      completed(status, seconds) {
        const ofCode = byCode.of(GO_STATUS_NAMES[status]);
        ofCode.completed.inc();
        ofCode.duration.observe(seconds);
      },
    };
  }

  /**
   * Counts connections to a port of this process.
   * @returns the function that stops the count
   */
  connections(port: number): () => void {
    const opened = (message: unknown): void => {
      const { socket } = message as { readonly socket: Socket };
      if (socket.localPort === port) {
        this.#opened.inc();
        socket.once('close', () => this.#closed.inc());
      }
    };
    subscribe('net.server.socket', opened);
    return () => unsubscribe('net.server.socket', opened);
  }
}

type Calls = ReturnType<typeof calls>;

function calls(registry: Registry, kind: 'unary' | 'stream') {
  const byMethod = labelledMetrics(registry, ['service', 'method']);
  const byCode = labelledMetrics(registry, ['service', 'method', 'code']);
  return {
    received: byMethod.heldCounter(`grpc_server_${kind}_requests_received`, `The number of ${kind} requests received.`),
    completed: byCode.heldCounter(
      `grpc_server_${kind}_requests_completed`,
      `The number of ${kind} requests completed.`,
    ),
    duration: byCode.heldHistogram(`grpc_server_${kind}_request_duration`, `The time to complete a ${kind} request.`),
  };
}

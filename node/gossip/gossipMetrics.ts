import { Counter, Gauge, type Registry } from 'prom-client';
import type { ConnectionCounters } from './connections/connection.ts';

/** Connections, members and buffers of gossip, under Fabric's names (gossip/metrics). */
export class GossipMetrics implements ConnectionCounters {
  readonly #sent: Counter;
  readonly #received: Counter;
  readonly #overflowed: Counter;
  readonly #members: Gauge<'channel'>;
  readonly #buffer: Gauge<'channel'>;

  constructor(registry: Registry) {
    const registers = [registry];
    const labelNames = ['channel'] as const;
    this.#sent = new Counter({ name: 'gossip_comm_messages_sent', help: 'Number of messages sent', registers });
    this.#received = new Counter({
      name: 'gossip_comm_messages_received',
      help: 'Number of messages received',
      registers,
    });
    this.#overflowed = new Counter({
      name: 'gossip_comm_overflow_count',
      help: 'Number of outgoing queue buffer overflows',
      registers,
    });
    this.#members = new Gauge({
      name: 'gossip_membership_total_peers_known',
      help: 'Total known peers',
      labelNames,
      registers,
    });
    this.#buffer = new Gauge({
      name: 'gossip_payload_buffer_size',
      help: 'Size of the payload buffer',
      labelNames,
      registers,
    });
  }

  sent(): void {
    this.#sent.inc();
  }

  received(): void {
    this.#received.inc();
  }

  overflowed(): void {
    this.#overflowed.inc();
  }

  /** Other peers of the channel that are alive. */
  members(channel: string, count: number): void {
    this.#members.set({ channel }, count);
  }

  /** Records the number of blocks that wait in the buffer to be committed. */
  buffered(channel: string, count: number): void {
    this.#buffer.set({ channel }, count);
  }
}

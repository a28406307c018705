import { setImmediate as turn } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { Incoming } from '#fabric/grpc/incoming.ts';
import type { ConnectedPeer } from '#node/gossip/messenger.ts';
import { Connection } from './connection.ts';
import { ReceiveBudget, type ReceiveLimits } from './receiveBudget.ts';

const nothing = (): void => {};

const after = (act: () => void) => Promise.resolve(act()).then(() => turn());

/** Connections whose messages are handled only when the test says so. */
function receiver(limits: ReceiveLimits) {
  const counts = { overBudget: 0, evicted: 0, overcommitted: 0 };
  const reasons: string[] = [];
  const budget = new ReceiveBudget<Connection>(
    limits,
    {
      overBudget: () => void counts.overBudget++,
      evicted: () => void counts.evicted++,
      overcommitted: () => void counts.overcommitted++,
    },
    (_, reason) => void reasons.push(reason),
  );
  const connect = () => {
    const messages = new Incoming({ pause: nothing, resume: nothing });
    const close = (): void => messages.finish(null);
    const link = { address: '', certificates: null, messages, backlog: messages, send: async () => {}, close };
    const counters = { sent: nothing, received: nothing, overflowed: nothing };
    const connection = new Connection(link, {} as ConnectedPeer, { isOutgoing: true, openedAt: 0 }, 1, counters);
    let handled = nothing;
    void connection.receive(
      messages[Symbol.asyncIterator](),
      () => new Promise((resolve) => (handled = resolve)),
      (bytes) => budget.hold(connection, bytes),
    );
    return {
      connection,
      arrives: (bytes: number) => after(() => messages.push(new Uint8Array(bytes))),
      handles: () => after(() => handled()),
    };
  };
  return { counts, reasons, connect };
}

describe("gossip's limits of received bytes", () => {
  it('closes a connection whose unhandled messages exceed its limit, however many were handled', async () => {
    const { counts, reasons, connect } = receiver({ perConnection: 100, total: Infinity });
    const { connection, arrives, handles } = connect();
    for (let round = 0; round < 3; round++) {
      await arrives(100);
      await handles();
    }
    await arrives(60);
    await arrives(40);
    expect(connection.isClosed).toBe(false);
    await arrives(1);
    expect([connection.isClosed, counts.overBudget]).toEqual([true, 1]);
    expect(reasons).toEqual(['received bytes in flight exceed the per-connection limit of 100 bytes']);
  });

  it('closes the connection that holds the most when all exceed the total, and no other for its bytes', async () => {
    const { counts, connect } = receiver({ perConnection: Infinity, total: 100 });
    const [large, small] = [connect(), connect()];
    await large.arrives(80);
    await small.arrives(30);
    expect([large.connection.isClosed, small.connection.isClosed]).toEqual([true, false]);
    await small.arrives(30);
    await small.arrives(30);
    expect(counts).toEqual({ overBudget: 0, evicted: 1, overcommitted: 1 });
    await large.handles();
    await small.arrives(10);
    expect([small.connection.isClosed, counts.overcommitted]).toEqual([false, 1]);
  });
});

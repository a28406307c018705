import { Server } from 'node:net';
import pino from 'pino';
import { describe, expect, it, vi } from 'vitest';
import { ServerError, startServer } from './httpServer.ts';
import { EventReader } from '#test/kit/server/eventStream.ts';
import { replacing, testServer } from '#test/kit/server/runningServer.ts';

const logger = pino({ level: 'silent' });

describe('server startup', () => {
  it('binds loopback and takes a free port', async () => {
    const server = await testServer();
    expect(server.url).toBe(`http://127.0.0.1:${server.port}`);
    expect(server.port).toBeGreaterThan(0);
    await server.stop();
  });

  it('fails with port_taken and suggests --port when the port is in use', async () => {
    const server = await testServer();
    const second = startServer({ port: server.port, version: '1' }, { store: server.store, logger });
    await expect(second).rejects.toBeInstanceOf(ServerError);
    await expect(second).rejects.toMatchObject({
      code: 'port_taken',
      message: expect.stringContaining('--port') as string,
    });
    await server.stop();
  });

  it.each(['0.0.0.0', '::', 'ftl.example.com'])('refuses to listen on %s without sign-in', async (host) => {
    const server = await testServer();
    using listen = vi.spyOn(Server.prototype, 'listen').mockImplementation(() => expect.unreachable('bound'));
    await expect(startServer({ host, port: 0, version: '1' }, { store: server.store, logger })).rejects.toMatchObject({
      code: 'sign_in_missing',
      message: expect.stringMatching(/--sign-in required.*--allow-anonymous-readers/) as string,
    });
    expect(listen).not.toHaveBeenCalled();
    await server.stop();
  });

  it('fails with address_unknown when the host is not a local address', async () => {
    const server = await testServer();
    const elsewhere = startServer(
      { host: '192.0.2.1', allowAnonymousReaders: true, port: 0, version: '1' },
      { store: server.store, logger },
    );
    await expect(elsewhere).rejects.toMatchObject({ code: 'address_unknown' });
    await server.stop();
  });
});

describe('server shutdown', () => {
  it('ends open streams at once and frees the port', async () => {
    const server = await testServer();
    const reader = await EventReader.open(`${server.url}/api/v1/live`);
    await reader.nextBlock();
    const ended = reader.next();
    await server.close();
    expect(await ended).toBeNull();
    await expect(fetch(`${server.url}/version`)).rejects.toThrow('fetch failed');
    const next = await startServer({ port: server.port, version: '2' }, { store: server.store, logger });
    expect((await fetch(`${next.url}/version`)).status).toBe(200);
    await next.close();
    await server.store.close();
  });

  it('finishes in-flight requests and refuses new ones on close', async () => {
    const arrived = Promise.withResolvers<void>();
    const release = Promise.withResolvers<void>();
    const server = await testServer(
      {},
      [],
      replacing({
        nodes: async () => {
          arrived.resolve();
          await release.promise;
          return [];
        },
      }),
    );
    const running = server.get('/api/v1/nodes');
    await arrived.promise;
    const closed = server.close();
    await expect(fetch(`${server.url}/version`)).rejects.toThrow('fetch failed');
    release.resolve();
    expect(await (await running).json()).toEqual({ items: [] });
    await closed;
    await server.store.close();
  });

  it('aborts requests that outlast the drain timeout', async () => {
    const arrived = Promise.withResolvers<void>();
    const server = await testServer(
      { limits: { drainMs: 20 } },
      [],
      replacing({
        nodes: () => {
          arrived.resolve();
          return new Promise(() => {});
        },
      }),
    );
    const running = server.get('/api/v1/nodes');
    const outcome = running.then(
      () => 'answered',
      () => 'cut',
    );
    await arrived.promise;
    await server.close();
    expect(await outcome).toBe('cut');
    await server.store.close();
  });

  it('tolerates a second close, and leaves the store open', async () => {
    const server = await testServer();
    await Promise.all([server.close(), server.close()]);
    expect(await server.store.revision()).toBeGreaterThan(0);
    await server.store.close();
  });
});

import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { HOST } from '#localnet/ports.ts';

/** TCP proxies that are delayed or cut together. */
export class Link implements Disposable {
  /** The delay in each direction. */
  delayMs = 0;
  /** The bandwidth of each connection in each direction. */
  bytesPerSecond = Infinity;
  /** Until this resolves, no data returns from the target, and no connection is closed. */
  silence: Promise<void> | null = null;
  #isCut = false;
  readonly #servers: Server[] = [];
  readonly #sockets = new Set<Socket>();

  /** @returns the address of the proxy */
  async forward(port: number, targetPort: number): Promise<string> {
    const server = createServer({ noDelay: true }, (near) => {
      if (this.#isCut) {
        near.destroy();
        return;
      }
      const far = connect({ host: HOST, port: targetPort, noDelay: true });
      this.#pipe(near, far, false);
      this.#pipe(far, near, true);
    });
    this.#servers.push(server);
    await once(server.listen(port, HOST), 'listening');
    return `${HOST}:${port}`;
  }

  cut(): void {
    this.#isCut = true;
    this.#sockets.forEach((socket) => socket.destroy());
  }

  heal(): void {
    this.#isCut = false;
    this.delayMs = 0;
    this.bytesPerSecond = Infinity;
  }

  [Symbol.dispose](): void {
    this.cut();
    this.#servers.forEach((server) => server.close());
  }

  async #write(to: Socket, bytes: Buffer | string): Promise<void> {
    if (this.bytesPerSecond < Infinity) {
      await delay((1000 * bytes.length) / this.bytesPerSecond);
    }
    to.write(bytes);
  }

  #pipe(from: Socket, to: Socket, isReply: boolean): void {
    let queue: Promise<unknown> = Promise.resolve();
    const inOrder = (action: () => unknown): void => {
      queue = Promise.all([queue, isReply ? this.silence : null, this.delayMs > 0 ? delay(this.delayMs) : null]).then(
        action,
      );
    };
    this.#sockets.add(from);
    from.on('data', (bytes) => inOrder(() => this.#write(to, bytes)));
    from.on('error', () => {});
    from.on('close', () => {
      this.#sockets.delete(from);
      inOrder(() => to.destroySoon());
    });
  }
}

import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { Writable } from 'node:stream';
import { PortForward } from '@kubernetes/client-node';
import type { Text } from '#trace/texts/text.ts';
import { ANSWER_MS, type ApiClient, type ApiProblem, nullIfStatus } from './apiClient.ts';
import { KUBERNETES_TEXTS } from './texts.ts';

const RESOURCE = 'pods/portforward';
/** A tunnel that takes longer to open is reported as broken, because it leaves the node too little time to answer a probe. */
const SLOW_MS = 2000;

/** The part of the client's WebSocket that is used. */
interface Tunnel {
  on(event: 'close', listener: () => void): void;
  terminate(): void;
}

/** A port on 127.0.0.1 that leads to a port of a pod, as with `kubectl port-forward`. */
export class ForwardedPort {
  readonly to: string;
  /** Why the last connection did not reach the pod in time. A tunnel opens even if the pod's process is frozen or gone. */
  problem: Text | undefined;
  readonly #api: ApiClient;
  readonly #pod: string;
  readonly #port: number;
  readonly #sockets = new Set<Socket>();
  readonly #server = createServer({ noDelay: true }, (socket) => void this.#forward(socket));
  readonly #closed = new AbortController();
  #address: Promise<string> | null = null;
  #refusal: ApiProblem | null = null;

  constructor(api: ApiClient, pod: string, port: number) {
    this.#api = api;
    this.#pod = pod;
    this.#port = port;
    this.to = `${pod}:${port}`;
  }

  address(): Promise<string> {
    const refusal = this.#refusal;
    this.#refusal = null;
    this.#address ??= this.#listen().catch((error: unknown) => {
      this.#address = null;
      throw error;
    });
    return refusal ? Promise.reject(refusal) : this.#address;
  }

  close(): void {
    this.#closed.abort();
    this.#sockets.forEach((socket) => socket.destroy());
  }

  async #listen(): Promise<string> {
    const { signal } = this.#closed;
    // Test the permission with a plain request, which the API server answers with 400. A real connection would log an error on the node.
    await this.#api
      .read({ verb: 'get', resource: RESOURCE, path: `/pods/${this.#pod}/portforward`, signal })
      .catch(nullIfStatus(400));
    await once(this.#server.listen({ port: 0, host: '127.0.0.1', signal }), 'listening', { signal });
    return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  async #forward(socket: Socket): Promise<void> {
    this.#sockets.add(socket);
    socket.on('error', () => socket.destroy());
    const closed = new Promise((resolve) => {
      socket.once('close', resolve);
    });
    // The kubelet reports a closed port on a channel of its own.
    const errors = new Writable({
      write(message: Buffer, _, done) {
        if (message.length > 0) {
          socket.end();
        }
        done();
      },
    });
    // Limit the time to open the tunnel, because neither the client's WebSocket upgrade nor a request for blocks has a timeout.
    const opening = setTimeout(() => socket.destroy(), ANSWER_MS).unref();
    const broken = KUBERNETES_TEXTS.noTunnel({
      namespace: this.#api.namespace,
      pod: this.#pod,
      port: String(this.#port),
    });
    const slowAt = performance.now() + SLOW_MS;
    const slow = setTimeout(() => (this.problem = broken), SLOW_MS).unref();
    try {
      const { config, namespace } = this.#api;
      const client = new PortForward(config);
      const tunnel = (await client.portForward(namespace, this.#pod, [this.#port], socket, errors, socket)) as Tunnel;
      clearTimeout(opening);
      clearTimeout(slow);
      this.problem = performance.now() < slowAt ? undefined : broken;
      tunnel.on('close', () => socket.end());
      await closed;
      tunnel.terminate();
    } catch (error) {
      // Newer API servers also ask for the verb `create`. The client rejects with an event, which has the status only in its message.
      const [status] = /(?<=response: )40[13]$/.exec((error as { message?: string }).message ?? '') ?? [];
      if (status !== undefined) {
        this.#refusal = this.#api.problem({ verb: 'create', resource: RESOURCE }, Number(status), '');
      }
      this.problem = this.#refusal?.text ?? broken;
    } finally {
      clearTimeout(slow);
      socket.destroy();
      this.#sockets.delete(socket);
    }
  }
}

import { appendFileSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { Socket } from 'node:net';
import * as z from 'zod';
import { tryOr } from '#base/tryOr.ts';

const VARIABLE = 'FTL_NETWORK_CUTS';
const LOOK_MS = 200;

/** A line of a node's file of cuts. Commands only append to the file, so concurrent commands do not undo each other's cuts. */
const cutChange = z.object({ name: z.string(), port: z.int(), isCut: z.boolean() });

type CutChange = z.output<typeof cutChange>;

export interface ConnectionCuts {
  /** The number of changes so far. */
  readonly revision: number;
  /** The nodes that this node cannot connect to. */
  readonly nodes: readonly CutChange[];
}

/** Returns the environment variable that tells a node's process where its file of cuts is. */
export function cutsVariable(file: string): Readonly<Record<string, string>> {
  return { [VARIABLE]: file };
}

/** The file in which a node confirms the revision that it has applied. */
export function appliedFile(file: string): string {
  return `${file}.applied`;
}

export function appendCuts(file: string, changes: readonly CutChange[]): void {
  // The first line break ends a line that a full disk has cut short.
  appendFileSync(file, `\n${changes.map((change) => JSON.stringify(change)).join('\n')}\n`);
}

export function readCuts(file: string): ConnectionCuts {
  const changes = linesOf(file).flatMap(changeIn);
  const latest = new Map(changes.map((change) => [change.name, change]));
  return { revision: changes.length, nodes: [...latest.values()].filter(({ isCut }) => isCut) };
}

function linesOf(file: string): readonly string[] {
  return tryOr(() => readFileSync(file, 'utf8').split('\n').filter(Boolean), []);
}

function changeIn(line: string): readonly CutChange[] {
  return tryOr(() => [cutChange.parse(JSON.parse(line))], []);
}

/**
 * Makes this process refuse connections to the nodes that its network has cut it off from, and closes open ones. It does nothing if the
 * process does not belong to a local network. Call it only once.
 */
export function followCuts(): void {
  const file = process.env[VARIABLE];
  if (file === undefined) {
    return;
  }
  // Remove the variable, so that child processes do not apply the file of cuts.
  delete process.env[VARIABLE];
  const guard = new ConnectionGuard();
  let appliedSize = 0;
  const apply = (): void => {
    const size = sizeOf(file);
    if (size === appliedSize) {
      return;
    }
    appliedSize = size;
    const cuts = readCuts(file);
    guard.refuse(new Set(cuts.nodes.map(({ port }) => port)));
    if (cuts.revision > 0) {
      confirm(appliedFile(file), cuts.revision);
    }
  };
  // Poll instead of using `watchFile`, which reads the file later, on another thread, and would miss a cut made before that.
  setInterval(apply, LOOK_MS).unref();
  apply();
}

function sizeOf(file: string): number {
  // The node keeps running although its folder cannot be read.
  return tryOr(() => statSync(file, { throwIfNoEntry: false })?.size ?? 0, 0);
}

function confirm(file: string, revision: number): void {
  try {
    writeFileSync(file, String(revision));
  } catch {
    // The disk may be full. The command that waits for the confirmation reports that it is missing.
  }
}

/** Every port of a local network belongs to one node, so the port identifies the target of a connection. */
class ConnectionGuard {
  readonly #open = new Map<Socket, number>();
  #refused: ReadonlySet<number> = new Set();

  constructor() {
    const prototype = Socket.prototype as unknown as { connect: (...args: unknown[]) => Socket };
    const { connect } = prototype;
    // Patch `Socket.connect`, because all clients use it, whatever their protocol.
    const connectUnlessCut = (socket: Socket, args: unknown[]): Socket => {
      const port = portOf(args);
      if (this.#refused.has(port)) {
        process.nextTick(() => socket.destroy(cutError(port)));
        return socket;
      }
      this.#open.set(socket, port);
      socket.once('close', () => this.#open.delete(socket));
      return connect.apply(socket, args);
    };
    prototype.connect = function guarded(this: Socket, ...args: unknown[]): Socket {
      return connectUnlessCut(this, args);
    };
  }

  refuse(ports: ReadonlySet<number>): void {
    this.#refused = ports;
    for (const [socket, port] of this.#open) {
      if (ports.has(port)) {
        socket.destroy(cutError(port));
      }
    }
  }
}

function cutError(port: number): Error {
  return Object.assign(new Error(`connect ECONNREFUSED 127.0.0.1:${port} (cut by ftl network chaos)`), {
    code: 'ECONNREFUSED',
    syscall: 'connect',
    port,
  });
}

/** Node passes the arguments of `net.connect` on as one array. */
function portOf(args: readonly unknown[]): number {
  const [first] = Array.isArray(args[0]) ? (args[0] as unknown[]) : args;
  return Number(typeof first === 'object' && first !== null ? (first as { readonly port?: unknown }).port : first);
}

import { BlockList, isIP } from 'node:net';

const LOOPBACK = new BlockList();
LOOPBACK.addSubnet('127.0.0.0', 8);
LOOPBACK.addAddress('::1', 'ipv6');
// A connection to the unspecified address reaches this machine.
LOOPBACK.addAddress('0.0.0.0');
LOOPBACK.addAddress('::', 'ipv6');

/** Whether traffic to this name or address, including its DNS look-up, stays on this machine. */
export function isLoopback(host: string): boolean {
  const family = isIP(host);
  if (family === 0) {
    return host.toLowerCase() === 'localhost';
  }
  return LOOPBACK.check(host.replace(/%.*/s, ''), family === 4 ? 'ipv4' : 'ipv6');
}

/** Tests get their ports from here upwards, or from the system. */
export const LOWEST_FREE_PORT = 20_000;

export const isFixedPort = (port: number): boolean => port > 0 && port < LOWEST_FREE_PORT;

/** Whether a path is the socket of the machine's own Docker or Podman. Fabric's sample files name that socket. */
export function isMachineEngine(path: string): boolean {
  return /^(?:\/host)?(?:\/var)?\/run\/(?:user\/\d+\/)?(?:docker|podman\/podman)\.sock$|\/\.docker\/run\//.test(path);
}

export interface ConnectOptions {
  readonly host?: string;
  readonly port?: unknown;
  /** The path of a Unix socket. */
  readonly path?: string | null;
}

/** The options and the callback in the arguments of `net.Socket.connect`, in any of its forms. */
export function connectArguments(args: readonly unknown[]): readonly [ConnectOptions, unknown] {
  // Node's own callers have packed them into one array.
  const given = Array.isArray(args[0]) ? (args[0] as unknown[]) : args;
  const [first, second] = given;
  const done = given.findLast((one) => typeof one === 'function');
  if (typeof first === 'object' && first !== null) {
    return [first, done];
  }
  if (typeof first === 'string' && !/^\d+$/.test(first)) {
    return [{ path: first }, done];
  }
  return [typeof second === 'string' ? { port: first, host: second } : { port: first }, done];
}

import { ChildProcess } from 'node:child_process';
import dgram from 'node:dgram';
import dns from 'node:dns';
import { syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import { type ConnectOptions, connectArguments, isFixedPort, isLoopback, isMachineEngine } from './loopback.ts';

type Any = (...args: unknown[]) => unknown;
type Methods = Record<string, Any>;
/** Called with each refused target, in readable form. */
type Report = (target: string) => void;

/** Test files that share a process each ask for the guard. */
let isGuarding = false;

/**
 * Prevents this process from connecting to, sending to or looking up anything but this machine. Such attempts fail as on a machine without
 * a network. Child processes get `nodeOptions` in addition to their own NODE_OPTIONS.
 */
export function guardLoopback(report: Report, nodeOptions: string): void {
  if (isGuarding) {
    return;
  }
  isGuarding = true;
  guardConnections(net.Socket.prototype as unknown as Methods, report);
  guardListening(net.Server.prototype as unknown as Methods);
  guardDatagrams(dgram.Socket.prototype as unknown as Methods, report);
  guardLookUps(dns as unknown as Methods, report);
  guardLookUps(dns.promises as unknown as Methods, report);
  for (const { prototype } of [dns.Resolver, dns.promises.Resolver]) {
    guardLookUps(prototype as unknown as Methods, report);
  }
  guardChildren(ChildProcess.prototype as unknown as Methods, nodeOptions);
  guardReplacement(process as unknown as Methods, nodeOptions);
  syncBuiltinESMExports();
}

/** This function and the following ones are exported for tests, which pass stubs in place of the real methods. */
export function guardConnections(socket: Methods, report: Report): void {
  const connect = socket['connect'] as Any;
  socket['connect'] = function guarded(this: unknown, ...args: unknown[]) {
    const [options, done]: readonly [ConnectOptions & { readonly lookup?: LookUp }, unknown] = connectArguments(args);
    const { host = 'localhost', port, path, lookup } = options;
    if (path ? !isMachineEngine(path) : net.isIP(host) !== 0 && isLoopback(host)) {
      return connect.apply(this, args);
    }
    if (!path && net.isIP(host) === 0) {
      return connect.call(this, { ...options, lookup: judged(lookup, report) }, done);
    }
    const error = refuse(report, 'connect', path || `${host}:${String(port)}`);
    // Fail through the look-up, so that the error has the same timing and events as a real failure.
    const failing: LookUp = (_host, _options, found) => process.nextTick(found, error);
    return connect.call(
      this,
      { ...options, ...(path && { path: null, port: 1 }), host: 'refused', lookup: failing },
      done,
    );
  };
}

type Found = (error: Error | null, address?: string | readonly { readonly address: string }[], family?: number) => void;
type LookUp = (host: string, options: object, found: Found) => void;

/** Checks a look-up's result too, because a custom or stubbed look-up may return any address. */
function judged(lookUp: LookUp | undefined, report: Report): LookUp {
  return (host, options, found) => {
    const look: LookUp = lookUp ?? dns.lookup;
    look(host, options, (error, address, family) => {
      const addresses = typeof address === 'string' ? [address] : (address ?? []).map((one) => one.address);
      const foreign = addresses.find((one) => !isLoopback(one));
      if (foreign === undefined) {
        found(error, address, family);
      } else {
        found(refuse(report, 'connect', `${host} (${foreign})`));
      }
    });
  };
}

/**
 * A fixed port, such as 3850 or 7051, behaves as if the developer's own FTL or network were using it. So a local network takes free ports,
 * and a test that needs a fixed port fails on every machine.
 */
export function guardListening(server: Methods): void {
  const listen = server['listen'] as Any;
  server['listen'] = function guarded(this: Pick<net.Server, 'emit'>, ...args: unknown[]) {
    const port = Number(connectArguments(args)[0].port);
    if (!isFixedPort(port)) {
      return listen.apply(this, args);
    }
    const error = new Error(`listen EADDRINUSE: address already in use :${port}. Tests listen only on free ports`);
    process.nextTick(() => this.emit('error', Object.assign(error, { code: 'EADDRINUSE', syscall: 'listen', port })));
    return this;
  };
}

export function guardDatagrams(socket: Methods, report: Report): void {
  for (const name of ['send', 'connect']) {
    const method = socket[name] as Any;
    socket[name] = function guarded(this: Pick<dgram.Socket, 'emit'>, ...args: unknown[]) {
      // The first argument is the message or the port.
      const host = args.slice(1).findLast((one) => typeof one === 'string');
      if (host === undefined || isLoopback(host)) {
        return method.apply(this, args);
      }
      const error = refuse(report, name, host);
      const done = args.at(-1);
      process.nextTick(() => (typeof done === 'function' ? (done as Any)(error) : this.emit('error', error)));
      return undefined;
    };
  }
}

export function guardLookUps(resolver: Methods, report: Report): void {
  for (const name of Object.getOwnPropertyNames(resolver)) {
    if (!/^(?:lookup|resolve|reverse)/.test(name)) {
      continue;
    }
    const method = resolver[name] as Any;
    resolver[name] = function guarded(this: unknown, ...args: unknown[]) {
      const host = typeof args[0] === 'string' ? args[0] : '';
      // `lookup` needs no name server for an IP address. All other methods always ask one.
      if (name === 'lookup' && (host === '' || net.isIP(host) !== 0 || isLoopback(host))) {
        return method.apply(this, args);
      }
      const error = refuse(report, name, `${host} (${name})`);
      const done = args.at(-1);
      if (typeof done !== 'function') {
        return Promise.reject(error);
      }
      process.nextTick(done, error);
      return {};
    };
  }
}

/** Extends the guard to child processes, even if they get their own environment. */
export function guardChildren(child: Methods, nodeOptions: string): void {
  const spawn = child['spawn'] as Any;
  child['spawn'] = function guarded(this: unknown, options: unknown) {
    const { envPairs = [] } = options as { readonly envPairs?: readonly string[] };
    const own = envPairs.find((pair) => pair.startsWith('NODE_OPTIONS='));
    const others = envPairs.filter((pair) => !pair.startsWith('NODE_OPTIONS='));
    const ours = `NODE_OPTIONS=${withOption(own?.slice('NODE_OPTIONS='.length), nodeOptions)}`;
    return spawn.call(this, { ...(options as object), envPairs: [...others, ours] });
  };
}

/** `ftl start` and `ftl orderer` replace their process to set flags of V8. */
export function guardReplacement(own: Methods, nodeOptions: string): void {
  const execve = own['execve'] as Any;
  own['execve'] = (file, args, environment = process.env) => {
    const given = environment as NodeJS.ProcessEnv;
    return execve(file, args, { ...given, NODE_OPTIONS: withOption(given['NODE_OPTIONS'], nodeOptions) });
  };
}

export function withOption(own = '', added: string): string {
  return own.includes(added) ? own : `${own} ${added}`.trim();
}

function refuse(report: Report, syscall: string, target: string): Error {
  report(target);
  const text = `${syscall} ENETUNREACH ${target}: tests speak to nobody beyond loopback`;
  return Object.assign(new Error(text), { code: 'ENETUNREACH', syscall });
}

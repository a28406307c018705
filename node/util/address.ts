export function hostOf(address: string): string {
  return address.slice(0, address.lastIndexOf(':'));
}

/** `host:port`, with brackets around an IPv6 address. */
export function joinHostPort(host: string, port: number): string {
  return host.includes(':') && !host.startsWith('[') ? `[${host}]:${port}` : `${host}:${port}`;
}

/** The address at which programs on this machine reach a server, since they cannot connect to 0.0.0.0 or port 0. */
export function reachable(address: string, port: number): string {
  const host = hostOf(address);
  const named = address.slice(host.length + 1);
  return `${host === '' || host === '0.0.0.0' || host === '[::]' ? '127.0.0.1' : host}:${named === '0' ? port : named}`;
}

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { GoTools } from './goTools.ts';
import type { InteropNetwork } from './interopNetwork.ts';

export interface DiscoverOptions {
  /** `host:port` of the peer. */
  readonly server: string;
  /** The path of the CA certificate that issued the peer's TLS certificate. */
  readonly tlsCa: string;
  /** The certificate and the key are file paths. */
  readonly user: { readonly mspId: string; readonly certificate: string; readonly key: string };
  /** File paths, or null if the peer does not require a client certificate. */
  readonly clientTls: { readonly certificate: string; readonly key: string } | null;
}

/** Runs Fabric's `discover`. @returns what it prints: JSON, or else the text of its error */
export async function discover(
  tools: GoTools,
  { server, tlsCa, user, clientTls }: DiscoverOptions,
  [command, ...args]: readonly [string, ...string[]],
): Promise<unknown> {
  const identity = ['--MSP', user.mspId, '--userCert', user.certificate, '--userKey', user.key];
  const client = clientTls === null ? [] : ['--tlsCert', clientTls.certificate, '--tlsKey', clientTls.key];
  const flags = ['--server', server, '--peerTLSCA', tlsCa, ...identity, ...client];
  const { stdout, stderr } = await tools.attempt('discover', [command, ...flags, ...args]);
  return /^[[{]/.test(stdout) ? JSON.parse(stdout) : stdout + stderr;
}

/** Asks a peer of a network as the administrator of its organisation. */
export function discoverAt(
  { tools, folder, layout }: InteropNetwork,
  host: string,
  command: readonly [string, ...string[]],
): Promise<unknown> {
  const organization = layout.organizations.find(({ peers }) => peers.some((peer) => peer.host === host));
  const peer = organization?.peers.find((one) => one.host === host);
  if (organization === undefined || peer === undefined) {
    throw new Error(`there is no ${host}`);
  }
  const paths = folder.organization(organization);
  const { msp } = paths.user('Admin');
  const fileIn = (name: string): string => join(msp, name, readdirSync(join(msp, name))[0] as string);
  const user = { mspId: organization.mspId, certificate: fileIn('signcerts'), key: fileIn('keystore') };
  const server = `127.0.0.1:${peer.port}`;
  return discover(tools, { server, tlsCa: paths.tlsCaCertificate, user, clientTls: null }, command);
}

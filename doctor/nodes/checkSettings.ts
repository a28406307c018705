import { isLoopback, isWildcard } from '#base/address.ts';
import { shortened } from '#base/terminalText.ts';
import { errorIf, type Findings } from '../findings.ts';
import { checkOrderer } from '../settings/checkOrderer.ts';
import { checkPeer, isInDevelopmentMode } from '../settings/checkPeer.ts';
import { type Report, reportOf } from '../settings/report.ts';
import { type Address, parseAddress } from '../tls/address.ts';
import type { NodeSetup } from './nodeSetup.ts';
import { isUnresolved } from './variables.ts';

const LISTENERS = {
  peer: ['peer.listenAddress', 'peer.chaincodeListenAddress', 'operations.listenAddress'],
  orderer: ['Admin.ListenAddress', 'Operations.ListenAddress'],
} as const;
const DIALLED = { peer: ['peer.address', 'peer.chaincodeAddress', 'peer.gossip.externalEndpoint'], orderer: [] };
/** Go's peer only splits an address that others dial, and does not look at the port. */
const HAS_ONE_COLON = /^(?:\[[^\]]*\]|[^:[\]]*):[^:[\]]*$/;
/** Go also listens on a port that is empty or has the name of a service. */
const HAS_NO_PORT_NUMBER = /^(?:\[[^\]]*\]|[^\s:/]*):[a-z-]*$/;
const LOG_LEVEL = /^(?:payload|debug|info|notice|warn|warning|error|critical|dpanic|panic|fatal)$/i;

export interface Listener extends Address {
  readonly key: string;
}

/** The addresses that a node is proven to listen on. */
export function listenersOf(node: NodeSetup): Listener[] {
  const addresses = LISTENERS[node.kind].map((key): [string, Address | null] => [
    key,
    node.isProven(key) ? parseAddress(node.text(key)) : null,
  ]);
  if (node.kind === 'orderer') {
    const cluster = `${node.text('General.Cluster.ListenAddress')}:${node.text('General.Cluster.ListenPort')}`;
    addresses.unshift(
      ['General.ListenPort', node.listenAddress],
      ['General.Cluster.ListenPort', parseAddress(cluster)],
    );
  }
  return addresses.flatMap(([key, one]) =>
    one === null || one.port === 0 ? [] : { key, host: one.host, port: one.port },
  );
}

export const collide = (a: Address, b: Address): boolean =>
  a.port === b.port && (a.host === b.host || isWildcard(a.host) || isWildcard(b.host));

/** Reports settings of one node that it cannot start or work with. */
export function checkSettings(node: NodeSetup, findings: Findings): void {
  const report = reportOf(node, findings);
  checkAddresses(node, report);
  checkListeners(node, report);
  checkPublishedPort(node, report);
  checkLogging(node, findings);
  const provider = `${node.keys.bccsp}.Default`;
  if (!['SW', 'PKCS11', null].includes(node.text(provider))) {
    const problem = `${node.origin(provider).name} names a provider that Fabric does not have.`;
    // Other builds have more providers, such as those for SM2.
    report(errorIf(node.source.isKnownImage || node.isFtl), 'bad_value', [provider], problem, 'Write SW or PKCS11.');
  }
  (node.kind === 'peer' ? checkPeer : checkOrderer)(node, report);
}

function checkAddresses(node: NodeSetup, report: Report): void {
  const dialled: readonly string[] = DIALLED[node.kind];
  for (const key of [...LISTENERS[node.kind], ...dialled]) {
    const value = node.text(key);
    if (value !== null && parseAddress(value) === null) {
      const isOptional = key.includes('gossip') || (key === 'peer.chaincodeAddress' && isInDevelopmentMode(node));
      const starts = isOptional || (dialled.includes(key) ? HAS_ONE_COLON : HAS_NO_PORT_NUMBER).test(value);
      const problem = `${node.origin(key).name} is ${JSON.stringify(shortened(value, 40))}, which is not host:port.`;
      report(errorIf(!starts), 'bad_value', [key], problem, 'Write a host and a port, without a scheme.');
    }
  }
  const key = 'General.ListenAddress';
  const host = node.text(key) ?? '';
  if (/^[^:]*:[^:]*$|[/\s"]/.test(host)) {
    const problem = `${node.origin(key).name} is ${JSON.stringify(shortened(host, 40))}, which is not a host alone.`;
    report('error', 'bad_value', [key], problem, 'Write only the host, and the port in General.ListenPort.');
  }
}

function checkListeners(node: NodeSetup, report: Report): void {
  const listeners = listenersOf(node);
  const chaincode = 'peer.chaincodeListenAddress';
  const own = parseAddress(node.text('peer.address'));
  // Without its own setting, the server for chaincode listens on the peer's host.
  if (own !== null && !node.isFtl && node.lacks(chaincode) && node.isProven(chaincode)) {
    listeners.push({ key: chaincode, host: isWildcard(own.host) ? 'its own address' : own.host, port: 7052 });
  }
  const named = ({ key }: Listener) => `${node.given(key) === null ? 'the default of ' : ''}${node.origin(key).name}`;
  for (const [index, one] of listeners.entries()) {
    const other = listeners.slice(0, index).find((earlier) => collide(earlier, one));
    if (other !== undefined) {
      const problem = `Port ${one.port} is used by both ${named(one)} and ${named(other)}.`;
      const keys = node.given(one.key) === null ? [other.key, one.key] : [one.key, other.key];
      report('error', 'port_conflict', keys, problem, 'Give each listener its own port.');
    }
  }
}

/** Neither a published port nor another container reaches the loopback address inside a container. */
function checkPublishedPort(node: NodeSetup, report: Report): void {
  const key = node.kind === 'peer' ? 'peer.listenAddress' : 'General.ListenAddress';
  const { listenAddress: listen, publishedPorts } = node;
  if (listen !== null && isLoopback(listen.host) && publishedPorts !== null) {
    const problem = `${node.origin(key).name} is ${listen.host}, so nothing outside the container reaches port ${listen.port}.`;
    // Another container may share this one's network, but a published port is meant for programs outside.
    const isProven = node.isProven(key) && node.localPorts.length > 0;
    report(errorIf(isProven), 'bad_value', [key], problem, 'Listen on 0.0.0.0.');
  }
}

/** From 1.4 on, Go's programs panic if a level in the logging specification is unknown. */
function checkLogging(node: NodeSetup, findings: Findings): void {
  const { value = '', file = '' } = node.source.variables.get('FABRIC_LOGGING_SPEC') ?? {};
  const bad = value
    .split(':')
    .map((part) => part.split('=').at(-1)!)
    .find((one) => one !== '' && !(LOG_LEVEL.test(one) && [one.toLowerCase(), one.toUpperCase()].includes(one)));
  if (bad !== undefined && !isUnresolved(value) && !node.isFtl) {
    findings.add(errorIf(!node.runs({ last: '1.3' })), {
      code: 'bad_value',
      file,
      problem: `FABRIC_LOGGING_SPEC has the unknown level ${JSON.stringify(shortened(bad, 40))}. Go's ${node.kind} does not start with it.`,
      fix: 'Write debug, info, warning or error.',
    });
  }
}

import type { Entry } from '../entry.ts';
import { errorOf, isReachable } from '../record.ts';
import { type LoggerRules, ofPeer, type Outcome } from '../rule.ts';
import type { FabricState } from '../state.ts';
import { reportProblem, reportRecovery } from '../nodeProblems.ts';
import { eventRule, joinOutcomes } from './eventRule.ts';

const unreachable = (starts: string, about: RegExp) =>
  eventRule({ starts, event: 'peer_unreachable', about, other: 'peer' });

/** Rules for expiring certificates, failed TLS handshakes and unreachable nodes. */
export const connectionRules: Readonly<Record<string, LoggerRules>> = {
  certmonitor: {
    rules: [
      eventRule({ starts: 'The ', has: ' certificate has expired', event: 'certificate_expired' }),
      eventRule({ starts: 'The ', has: ' certificate expires within ', event: 'certificate_expires' }),
      eventRule({ starts: 'The ', has: ' certificate will expire within one week', event: 'certificate_expires' }),
    ],
  },
  'core.comm': {
    rules: [
      { starts: 'Server TLS handshake failed in ', apply: handshake },
      // Fabric 2.2.0 and 2.2.1.
      { starts: 'TLS handshake failed with error ', apply: handshake },
    ],
  },
  'comm.tls': { rules: [{ starts: 'Client TLS handshake failed after ', apply: handshake }] },
  'gossip.discovery': ofPeer([
    unreachable('Could not connect to ', /Endpoint: (?<address>[^,\s]+)/),
    // This line says that a peer's alive messages have stopped. It is the only sign of a frozen peer, whose connections stay open.
    unreachable('Closing connection to ', /Endpoint: (?<address>[^,\s]+)/),
  ]),
  'gossip.comm': ofPeer([
    unreachable('Failed obtaining connection for ', /^Failed obtaining connection for (?<address>[^\s,]+)/),
    // The event names no other node, because the claimed identity is not verified and the address may be a client port.
    eventRule({ starts: 'Identity store rejected ', event: 'request_refused' }),
    { ...unreachable('', /^(?<address>[^\s,]+)/), wanted: isUnresponsive },
  ]),
  'gossip.channel': ofPeer([
    { starts: '', has: 'peers went online: ', wanted: (_, __, { troubles }) => troubles.size > 0, apply: online },
  ]),
  // For clients that use the discovery service instead of the gateway.
  discovery: ofPeer([eventRule({ starts: 'Failed constructing descriptor for chaincode ', event: 'request_refused' })]),
  gateway: ofPeer([
    eventRule({ starts: 'Failed to connect to orderer', event: 'orderer_unreachable', other: 'orderer' }),
    eventRule({ starts: 'Added orderer to registry', event: 'orderer_unreachable', other: 'orderer', ended: true }),
    eventRule({ starts: 'Failed to reconnect', event: 'peer_unreachable', other: 'peer' }),
  ]),
};

/** `peer1.org1.example.com:7051, PKIid:… isn't responsive: EOF`. Most of this logger's many debug lines begin with a capital. */
function isUnresponsive(line: string, at: number): boolean {
  const first = line.charCodeAt(at);
  return (first < 65 || first > 90) && line.slice(at, at + 500).includes("isn't responsive: ");
}

/** Parses `… peers went online:  [[ADDRESS] [ADDRESS INTERNAL_ADDRESS]] , current view:  …` */
function online(entry: Entry, state: FabricState): Outcome {
  const peers = /peers went online: +\[([^,]*)\] ?, current view: /.exec(entry.message)?.[1];
  if (peers === undefined) {
    return 'unreadable';
  }
  const addresses = new Set(peers.split(/[[\]\s]+/).filter(isReachable));
  return joinOutcomes(
    ...[...addresses].map((address) =>
      reportRecovery(entry, state, { event: 'peer_unreachable', receiver: { kind: 'peer', address } }),
    ),
  );
}

const HANDSHAKE = /TLS handshake failed (?:with error|(?:in|after) \S+ with error:?) ([^]*)$/;
const CALLED_HOST = /(?:, not|but wanted to match) ([\w.-]{1,253})$/;
/** Errors of port checks, which connect without a TLS handshake. */
const PROBE = /(?:^|: )EOF$|connection reset by peer$/;

function handshake(entry: Entry, state: FabricState): Outcome {
  const error = HANDSHAKE.exec(entry.text)?.[1];
  if (error === undefined) {
    return 'unreadable';
  }
  // The console format and logfmt remove spaces from keys.
  const address = entry.field('remote address') ?? entry.field('remoteaddress') ?? '';
  const isServer = !entry.text.startsWith('Client');
  if (isServer && PROBE.test(error)) {
    return undefined;
  }
  const event = /\bexpired\b/.test(error) ? 'certificate_expired' : 'handshake_failed';
  // A server's record names no other node, because the address of a client does not identify the client.
  if (isServer) {
    return reportProblem(entry, state, { event, error: errorOf(`${error} (called from ${address})`) });
  }
  // The field has the resolved IP address. The channel configuration knows the node by the name that was called.
  const host = CALLED_HOST.exec(error)?.[1];
  const called = host === undefined ? address : `${host}${address.slice(address.lastIndexOf(':'))}`;
  return reportProblem(entry, state, {
    event,
    ...(isReachable(called) && { receiver: { address: called } }),
    error: errorOf(error),
  });
}

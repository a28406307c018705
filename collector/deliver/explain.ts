import { CodedError } from '#base/codedError.ts';
import { textOfError } from '#base/errorText.ts';
import { hostOf } from '#base/address.ts';
import { ClientError } from '#fabric/client/clientError.ts';
import { DeliverError } from '#fabric/client/deliverClient.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import { verbatim } from '#trace/texts/phrases.ts';
import type { Text } from '#trace/texts/text.ts';
import { SourceProblem } from '../sourceProblem.ts';
import type { DeliverTarget } from './targets.ts';
import { DELIVER_TEXTS } from './texts.ts';

/**
 * - `bad_material`: a configured certificate, key or folder is invalid;
 * - `unreachable`: no connection to the address; `tls`: a certificate was rejected;
 * - `no_access`: the identity has no read access to the channel; `no_channel`: the node has not joined it, or lacks its first blocks;
 * - `refused`: the node rejected the request, usually because of a clock difference; `unavailable`: it cannot serve the channel;
 * - `no_service`: the node has no such service; `no_answer`: the response is missing or incomplete;
 * - `other_ledger`: the blocks do not follow those that were read earlier.
 */
export type DeliverFaultCode =
  | 'bad_material'
  | 'unreachable'
  | 'tls'
  | 'no_access'
  | 'no_channel'
  | 'refused'
  | 'unavailable'
  | 'no_service'
  | 'no_answer'
  | 'other_ledger';

export class DeliverFault extends CodedError<DeliverFaultCode> {
  override readonly name = 'DeliverFault';
}

/** The gRPC library adds this timestamp to errors. If it were kept, each retry would be reported as a new fault. */
const TIME_OF_ATTEMPT = / \(\d{4}-[\d-]+T[\d:.]+Z\)/;

const reasonOf = (error: unknown, { address, via = address }: DeliverTarget): string =>
  textOfError(error).replace(TIME_OF_ATTEMPT, '').split(via).join(address);

/**
 * Explains an error and its remedy to the operator.
 * @param channel null if the error does not concern a channel
 */
export function explain(error: unknown, target: DeliverTarget, channel: string | null): DeliverFault {
  if (error instanceof DeliverFault) {
    return error;
  }
  const isRefusal = error instanceof ClientError && error.code === 'not_endorsed';
  const cause = error instanceof ClientError && error.cause instanceof RpcError ? error.cause : error;
  const reason = reasonOf(cause, target);
  if (isRefusal || (cause instanceof RpcError && /access denied/.test(reason))) {
    return faultOf('no_access', channelsRefused(target));
  }
  const [code, message] = told(cause, target, channel ?? '');
  const text = typeof target.msp === 'string' ? null : textOfFound(code, target, channel ?? '', reason);
  return text === null ? new DeliverFault(code, message, { cause: error }) : faultOf(code, text);
}

export function faultOf(code: DeliverFaultCode, text: Text): DeliverFault {
  const cause = new SourceProblem(text);
  return new DeliverFault(code, cause.message, { cause });
}

export const textOfFault = ({ cause, message }: DeliverFault): Text =>
  cause instanceof SourceProblem ? cause.text : verbatim(message);

export const channelsRefused = (target: DeliverTarget): Text =>
  DELIVER_TEXTS[typeof target.msp === 'string' ? 'listChannels' : 'channelsRefused']({
    address: target.address,
    identity: identityOf(target),
  });

const identityOf = ({ msp, mspId }: DeliverTarget): string =>
  `${typeof msp === 'string' ? msp : (msp.certificate.subject.commonName ?? '')} (${mspId})`;

/** A discovered node has no entry in a deliver list, so the remedies that name its keys do not apply. */
function textOfFound(code: DeliverFaultCode, target: DeliverTarget, channel: string, reason: string): Text | null {
  const { address } = target;
  switch (code) {
    case 'unreachable':
      return /Name resolution failed/i.test(reason)
        ? DELIVER_TEXTS.unresolved({ host: hostOf(address) })
        : DELIVER_TEXTS[target.via === undefined ? 'unreachable' : 'noTunnel']({ address, reason });
    case 'tls':
      return DELIVER_TEXTS.tls({ address, reason });
    case 'no_access':
      return DELIVER_TEXTS.noAccess({ address, channel, identity: identityOf(target) });
    case 'no_channel':
      return DELIVER_TEXTS.noChannel({ address, channel });
    default:
      return null;
  }
}

function told(error: unknown, target: DeliverTarget, channel: string): readonly [DeliverFaultCode, string] {
  if (error instanceof DeliverError) {
    return answered(error, target, channel);
  }
  if (error instanceof RpcError) {
    return broken(error, target);
  }
  return ['bad_material', `${target.address}: ${reasonOf(error, target)}`];
}

function answered(error: DeliverError, target: DeliverTarget, channel: string): readonly [DeliverFaultCode, string] {
  const { address, from } = target;
  switch (error.status) {
    case 'FORBIDDEN':
      return [
        'no_access',
        `${address} denied the identity in ${identityOf(target)} access to channel ${channel}. Use an identity that satisfies the channel's policy for event/Block (default: /Channel/Application/Readers), and check that its certificate has not expired`,
      ];
    case 'NOT_FOUND':
      return [
        'no_channel',
        `${address} does not have channel ${channel}${from === 0 ? ', or its ledger was created from a snapshot' : ` from block ${from} on`}. Check its channels with \`peer channel list\`, and set \`from\` to the first block of its ledger`,
      ];
    case 'BAD_REQUEST':
      return [
        'refused',
        `${address} rejected the request. The clocks of this machine and the node may differ too much (default limit: 15 minutes, peer.authentication.timewindow), or the node requires a TLS client certificate (\`clientCertificate\`)`,
      ];
    case 'SERVICE_UNAVAILABLE':
      return [
        'unavailable',
        `${address} cannot serve channel ${channel} at the moment${target.service === 'orderer' ? '. The orderer may have no leader, or have reached a limit of General.Limits.Concurrency, such as DeliverService' : ''}`,
      ];
    default:
      return ['no_answer', reasonOf(error, target)];
  }
}

function broken(error: RpcError, target: DeliverTarget): readonly [DeliverFaultCode, string] {
  const { address, tlsRoots, serverName, service } = target;
  const message = reasonOf(error, target);
  if (/altnames|Hostname\/IP does not match/i.test(message)) {
    const name = serverName ?? address.replace(/:\d+$/, '');
    return [
      'tls',
      `the TLS certificate of ${address} is not valid for ${name}. Set \`serverName\` to a name in the certificate (${message})`,
    ];
  }
  if (/certificate|self.signed|issuer|CERT_|UNABLE_TO/i.test(message)) {
    return [
      'tls',
      `TLS handshake with ${address} failed because of a certificate. Set \`tlsRoots\` (${typeof tlsRoots === 'string' ? tlsRoots : 'not set'}) to the CA certificate of the node, and \`clientCertificate\` if the node requires one (${message})`,
    ];
  }
  if (error.status === 'INVALID_ARGUMENT') {
    return ['bad_material', `${address}: ${message}`];
  }
  if (error.status === 'UNIMPLEMENTED') {
    return [
      'no_service',
      `${address} has no Deliver service of type \`${service}\`. Set \`service\` to \`peer\` or \`orderer\``,
    ];
  }
  const hint = tlsRoots === undefined ? ' without TLS (set `tlsRoots` if the node uses TLS)' : ' with TLS';
  return ['unreachable', `cannot connect to ${address}${hint}: ${message}`];
}

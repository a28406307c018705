import { common } from '@hyperledger/fabric-protos';
import { sha256Hex } from '#base/sha256.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { configEnvelopeOf } from '../../messageProcessor.ts';
import type { Request } from './core/nodeTypes.ts';

export interface BftRequest extends Request {
  readonly envelope: EnvelopeView;
}

/** @param sequence the sequence of the configuration under which the envelope was verified @throws ProtoError, ChannelError */
export function requestOf(envelope: EnvelopeView, sequence: number): BftRequest {
  const { bytes } = envelope;
  return { id: requestIdOf(envelope), bytes, isolated: isConfig(envelope), verificationSequence: sequence, envelope };
}

/**
 * The ID that all copies of a request share. Each orderer wraps a configuration update in its own envelope, so the update itself identifies
 * such a request. A transaction's ID is computed, because anybody can put another transaction's ID into a header.
 * @throws ProtoError, ChannelError
 */
export function requestIdOf(envelope: EnvelopeView): string {
  return isConfig(envelope)
    ? sha256Hex(configEnvelopeOf(envelope).lastUpdate ?? envelope.bytes)
    : envelope.computedTxId;
}

/** @throws ProtoError */
export function isConfig({ channelHeader }: EnvelopeView): boolean {
  return channelHeader.type === common.HeaderType.CONFIG;
}

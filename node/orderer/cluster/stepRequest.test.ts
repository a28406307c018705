import { common, orderer } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { decodeStepRequest, encodeConsensus, encodeSubmit } from './stepRequest.ts';

const filled = (length: number): Uint8Array => new Uint8Array(length).fill(7);

describe('StepRequest', () => {
  it.each([
    [1, 0],
    [200, 3],
    [70_000, 300],
  ])(
    'encodes the same bytes as fabric-protos for a consensus payload of %i bytes with %i bytes of metadata',
    (size, metadataSize) => {
      const [payload, metadata] = [filled(size), filled(metadataSize)];
      const [request, consensus] = [new orderer.StepRequest(), new orderer.ConsensusRequest()];
      consensus.setChannel('one');
      consensus.setPayload(payload);
      consensus.setMetadata(metadata);
      request.setConsensusRequest(consensus);
      const theirs = request.serializeBinary();
      expect(Buffer.concat(encodeConsensus('one', payload, metadata)).equals(theirs)).toBe(true);
      const { metadata: read, ...rest } = decodeStepRequest(theirs) as { metadata: Uint8Array; payload: Uint8Array };
      expect([read, Buffer.compare(rest.payload, payload)]).toEqual([metadata, 0]);
    },
  );

  it.each([0, 300])(
    'encodes the same bytes as fabric-protos for an envelope checked under sequence %i',
    (lastValidationSeq) => {
      const channel = 'c'.repeat(249);
      const [request, submit, message] = [
        new orderer.StepRequest(),
        new orderer.SubmitRequest(),
        new common.Envelope(),
      ];
      message.setPayload(filled(200));
      message.setSignature(filled(70));
      submit.setChannel(channel);
      submit.setLastValidationSeq(lastValidationSeq);
      submit.setPayload(message);
      request.setSubmitRequest(submit);
      const [envelope, theirs] = [message.serializeBinary(), request.serializeBinary()];
      expect(Buffer.concat(encodeSubmit(channel, envelope, lastValidationSeq)).equals(theirs)).toBe(true);
      expect(decodeStepRequest(theirs)).toEqual({ kind: 'submit', channel, envelope, lastValidationSeq });
    },
  );
});

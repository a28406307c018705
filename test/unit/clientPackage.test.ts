import { promisify } from 'node:util';
import { Client, credentials, Metadata, type sendUnaryData, Server, ServerCredentials, status } from '@grpc/grpc-js';
import { connect } from '@hyperledger/fabric-gateway';
import { common, gateway, google, peer } from '@hyperledger/fabric-protos';
import { trace } from '@opentelemetry/api';
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-proto';
import { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace';
import anyProto from 'google-protobuf/google/protobuf/any_pb.js';
import { expect, it, onTestFinished, vi } from 'vitest';
import { OtlpRig, send } from '#test/kit/collector/otlpRig.ts';
import { tlsMaterial } from '#test/kit/organization/tlsMaterial.ts';
import { instrument } from '../../client/instrument.ts';

const identity = { mspId: 'Org1MSP', credentials: Buffer.from(tlsMaterial().client.cert) };

function built<T>(message: T, ...steps: ((message: T) => unknown)[]): T {
  steps.forEach((step) => step(message));
  return message;
}

function refusal() {
  const detail = new gateway.ErrorDetail();
  detail.setAddress('peer0:7051');
  detail.setMspId('Org2MSP');
  detail.setMessage('no such asset');
  const packed = new anyProto.Any();
  packed.pack(detail.serializeBinary(), 'gateway.ErrorDetail');
  const details = built(new google.rpc.Status(), (one) => one.addDetails(packed));
  const metadata = new Metadata();
  metadata.set('grpc-status-details-bin', Buffer.from(details.serializeBinary()));
  return { code: status.ABORTED, details: 'failed to endorse', metadata };
}

/** An application whose gateway refuses proposals, and reports a conflict for each transaction. */
async function application() {
  const exporter = new InMemorySpanExporter();
  const processor = new SimpleSpanProcessor({ exporter });
  trace.setGlobalTracerProvider(new TracerProvider({ spanProcessors: [processor] }));
  const conflict = built(new gateway.CommitStatusResponse(), (one) =>
    one.setResult(peer.TxValidationCode.MVCC_READ_CONFLICT),
  );
  const server = new Server();
  server.addService(gateway.GatewayService, {
    evaluate: (_: unknown, done: sendUnaryData<unknown>) => done({ code: status.UNAVAILABLE, details: 'no peers' }),
    endorse: (_: unknown, done: sendUnaryData<unknown>) => done(refusal()),
    submit: (_: unknown, done: sendUnaryData<unknown>) => done(null, new gateway.SubmitResponse()),
    commitStatus: (_: unknown, done: sendUnaryData<unknown>) => done(null, conflict),
  });
  const port = await promisify(server.bindAsync.bind(server))('127.0.0.1:0', ServerCredentials.createInsecure());
  const client = instrument(instrument(new Client(`127.0.0.1:${port}`, credentials.createInsecure())));
  onTestFinished(() => {
    trace.disable();
    client.close();
    server.forceShutdown();
  });
  const connection = connect({ client, identity, signer: (digest) => Promise.resolve(digest) });
  const contract = connection.getNetwork('mychannel').getContract('basic');
  const call = (method: string, request: { serializeBinary(): Uint8Array }, read: (bytes: Buffer) => unknown) =>
    new Promise((resolve) => {
      client.makeUnaryRequest(
        `/gateway.Gateway/${method}`,
        () => Buffer.from(request.serializeBinary()),
        read,
        request,
        resolve,
      );
    });
  return { call, contract, server, processor, port, spans: () => exporter.getFinishedSpans() };
}

it('tells FTL the creator, function and errors of a refused call, but none of its data', async () => {
  const { contract, spans, port } = await application();
  const proposal = contract.newProposal('Transfer', { arguments: ['secret'], transientData: { secret: 'secret' } });
  await expect(proposal.endorse()).rejects.toMatchObject({ details: [{ message: 'no such asset' }] });
  expect(JSON.stringify(spans().map((one) => [one.attributes, one.events, one.status]))).not.toContain('secret');
  const rig = new OtlpRig();
  await rig.start();
  onTestFinished(() => rig.remove());
  await send(new OTLPTraceExporter({ url: `http://${rig.address}/v1/traces` }), spans());
  const key = { channel: 'mychannel', txId: proposal.getTransactionId().slice(0, 8) };
  const details = [{ address: 'peer0:7051', msp: 'Org2MSP', message: 'no such asset' }];
  expect((await rig.store.trace(key))?.application).toMatchObject({
    creator: 'Org1MSP/client',
    chaincode: 'basic',
    function: 'Transfer',
    calls: [{ operation: 'endorse', address: `127.0.0.1:${port}`, status: 'ABORTED', details }],
  });
  expect((await rig.store.spans(key)).items).toHaveLength(1);
});

it('tells a gateway’s own error from a broken connection', async () => {
  const { contract, spans, server } = await application();
  await expect(contract.evaluateTransaction('Read')).rejects.toThrow('no peers');
  server.forceShutdown();
  await expect(contract.evaluateTransaction('Read')).rejects.toThrow(/UNAVAILABLE|CANCELLED/);
  expect(spans().map(({ attributes }) => attributes['fabric.gateway.responded'])).toEqual([true, false]);
});

it('does not record data that stands in place of a function', async () => {
  const { contract, spans } = await application();
  await expect(contract.evaluateTransaction('{"pin":1}')).rejects.toThrow('no peers');
  expect(spans()[0]!.attributes).not.toHaveProperty(['fabric.chaincode.function']);
});

it.each(['登记', 'पंजीकरण', 'set_owner'])('records the function %s', async (name) => {
  const { contract, spans } = await application();
  await expect(contract.evaluateTransaction(name)).rejects.toThrow('no peers');
  expect(spans()[0]!.attributes).toHaveProperty(['fabric.chaincode.function'], name);
});

it.each(['onStart', 'onEnd'] as const)('completes a call although the SDK throws in %s', async (hook) => {
  const { contract, processor } = await application();
  vi.spyOn(processor, hook).mockImplementation(() => {
    throw new Error('broken');
  });
  await expect(contract.evaluateTransaction('Read')).rejects.toThrow('no peers');
});

it('passes on requests that it cannot decode, and records the validation code', async () => {
  const { call, spans } = await application();
  const empty = built(new gateway.SubmitRequest(), (one) => one.setPreparedTransaction(new common.Envelope()));
  expect(await call('Submit', empty, (bytes) => bytes)).toBeNull();
  await call('CommitStatus', new gateway.SignedCommitStatusRequest(), (bytes) =>
    gateway.CommitStatusResponse.deserializeBinary(bytes),
  );
  expect(spans().map(({ attributes }) => attributes['fabric.transaction.validation_code'])).toEqual([
    undefined,
    'MVCC_READ_CONFLICT',
  ]);
});

it('gives a submission the names of its proposal without decoding the transaction', async () => {
  const { call, contract, spans } = await application();
  const proposal = contract.newProposal('Transfer');
  await expect(proposal.endorse()).rejects.toThrow('failed to endorse');
  const request = built(new gateway.SubmitRequest(), (one) => one.setTransactionId(proposal.getTransactionId()));
  await call('Submit', request, (bytes) => bytes);
  expect(spans()[1]!.attributes).toMatchObject({
    'fabric.transaction.creator': 'Org1MSP/client',
    'fabric.chaincode.function': 'Transfer',
  });
});

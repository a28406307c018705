import { once } from 'node:events';
import { afterEach, expect, it } from 'vitest';
import { NodeTracer } from '#node/tracing/nodeTracer.ts';
import type { RecordFields } from '#node/tracing/recordLines.ts';
import { FtlFields, RECORD_VERSION } from '#trace/record/record.ts';
import { basic } from '../endorser/endorserNetwork.ts';
import { GatewayBed, type GatewayBedOptions } from './gatewayBed.ts';

const open: GatewayBed[] = [];
afterEach(async () => {
  for (const bed of open.splice(0)) {
    await bed[Symbol.asyncDispose]();
  }
});

async function start(options: GatewayBedOptions): Promise<GatewayBed> {
  const bed = await GatewayBed.start(options);
  open.push(bed);
  return bed;
}

it('records a transaction from the client to the commit status', async () => {
  const records: RecordFields[] = [];
  const self = { id: 'Org1MSP/peer0', kind: 'peer', msp: 'Org1MSP', name: 'peer0' } as const;
  const tracer = new NodeTracer({ writer: { self, record: (make) => void records.push(make().fields) } });
  const bed = await start({ tracer });
  bed.network.install('basic', basic);
  await bed.contract().submitTransaction('put', 'a');
  await bed.contract().evaluateTransaction('get', 'a');
  const client = { msp: 'Org1MSP', name: 'user1@Org1MSP' };
  expect(records).toMatchObject([
    { point: 'gateway.endorse', function: 'put', sender: client, receiver: self },
    {
      point: 'endorse.caller',
      creator: client,
      sender: self,
      receiver: { msp: 'Org2MSP', address: bed.other.endpoint },
    },
    { point: 'endorse.result', status: 200, receiver: { msp: 'Org2MSP' } },
    { point: 'gateway.submit', sender: self, receiver: { kind: 'orderer', address: 'orderer0:7050' } },
    { point: 'gateway.submit', stage: 'response', status: 200 },
    { point: 'gateway.commit_status', sender: client, receiver: self, code: 'VALID' },
    { point: 'gateway.evaluate', stage: 'request', sender: self, receiver: { msp: 'Org1MSP' } },
    { point: 'gateway.evaluate', stage: 'response', status: 200 },
  ]);

  records.length = 0;
  bed.network.install('basic', basic, (stub) => basic({ ...stub, args: ['put', 'a', 'other'] }));
  await expect(bed.contract().submitTransaction('put', 'a', 'one')).rejects.toThrow('failed to collect');
  bed.network.install('basic', basic);
  bed.orderers.set('orderer0:7050', () => ({ isAccepted: false, status: 503, message: 'no leader' }));
  await expect(bed.contract().submitTransaction('put', 'a')).rejects.toThrow('no orderers');
  expect(records.filter(({ point, error }) => point === 'endorse.mismatch' || error !== undefined)).toMatchObject([
    {
      point: 'endorse.mismatch',
      endorsers: [{ msp: 'Org1MSP' }, { msp: 'Org2MSP' }],
      difference: { type: 'write value mismatch', namespace: 'basic', key: 'a', initial: 'one', invoked: 'other' },
    },
    { point: 'gateway.endorse', stage: 'failed' },
    { point: 'gateway.submit', stage: 'failed', status: 503, error: 'no leader' },
    { point: 'gateway.submit', stage: 'gave_up' },
  ]);
  for (const fields of records) {
    FtlFields.parse({ version: RECORD_VERSION, ...fields });
  }
});

it('waits for an endorser no longer than the configured timeout', async () => {
  const bed = await start({ endorsementTimeoutMs: 100 });
  bed.network.install('basic', async ({ invocation: { signal } }) => {
    await once(signal, 'abort');
    throw new Error('cancelled');
  });
  const failed = await bed
    .contract()
    .evaluateTransaction('get')
    .catch((error: unknown) => error);
  expect(failed).toMatchObject({
    details: [
      { mspId: 'Org1MSP' },
      { mspId: 'Org2MSP', message: 'rpc error: code = DeadlineExceeded desc = context deadline exceeded' },
    ],
  });
});

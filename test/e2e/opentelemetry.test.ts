import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { traceIdOf } from '#trace/record/record.ts';
import type { ReceivedSpan } from '../kit/opentelemetry/exportRequest.ts';
import { JAEGER, RunningJaeger } from '../kit/opentelemetry/jaeger.ts';
import { grpcReceiver, httpReceiver } from '../kit/opentelemetry/otlpReceiver.ts';
import { tlsMaterial } from '../kit/organization/tlsMaterial.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { importInto, storeIn } from '../kit/processes/importedStore.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { needs } from '#test/kit/setup/needs.ts';

const RECORDING = fileURLToPath(new URL('../../localnet/recording', import.meta.url));
/** `test/vectors/golden/valid-gateway.json`. */
const TX = '6678443104cabf40c0dc3ffe772f9bcce05e2d0932caad86e68bf990d00baa1e';
const TRACE = traceIdOf('mychannel', TX);
/** The recording has one more transaction, which is in no block, so FTL keeps waiting for that block. */
const WITH_BLOCKS = 248;

/** Each span as `service: name (offset in µs, duration in µs)`, below its parent. */
type Tree = { readonly [span: string]: Tree };
const EXPECTED: Tree = {
  'mychannel: basic CreateAsset (0, 535984)': {
    'mychannel: endorse (0, 6490)': {
      'peer0.org1.example.com: ProcessProposal (0, 4436)': {},
      'peer1.org2.example.com: ProcessProposal (4616, 1874)': {},
    },
    'mychannel: order (8819, 502563)': { 'orderer1.example.com: Broadcast (8819, 969)': {} },
    'mychannel: deliver (511382, 17210)': {
      'peer1.org2.example.com: receive block (517502, 2295)': {
        'peer0.org2.example.com: receive block (522604, 1291)': {},
      },
      'peer1.org1.example.com: receive block (518646, 0)': {
        'peer0.org1.example.com: receive block (527958, 634)': {},
      },
      'peer0.org3.example.com: receive block (84638182, 0)': {},
    },
    'mychannel: commit (528592, 7392)': {
      'peer1.org2.example.com: commit block (525117, 7000)': {},
      'peer0.org2.example.com: commit block (527678, 6000)': {},
      'peer1.org1.example.com: commit block (532098, 3000)': {},
      'peer0.org1.example.com: commit block (532984, 3000)': {},
      'peer0.org3.example.com: commit block (84826632, 7000)': {},
    },
  },
};
const STARTED_AT = Date.parse('2026-11-21T00:20:46.879Z') * 1000 + 365;

type Placed = Pick<ReceivedSpan, 'spanId' | 'parentId' | 'name' | 'start' | 'end'> & { readonly service: unknown };

function treeOf(spans: readonly Placed[], parentId = ''): Tree {
  return Object.fromEntries(
    spans
      .filter((span) => span.parentId === parentId)
      .map(({ spanId, service, name, start, end }) => [
        `${String(service)}: ${name} (${start - STARTED_AT}, ${end - start})`,
        treeOf(spans, spanId),
      ]),
  );
}

const placed = (spans: readonly ReceivedSpan[]): Placed[] =>
  spans
    .filter(({ traceId }) => traceId === TRACE)
    .map(({ spanId, parentId, name, start, end, resource }) => ({
      spanId,
      parentId,
      name,
      start,
      end,
      service: resource['service.name'],
    }));
const firstSpans = (spans: readonly ReceivedSpan[]) => spans.filter(({ parentId }) => parentId === '');

let folder: string;
let store: string;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'ftl-opentelemetry-'));
  store = storeIn(folder);
  await importInto(folder, [join(RECORDING, 'logs'), join(RECORDING, 'blocks')]);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const send = (...options: string[]) => runFtl(['traces', '--store', store, '--send', '--text', TX, ...options]);
const SENT = { status: 0, stdout: 'Sent 1 trace.\n', stderr: '' };

describe('exporting transactions as spans', () => {
  it('ftl start sends each span once, also after rejections and a restart', async () => {
    await using receiver = await httpReceiver();
    const config = {
      publicUrl: 'https://ftl.example.com',
      otlpExport: receiver.url,
      otlpExportCompression: 'gzip',
      store: `sqlite:${join(folder, 'started.db')}`,
      networks: { trade: { logs: [join(RECORDING, 'logs/*')], blocks: [join(RECORDING, 'blocks')] } },
    };
    writeFileSync(join(folder, 'ftl.yaml'), JSON.stringify(config));
    const start = () =>
      spawnServing(['start', '--config', join(folder, 'ftl.yaml')], {
        environment: { FTL_OTLP_EXPORT_HEADERS: 'X-Scope-OrgID=fabric%20one' },
      });
    receiver.respond(400);
    const before = start();
    try {
      await expect.poll(() => receiver.headers()['x-scope-orgid']).toBe('fabric one');
      const read = async (path: string) => (await fetch(`${await before.url}/../${path}`)).text();
      await expect
        .poll(async () => JSON.parse(await read('healthz')) as unknown)
        .toMatchObject({ status: 'OK', failed_checks: [{ component: 'network trade: otlp-export' }] });
      expect(await read('metrics')).toContain('ftl_otlp_export_failing{network="trade"} 1');
    } finally {
      await before.end();
    }
    expect(receiver.spans).toEqual([]);
    receiver.respond(200);
    const ftl = start();
    try {
      await expect.poll(() => firstSpans(receiver.spans).length).toBeGreaterThanOrEqual(WITH_BLOCKS);
      const metrics = await (await fetch(`${await ftl.url}/../metrics`)).text();
      expect(metrics).toMatch(/^ftl_otlp_export_traces_total\{network="trade"\} \d+$/m);
    } finally {
      await ftl.end();
    }
    expect(treeOf(placed(receiver.spans))).toEqual(EXPECTED);
    expect(new Set(receiver.spans.map(({ traceId, spanId }) => traceId + spanId)).size).toBe(receiver.spans.length);
    expect(firstSpans(receiver.spans).find(({ traceId }) => traceId === TRACE)).toMatchObject({
      resource: { 'fabric.network.name': 'trade' },
      attributes: {
        'fabric.transaction.id': TX,
        'fabric.transaction.creator': 'Org1MSP/User1@org1.example.com',
        'fabric.transaction.validation_code': 'VALID',
        'fabric.endorsers': ['Org1MSP/peer0.org1.example.com', 'Org2MSP/peer1.org2.example.com'],
        'ftl.url': `https://ftl.example.com/networks/trade/trace/mychannel/${TX}`,
      },
    });
  });

  it('ftl traces --send keeps gRPC messages within the server’s size limit', async () => {
    await using receiver = await grpcReceiver({ maxBytes: 3000 });
    writeFileSync(join(folder, 'headers'), 'Authorization=Bearer%20secret\n');
    const headers = ['--otlp-export-headers-file', join(folder, 'headers')];
    expect(await send('--otlp-export', receiver.url, '--otlp-export-protocol', 'grpc', ...headers)).toMatchObject(SENT);
    expect(treeOf(placed(receiver.spans))).toEqual(EXPECTED);
    expect(receiver.headers()['authorization']).toBe('Bearer secret');
  });

  it('ftl traces --send names a rejected transaction, sends the others and exits with 1', async () => {
    await using receiver = await httpReceiver();
    const sendMany = () =>
      runFtl(['traces', '--store', store, '--send', '--function', 'CreateAsset', '--otlp-export', receiver.url]);
    receiver.reject(TRACE);
    const { status, stdout, stderr } = await sendMany();
    expect(firstSpans(receiver.spans).length).toBeGreaterThan(1);
    expect([status, stdout]).toEqual([1, `Sent ${firstSpans(receiver.spans).length} traces.\n`]);
    expect(stderr).toMatch(new RegExp(`^error: transaction ${TX} was rejected. .*400 Bad Request\n$`));
    receiver.respond(400);
    expect(await sendMany()).toMatchObject({
      status: 1,
      stdout: '',
      stderr: `ftl: Cannot send spans to ${receiver.url}/v1/traces: 400 Bad Request\n`,
    });
  });

  it('sends spans over HTTPS with a client certificate', async () => {
    const tls = tlsMaterial();
    await using receiver = await httpReceiver(tls);
    const files = { ca: tls.ca, certificate: tls.client.cert, key: tls.client.key };
    const options = Object.entries(files).flatMap(([name, text]) => {
      writeFileSync(join(folder, `${name}.pem`), text);
      return [`--otlp-export-${name}`, join(folder, `${name}.pem`)];
    });
    expect(await send('--otlp-export', receiver.url, ...options)).toMatchObject(SENT);
    expect(treeOf(placed(receiver.spans))).toEqual(EXPECTED);
  });

  it('sends spans to a real Jaeger, which shows the expected tree', needs('JAEGER_BIN'), async () => {
    await using jaeger = await RunningJaeger.start(JAEGER!, folder);
    expect(await send('--otlp-export', jaeger.otlp)).toMatchObject(SENT);
    await expect.poll(async () => treeOf(await jaeger.trace(TRACE))).toEqual(EXPECTED);
    expect(await jaeger.services()).toContain('peer0.org1.example.com');
  });
});

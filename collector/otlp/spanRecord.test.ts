import { JsonTraceSerializer } from '@opentelemetry/otlp-transformer';
import type { Attributes, Tracer } from '@opentelemetry/api';
import { describe, expect, it } from 'vitest';
import { OPTIONS } from '#app/config/options.ts';
import { recordSpans } from '#test/kit/collector/otlpRig.ts';
import { TraceRecord } from '#trace/record/record.ts';
import { AttributeReader, TextBudget } from './attributes.ts';
import { CalledChannels, MAX_CALLED_CHANNELS } from './calledChannels.ts';
import { OTLP_DEFAULTS } from './otlpOptions.ts';
import { RequestRecords } from './requestRecords.ts';
import { sentSpans } from './sentSpans.ts';

const reader = new AttributeReader({ ...OTLP_DEFAULTS, omittedAttributes: OPTIONS.otlpOmittedAttributes.fallback });

/** Returns the `ftl` fields of the records for the spans that an application creates. */
async function recorded(record: (tracer: Tracer) => void, resource: Record<string, string> = {}) {
  const found = new RequestRecords(OTLP_DEFAULTS.maxSpans, reader, new CalledChannels());
  const request = JsonTraceSerializer.serializeRequest(await recordSpans(record, { resource })) ?? new Uint8Array();
  for (const span of sentSpans(Buffer.from(request), 'json')) {
    found.add(span);
  }
  return found.records.map((stored) => TraceRecord.parse(stored.record).ftl);
}

const withAttributes = (attributes: Attributes) => recorded((tracer) => tracer.startSpan('x', { attributes }).end());

describe('the transaction of a span', () => {
  const [txId, other] = ['ab'.repeat(32), 'cd'.repeat(32)];

  it.each<[string, Attributes, object]>([
    ['FTL', { 'fabric.transaction.id': txId, 'fabric.channel': 'c1' }, { tx_id: txId, channel: 'c1' }],
    ['Go nodes', { 'fabric.tx_id': txId, 'fabric.channel_id': 'c1' }, { tx_id: txId, channel: 'c1' }],
    ['Java chaincode', { transaction_id: txId, channel_id: 'c1' }, { tx_id: txId, channel: 'c1' }],
    ['Go chaincode', { tx_id: txId, channel: 'c1' }, { tx_id: txId, channel: 'c1' }],
    ['several', { tx_id: other, 'fabric.transaction.id': txId }, { tx_id: txId }],
    ['a database', { transaction_id: '4711', channel: 'c1' }, {}],
    ['a channel of something else', { tx_id: txId, channel: '#sales' }, { tx_id: txId }],
    ['a text', { message: `submitted ${txId}`, 'fabric.tx_id': `transaction ${txId}` }, {}],
  ])('reads the transaction ID in the form used by %s', async (_, attributes, expected) => {
    const [{ tx_id, channel } = {}] = await withAttributes(attributes);
    expect({ ...(tx_id && { tx_id }), ...(channel && { channel }) }).toEqual(expected);
  });
});

it.each([
  ['http://ann.b:12/x@host', 'http://ann.b:***'],
  ['http://shop:81/a?to=a@b&token=1', 'http://shop:***'],
  ['http://shop:8080/users/a@b', 'http://shop:8080/users/a@b'],
])('stores the URL %s of a span as %s', async (url, stored) => {
  const [ftl] = await withAttributes({ 'url.full': url });
  expect(ftl?.span?.attributes).toEqual({ 'url.full': stored });
});

it('attributes with secrets and personal data are not stored', async () => {
  const [ftl] = await recorded(
    (tracer) =>
      tracer
        .startSpan('x', {
          attributes: {
            'http.request.header.authorization': ['Bearer 1'],
            'rpc.grpc.request.metadata.token': ['1'],
            'db.query.text': "SELECT * FROM users WHERE name = 'Ann'",
            'db.statement': 'SELECT 1',
            'url.full': 'https://ann:1@shop.example.com/a?token=1#b',
            'http.target': '/a?token=1',
            'enduser.id': 'ann',
            'app.DB_PASSWORD': '1',
            'http.route': '/a',
          },
        })
        .end(),
    { 'process.command_line': 'node app.js --key 1', 'host.name': 'shop-1' },
  );
  expect(ftl?.span).toMatchObject({ resource: { 'host.name': 'shop-1' } });
  expect(ftl?.span?.attributes).toEqual({
    'url.full': 'https://shop.example.com/a',
    'http.target': '/a',
    'http.route': '/a',
  });
  expect(ftl?.span?.truncated).toBeUndefined();
});

it.each<[string, (tracer: Tracer) => void]>([
  ['many attributes', (tracer) => tracer.startSpan('x').setAttributes(numbered(300)).end()],
  ['a long attribute', (tracer) => tracer.startSpan('x', { attributes: { text: '😀'.repeat(3000) } }).end()],
  ['a long name', (tracer) => tracer.startSpan('😀'.repeat(3000)).end()],
  [
    'long events',
    (tracer) => {
      const span = tracer.startSpan('x');
      for (let n = 0; n < 50; n++) {
        span.addEvent('e', { text: 'x'.repeat(4000) });
      }
      span.end();
    },
  ],
])('a span with %s is shortened and marked as such', async (_, record) => {
  const [{ span } = {}] = await recorded(record);
  expect(span?.truncated).toBe(true);
  const text = JSON.stringify(span);
  expect(text.length).toBeLessThan(80_000);
  expect(text.isWellFormed()).toBe(true);
});

function numbered(count: number): Attributes {
  return Object.fromEntries(Array.from({ length: count }, (_, n) => [`attribute ${n}`, n]));
}

it('omits an attribute whose name has a space or a separator, although the option reads that name as a list', () => {
  const omittedAttributes = ['card number', '姓名、电话'].flatMap(
    (text) => OPTIONS.otlpOmittedAttributes.list?.(text) ?? [],
  );
  const sent = ['card number', '姓名、电话', 'shop'].map((key) => ({ key, value: { stringValue: 'x' } }));
  const own = new AttributeReader({ ...OTLP_DEFAULTS, omittedAttributes });
  expect(own.read(sent, new TextBudget(1000))).toEqual({ shop: 'x' });
});

const objectOf = (key: string, value: object) => ({ kvlistValue: { values: [{ key, value }] } });

it('leaves out the parts of an object whose name is too long together with theirs', () => {
  const budget = new TextBudget(1000);
  const value = objectOf('k'.repeat(300), objectOf('part', { boolValue: true }));
  expect([reader.read([{ key: 'order', value }], budget), budget.truncated]).toEqual([{ order: '{}' }, true]);
});

it('rejects calls on further channels at the limit, but not calls on earlier channels or other spans', async () => {
  const call = {
    'fabric.gateway.operation': 'endorse',
    'fabric.gateway.address': 'peer:7051',
    'rpc.response.status_code': 'OK',
  };
  const spans = await recorded((tracer) => {
    const send = (channel: string, more: Attributes) => {
      const attributes = { 'fabric.transaction.id': 'ab'.repeat(32), 'fabric.channel': channel, ...more };
      tracer.startSpan('x', { attributes }).end();
    };
    for (let n = 0; n <= MAX_CALLED_CHANNELS; n++) {
      send(`c${n}`, call);
    }
    send('c0', call);
    send('other', {});
  });
  expect(spans.slice(MAX_CALLED_CHANNELS - 1).map(({ channel }) => channel)).toEqual(['c999', 'c0', 'other']);
});

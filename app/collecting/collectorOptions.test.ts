import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { loadOptions } from '#app/config/loadOptions.ts';
import type { OptionKey } from '#app/config/options.ts';
import { beatsListen, commonCollectorOptions, historyOptions, otlpListen } from './collectorOptions.ts';

const folder = mkdtempSync(join(tmpdir(), 'ftl-otlp-options-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function file(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

const listen = (flags: Partial<Record<OptionKey, unknown>>, environment = {}) =>
  otlpListen(loadOptions({ flags, environment }).options).otlp;

const certificate = {
  otlpCertificate: file('cert.pem', '-----BEGIN CERTIFICATE-----'),
  otlpKey: file('key.pem', '-----BEGIN PRIVATE KEY-----'),
};

const contentsOf = (flags: Partial<Record<OptionKey, unknown>>, environment = {}) =>
  commonCollectorOptions(loadOptions({ flags, environment }).options).contents;

describe('options of contents', () => {
  it('collects no contents unless a chaincode is named', () => {
    expect(contentsOf({ contentsMask: ['Owner'] })).toBeUndefined();
    expect(contentsOf({}, { FTL_CONTENTS: 'a,b' })).toMatchObject({ chaincodes: ['a', 'b'], maxValueBytes: 262_144 });
  });

  it.each(['basci:Owner', 'items[0].name', 'items.*.name', '$.Owner', 'a..b', 'basic:', 'basic: Owner'])(
    'refuses the mask %s, because it would mask nothing',
    (mask) => expect(() => contentsOf({ contents: ['basic'], contentsMask: [mask] })).toThrow(mask),
  );

  it('unmasks nothing by default, and refuses to unmask a field or a chaincode that is not collected', () => {
    const unmasked = (...contentsUnmask: string[]) => contentsOf({ contents: ['token'], contentsUnmask })?.unmasked;
    expect(contentsOf({ contents: ['token'] })?.unmasked).toEqual([]);
    expect(unmasked('token:numbers', 'large')).toEqual(['token:numbers', 'large']);
    expect(() => unmasked('Owner')).toThrow('must be numbers or large');
    expect(() => unmasked('tokne:numbers')).toThrow('names the chaincode tokne');
  });
});

describe('OTLP listen addresses', () => {
  it.each<[string, string, number, 'TLS' | 'plain text', object]>([
    ['127.0.0.1:4318', '127.0.0.1', 4318, 'plain text', {}],
    ['[::1]:4317', '::1', 4317, 'plain text', {}],
    ['http://0.0.0.0:4318', '0.0.0.0', 4318, 'plain text', { allowAnonymousSenders: true }],
    ['127.0.0.1:4318', '127.0.0.1', 4318, 'TLS', certificate],
    ['0.0.0.0:4318', '0.0.0.0', 4318, 'TLS', { ...certificate, otlpClientCa: certificate.otlpCertificate }],
    ['0.0.0.0:4318', '0.0.0.0', 4318, 'TLS', { ...certificate, otlpTokenFile: file('long', 'a'.repeat(16)) }],
    ['http://127.0.0.1:4318', '127.0.0.1', 4318, 'plain text', certificate],
  ])('parses %s as host %s, port %i, %s', (address, host, port, mode, more) => {
    const [found] = listen({ otlp: [address], ...more })?.listen ?? [];
    expect(found).toMatchObject({ host, port });
    expect(found?.tls === null ? 'plain text' : 'TLS').toBe(mode);
  });

  it.each<[string, object, RegExp]>([
    ['0.0.0.0:4318', {}, /--otlp-certificate and --otlp-key are required.*http:\/\/HOST:PORT/],
    ['https://127.0.0.1:4318', {}, /--otlp-certificate and --otlp-key are required/],
    ['0.0.0.0:4318', { otlpClientCa: certificate.otlpCertificate }, /must be set together/],
    ['0.0.0.0:4318', certificate, /--otlp-token-file.*--otlp-client-ca.*--allow-anonymous-senders/],
    // Client certificates do not protect an address without TLS.
    ['http://[::]:4318', { ...certificate, otlpClientCa: certificate.otlpCertificate }, /--allow-anonymous-senders/],
    ['4318', {}, /"4318" is not a valid address for OTLP. Use HOST:PORT/],
    ['http://127.0.0.1:4318/v1/traces', {}, /not a valid address/],
    ['127.0.0.1:4318', { otlpTokenFile: file('short', '1234\n') }, /at least 16 characters/],
  ])('rejects %s with %o and says how to fix it', (address, more, message) => {
    expect(() => listen({ otlp: [address], ...more })).toThrow(message);
  });
});

const beats = (flags: object) => beatsListen(loadOptions({ flags, environment: {} }).options).beats;

describe('Beats listen addresses', () => {
  const tls = { beatsCertificate: certificate.otlpCertificate, beatsKey: certificate.otlpKey };

  it.each([
    { beats: 'tcp://127.0.0.1:5044' },
    { beats: '0.0.0.0:5044', ...tls, beatsClientCa: tls.beatsCertificate },
    { beats: 'tcp://0.0.0.0:5044', allowAnonymousSenders: true },
  ])('accepts %o', (flags) => {
    expect(beats(flags)?.port).toBe(5044);
  });

  it.each([
    { beats: '0.0.0.0:5044', ...tls },
    { beats: 'tcp://0.0.0.0:5044', ...tls, beatsClientCa: tls.beatsCertificate },
  ])('refuses %o, which anybody could send to, and names both remedies', (flags) => {
    expect(() => beats(flags)).toThrow(/--beats-client-ca.*--allow-anonymous-senders/);
  });
});

it('reads the OTLP token from the environment or a file', () => {
  const token = '0123456789abcdef';
  const otlp = ['127.0.0.1:4318'];
  expect(listen({ otlp }, { FTL_OTLP_TOKEN: token })?.token).toBe(token);
  expect(listen({ otlp, otlpTokenFile: file('token', `${token}\n`) })?.token).toBe(token);
  expect(listen({ otlp })?.token).toBeNull();
});

it('uses separate tokens for OTLP logs and for application spans', () => {
  const logsToken = '0123456789abcdef';
  expect(listen({ otlp: ['127.0.0.1:4318'] }, { FTL_OTLP_LOGS_TOKEN: logsToken })).toMatchObject({
    token: null,
    logsToken,
  });
});

const sinceOf = (since: string) =>
  historyOptions(loadOptions({ flags: { since }, environment: {} }).options.since, '', Date.UTC(2026, 1, 2)).since;

describe('--since', () => {
  it.each(['2026-01-31', '2026-01-31T08:00:00+08:00', '2d'])('accepts %s', (text) => {
    expect(sinceOf(text)).toBe(Date.UTC(2026, 0, 31));
  });

  it('refuses a day that does not exist, and one in the future', () => {
    expect(() => sinceOf('2025-02-30')).toThrow('a date such as');
    expect(() => sinceOf('2026-02-03')).toThrow('in the future');
  });
});

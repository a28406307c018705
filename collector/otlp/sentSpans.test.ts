import { afterEach, expect, it, vi } from 'vitest';
import { wideRequests } from '#test/kit/collector/wideOtlpRequests.ts';
import { sentSpans } from './sentSpans.ts';

const REFUSAL = expect.objectContaining({ message: expect.stringMatching(/too many|larger than|nesting/) });
const isJson = ({ contentType }: { readonly contentType: string }) => contentType === 'application/json';
const count = (body: Buffer, encoding: 'json' | 'protobuf') => sentSpans(body, encoding).reduce((sum) => sum + 1, 0);
const withSpan = (span: string) => Buffer.from(`{"resourceSpans":[{"scopeSpans":[{"spans":[${span}]}]}]}`);

afterEach(() => vi.restoreAllMocks());

it.each(wideRequests(2_100_000).filter(isJson))('refuses millions of parts without parsing them, $name', ({ body }) => {
  const bytes = body();
  const parse = vi.spyOn(JSON, 'parse');
  expect(() => count(bytes, 'json')).toThrow(REFUSAL);
  expect(parse).not.toHaveBeenCalled();
});

it.each(wideRequests(201_000).filter(({ name }) => /: (spans|resources|scopes)$/.test(name)))(
  'refuses more than 200,000 parts as too large, $name',
  (request) => {
    expect(() => count(request.body(), isJson(request) ? 'json' : 'protobuf')).toThrow(
      expect.objectContaining({ code: 'too_large' }),
    );
  },
);

it('refuses a resource of more than 1 MiB in protobuf', () => {
  const { body } = wideRequests(600_000).find(({ name }) => name === 'protobuf: attributes of a resource')!;
  expect(() => count(body(), 'protobuf')).toThrow('A resource is larger than 1 MiB');
});

it('does not count brackets and commas within texts, also after an escaped quote', () => {
  expect(count(withSpan(JSON.stringify({ name: `\\"${'[,'.repeat(1_100_000)}\\` })), 'json')).toBe(1);
});

it('refuses more than a million messages in protobuf, although each span is small enough', () => {
  const { body } = wideRequests(1_100_000).find(({ name }) => name === 'protobuf: events of many spans')!;
  expect(() => count(body(), 'protobuf')).toThrow('too many attributes, events and links');
});

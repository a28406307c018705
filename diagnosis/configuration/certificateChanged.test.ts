import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { textNames } from '#test/kit/trace/stubTimeline.ts';
import { isoOf } from '../signals/time.ts';
import { certificateChanges } from './certificateChanged.ts';

const day = (n: number) => isoOf(n * 86_400_000);
const PEER = {
  msp: 'A',
  name: 'p',
  identity: 'A/p',
  role: 'peer',
  use: 'identity',
  subject: 'CN=p',
  issuer: 'CN=ca,O=a',
  notAfter: day(100),
};
const seen = (n: number, fields: object = {}) => ({
  ...PEER,
  seenAt: day(n),
  notBefore: day(n),
  fingerprint: `${n}`,
  ...fields,
});
const both = (n: number, fields: object = {}) => [seen(n, fields), seen(1, fields)];
const findingsOf = (all: object[]) => certificateChanges(all.map((one) => stub(one)));

test.for<[string, object[], ...string[]]>([
  ['a renewal 90 days early is ordinary', both(10), 'info changed new certificate sameIssuer previousValid'],
  ['an earlier one is notable', both(9), 'warning changed new certificate sameIssuer previousValid'],
  [
    'a client may renew at any time',
    both(9, { role: 'client' }),
    'info changed new certificate sameIssuer previousValid',
  ],
  [
    'an expired certificate is not called valid',
    both(100, { use: 'tls' }),
    'info changed new tlsCertificate sameIssuer',
  ],
  [
    'another issuer is notable',
    [seen(1), seen(100, { issuer: 'CN=b' })],
    'warning changed new certificate otherIssuer',
  ],
  ['a new root is notable', both(100, { role: 'ca', issuer: 'CN=p' }), 'warning changed new certificate ca selfSigned'],
  ['renewals are reported together', [...both(50), seen(100)], 'info changed new certificate sameIssuer renewed'],
  [
    'an older certificate does not replace the current one',
    [seen(1), seen(100, { notBefore: day(0), issuer: 'CN=b' }), seen(101)],
    'warning changed older certificate otherIssuer',
    'info changed new certificate sameIssuer',
  ],
  [
    'one of the same age does',
    [seen(1), seen(100, { notBefore: day(1), issuer: 'CN=b' }), seen(101, { issuer: 'CN=b' })],
    'warning changed new certificate otherIssuer',
    'info changed new certificate sameIssuer',
  ],
  ['servers may share a name', both(1, { use: 'tls' })],
  ['CAs differ by their subject', [seen(1, { role: 'ca' }), seen(2, { role: 'ca', subject: 'CN=q' })]],
  ['other holders differ by their identity', [seen(1), seen(2, { identity: 'A/q' })]],
])('%s', ([, certificates, ...expected]) => {
  expect(findingsOf(certificates).map(({ severity, text }) => `${severity} ${textNames(text)}`)).toEqual(expected);
});

test.for<[object, object]>([
  [{}, { identities: ['A/p'], search: { participant: 'A/p', from: day(10) } }],
  [
    { role: 'ca', identity: null },
    { identities: [], search: null },
  ],
  [{ name: null }, { identities: [] }],
])('links only to a holder that has an identity (%j)', ([fields, expected]) => {
  expect(findingsOf(both(10, fields))).toMatchObject([expected]);
});

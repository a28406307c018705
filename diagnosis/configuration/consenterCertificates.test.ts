import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { DAY_MS } from '#base/timeUnits.ts';
import { consenterCertificates } from './consenterCertificates.ts';

const END = 100 * DAY_MS;
const check = (consenters: object[], now = 0) =>
  consenterCertificates(stub({ consenters }), stub({ channel: 'c', now }));
const WRONG = { address: 'o:1', name: 'o', msp: 'A', tls_only_for: [] };

test.for<[number, ...string[]]>([[70 * DAY_MS], [70 * DAY_MS + 1, 'expires'], [END, 'expires'], [END + 1, 'expired']])(
  'reports a certificate from 30 days before its end: at %i',
  ([now, ...names]) => {
    expect(
      check([{ not_after: new Date(END).toISOString() }], now).map(({ sentences, firstSeenAt }) => [
        sentences[0]!.id,
        Date.parse(firstSeenAt!),
      ]),
    ).toEqual(names.map((name) => [`consenterCertificate.${name}`, 70 * DAY_MS]));
  },
);

test.for<[string, object[], object]>([
  ['the only consenter', [WRONG], { severity: 'info', subject: 'o', identities: ['A/o'], organizations: ['A'] }],
  ['a namesake of another organisation', [WRONG, { name: 'o', msp: 'B' }], { severity: 'warning', subject: 'o' }],
  ['a shared name', [WRONG, { name: 'o', msp: 'A' }], { subject: 'o:1', identities: [] }],
  ['a missing name', [{ ...WRONG, name: undefined }], { subject: 'o:1' }],
  ['an unknown organisation', [{ ...WRONG, msp: undefined }], { identities: [], organizations: [] }],
])('names the owner of a wrong certificate, given %s', ([, consenters, expected]) => {
  expect(check(consenters)).toMatchObject([expected]);
});

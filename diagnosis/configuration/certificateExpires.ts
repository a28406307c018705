import { DAY_MS } from '#base/timeUnits.ts';
import { dayOf } from '#base/timestamps.ts';
import type { ProbedNode } from '#trace/record/probe.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { NOTICE_DAYS } from './kinds.ts';
import { type NetworkFinding, networkFinding } from './networkFinding.ts';

const TEXTS = defineTexts('certificateExpires', {
  expires: ['{node} presents a TLS certificate that expires on {day}.', '{node} 出示的 TLS 证书将于 {day} 过期。'],
});

/** A certificate that already fails the handshake is an incident instead. */
export function expiringCertificate({ id, msp, answers }: ProbedNode, now: number): NetworkFinding | [] {
  const certificate = answers.find(({ question, outcome }) => question === 'tls' && outcome !== 'failed')?.certificate;
  if (certificate === undefined || Date.parse(certificate.not_after) - now >= NOTICE_DAYS * DAY_MS) {
    return [];
  }
  return networkFinding('certificate_expires', [id, certificate.fingerprint], {
    sentences: [TEXTS.expires({ node: { node: id }, day: dayOf(certificate.not_after) })],
    subject: id,
    identities: [id],
    organizations: msp === null ? [] : [msp],
  });
}

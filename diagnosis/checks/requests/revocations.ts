import { defineTexts } from '#trace/texts/templates.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { Check } from '../check.ts';
import { episodesOfCause, type Errors, namedCause, refusalEnd } from './namedCause.ts';
import { isForbidden, reportedCauses } from './reportedCauses.ts';
import { isRevokedBy, type Revocation } from '#trace/topology/revocations.ts';
import { EFFECT_MS } from '../../signals/changeEffects.ts';

const TEXTS = defineTexts('incident.revocation', {
  title: ['The revoked certificate of {client} was used', '使用了 {client} 已被吊销的证书'],
  revokedIn: ['Block {block} revoked the certificate of {client}', '区块 {block} 吊销了 {client} 的证书'],
  sentence: ['{text}.', '{text}。'],
});

/** Finds a revoked certificate that is still in use. */
export const revocation: Check = (signals) => {
  const { timeline } = signals;
  const all = reportedCauses(signals, 'certificate_revoked');
  return episodesOfCause(timeline, all, ({ kind }) => kind, endOf).map((episode) =>
    namedCause(timeline, episode, {
      area: 'certificates',
      severity: 'warning',
      fitOfOthers: (transaction) => (isForbidden(transaction) ? 'by_time' : null),
      ...aboutHolder(timeline, episode.errors),
    }),
  );
};

/** The revocations that were in force at the first error. */
const revocationsAt = ({ evidence }: Timeline, [first]: Errors) =>
  evidence.network.revocations().filter((one) => Date.parse(one.at) <= first!.report.at && first!.at < liftedAt(one));

const liftedAt = ({ lifted }: Revocation): number => (lifted === null ? Infinity : Date.parse(lifted.at));

/** The refusals also end when the revocations are lifted, unless they continue afterwards. */
function endOf(timeline: Timeline, errors: Errors, overdueMs: number) {
  const [at, last] = [Math.max(...revocationsAt(timeline, errors).map(liftedAt)), errors.at(-1)!.report.at];
  const lifted = at < Infinity && last <= at + EFFECT_MS ? { at: Math.max(at, last), holdsAt: at + EFFECT_MS } : null;
  return refusalEnd(timeline, errors, overdueMs) ?? lifted;
}

/** The holder is known if the errors name it, or only one certificate was revoked by then. */
function aboutHolder(timeline: Timeline, errors: Errors) {
  const revocations = revocationsAt(timeline, errors);
  const before = timeline.evidence.certificates.flatMap((one) => {
    const revoked = revocations.find((entry) => isRevokedBy(one, entry));
    return revoked === undefined ? [] : { msp: one.msp, name: one.name, revoked };
  });
  const named = before.filter(
    ({ msp, name }) =>
      name !== null &&
      errors.some(({ report }) => report.refused === `${msp}/${name}` || report.message.includes(name)),
  );
  const [certificate, ...others] = named.length > 0 ? named : before;
  // Several certificates of one identity still identify the holder, because a CA revokes them together.
  const isAlike = ({ msp, name, revoked }: (typeof others)[number]) =>
    msp === certificate?.msp && name === certificate.name && revoked.block === certificate.revoked.block;
  if (certificate?.name == null || !others.every(isAlike)) {
    return null;
  }
  const client = `${certificate.msp}/${certificate.name}`;
  const { block, at } = certificate.revoked;
  const text = TEXTS.revokedIn({ block, client: { client } });
  return {
    nodes: [client],
    title: TEXTS.title({ client: { client } }),
    details: [TEXTS.sentence({ text })],
    evidence: [{ at: Date.parse(at), node: null, text, records: [] }],
  };
}

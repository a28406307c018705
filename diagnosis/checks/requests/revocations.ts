import { defineTexts } from '#trace/texts/templates.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { Check } from '../check.ts';
import { episodesOfCause, type Errors, namedCause } from './namedCause.ts';
import { isForbidden, reportedCauses } from './reportedCauses.ts';

const TEXTS = defineTexts('incident.revocation', {
  title: ['The revoked certificate of {client} was used', '使用了 {client} 已被吊销的证书'],
  revokedIn: ['Block {block} revoked the certificate of {client}', '区块 {block} 吊销了 {client} 的证书'],
  sentence: ['{text}.', '{text}。'],
});

/** Finds a revoked certificate that is still in use. */
export const revocation: Check = (signals) => {
  const { timeline } = signals;
  return episodesOfCause(timeline, reportedCauses(signals, 'certificate_revoked'), ({ kind }) => kind).map((episode) =>
    namedCause(timeline, episode, {
      area: 'certificates',
      severity: 'warning',
      fitOfOthers: (transaction) => (isForbidden(transaction) ? 'by_time' : null),
      ...aboutHolder(timeline, episode.errors),
    }),
  );
};

/** The holder is known if the errors name it, or only one certificate was revoked by then. */
function aboutHolder({ evidence }: Timeline, errors: Errors) {
  const before = evidence.certificates.filter(
    ({ revoked }) => revoked !== undefined && Date.parse(revoked.at) <= errors[0]!.report.at,
  );
  const named = before.filter(
    ({ msp, name }) =>
      name !== null &&
      errors.some(({ report }) => report.refused === `${msp}/${name}` || report.message.includes(name)),
  );
  const [certificate, ...others] = named.length > 0 ? named : before;
  // Several certificates of one identity still identify the holder, because a CA revokes them together.
  const isAlike = ({ msp, name, revoked }: (typeof others)[number]) =>
    msp === certificate?.msp && name === certificate.name && revoked?.block === certificate.revoked?.block;
  if (certificate?.name == null || !others.every(isAlike)) {
    return null;
  }
  const client = `${certificate.msp}/${certificate.name}`;
  const { block, at } = certificate.revoked!;
  const text = TEXTS.revokedIn({ block, client: { client } });
  return {
    nodes: [client],
    title: TEXTS.title({ client: { client } }),
    details: [TEXTS.sentence({ text })],
    evidence: [{ at: Date.parse(at), node: null, text, records: [] }],
  };
}

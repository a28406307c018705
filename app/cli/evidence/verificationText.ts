import type { Authority } from '#evidence/verify/authorities.ts';
import type { ProofStatus } from '#evidence/verify/report.ts';
import { authorityName } from '#evidence/verify/exporterCertificate.ts';
import type { Verification } from '#evidence/verify/verifyEvidence.ts';
import { terminalText } from '#base/terminalText.ts';

const HEADINGS: Readonly<Record<ProofStatus, string>> = {
  failed: 'WRONG',
  proved: 'Proved by hashes and signatures',
  stated: 'Stated, but not proved',
  missing: 'Missing',
};
const IF_GENUINE = ', if the CA certificates below are genuine';
const IF_ORDERERS = ' and the CAs that act for the orderers belong to the ordering service';
const MARKS: Readonly<Record<ProofStatus, string>> = { failed: '✘', proved: '✔', stated: '·', missing: '?' };

const RESULTS: Readonly<Record<Verification['result'], string>> = {
  correct: "Nothing in the file is wrong, and nothing is missing. The exporter's statements remain unproved.",
  incomplete: 'Nothing in the file is wrong, but something is missing.',
  wrong: 'The file is WRONG. Do not rely on it.',
};

/** Cleans text from the evidence file. In a terminal that wraps, runs of spaces and a check mark could imitate a report line. */
const inert = (text: string): string => text.replaceAll(/[\p{Zs}\u2800\u3164]+/gu, ' ').replaceAll(/[✔✓☑✅]/gu, '?');

/** @param isTrustGiven the user has named certificates or blocks to trust */
export function verificationText(verification: Verification, isTrustGiven: boolean): string {
  const { statements, authorities, subject, createdAt, exporter, result } = verification;
  const about =
    subject.kind === 'transaction'
      ? `transaction ${subject.txId}`
      : [
          verification.transactions === 1 ? '1 transaction' : `${verification.transactions} transactions`,
          ...(subject.kind === 'organization' ? [`of ${subject.msp}`] : []),
          ...(subject.channel === undefined ? [] : [`on ${subject.channel}`]),
          ...(subject.kind === 'key' ? [`with key ${subject.key} of ${subject.namespace}`] : []),
          ...(subject.kind === 'period' && subject.containing !== undefined
            ? [`with the value ${subject.containing}`]
            : []),
          ...(subject.kind === 'statement' ? [`in the statement of an account of ${subject.namespace}`] : []),
          ...(subject.kind === 'key' || subject.from === undefined ? [] : [`from ${subject.from}`]),
          ...(subject.kind === 'key' || subject.to === undefined ? [] : [`until ${subject.to}`]),
        ].join(' ');
  const lines = [
    inert(`Evidence about ${about}, exported ${createdAt} by ${exporterText(exporter)}`),
    'This is how the exporter describes the file. It is not a result of the check.',
  ];
  for (const status of ['failed', 'proved', 'stated', 'missing'] as const) {
    const here = statements.filter((one) => one.verdict === status);
    if (here.length > 0) {
      const condition = status === 'proved' && !isTrustGiven && authorities.length > 0 ? conditionOf(authorities) : '';
      lines.push('', `${HEADINGS[status]}${condition}`, ...here.map(({ text }) => `  ${MARKS[status]} ${inert(text)}`));
    }
  }
  if (authorities.length > 0) {
    lines.push('', 'The proofs depend on these CA certificates', ...authorities.flatMap(authorityLines));
    if (authorities.some(({ trust }) => trust === 'unconfirmed')) {
      lines.push(
        isTrustGiven
          ? '  Compare the fingerprints marked ? with those that the organisations publish.'
          : "  Compare the fingerprints (SHA-256) with those that you get from the organisations, and ask which CAs are the orderers'. Or use --trust.",
      );
    }
  }
  lines.push('', RESULTS[result]);
  return `${lines.map((line) => terminalText(line)).join('\n')}\n`;
}

const conditionOf = (authorities: readonly Authority[]): string =>
  `${IF_GENUINE}${authorities.some(({ actsForOrderers }) => actsForOrderers) ? IF_ORDERERS : ''}`;

function exporterText({ key, certificate, vouchedBy }: Verification['exporter']): string {
  if (certificate === null) {
    return `the holder of key ${key}`;
  }
  return vouchedBy === null
    ? `the holder of key ${key}, who claims to be “${certificate}”; no CA of the channel or of --trust vouches for this certificate`
    : `${certificate}. ${authorityName(vouchedBy)} vouches for this certificate`;
}

const TRUST: Readonly<Record<Authority['trust'], string>> = {
  confirmed: '✔ you trust it',
  vouched: '✔ named in a configuration signed by orderers that you trust',
  unconfirmed: '? only this file says that it belongs to the organisation',
};

function authorityLines({ msp, name, fingerprint, trust, actsForOrderers }: Authority): readonly string[] {
  return [
    `  ${inert(msp)}  ${inert(name ?? '(no name)')}  ${fingerprint}`,
    `    ${TRUST[trust]}`,
    ...(actsForOrderers ? ['    ! acts for the orderers: holders of its certificates signed the blocks'] : []),
  ];
}

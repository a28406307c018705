import type { X509Certificate } from 'node:crypto';
import { ArchiveReader } from '../archive/archiveReader.ts';
import { EvidenceError } from '../evidenceError.ts';
import {
  caseOf,
  DERIVED_RECORDS,
  keyOf,
  LIMITS,
  MANIFEST,
  type Manifest,
  type Part,
  README,
  STATEMENT,
  TRACES,
} from '../format.ts';
import { Authorities, type Authority } from './authorities.ts';
import type { ExporterAuthority, VouchingConfiguration } from './exporterCertificate.ts';
import { FileCertificates } from './fileCertificates.ts';
import { PartReader } from './partReader.ts';
import { readManifest } from './readManifest.ts';
import { Report, type Statement } from './report.ts';
import { StatementCheck } from './statement/statementCheck.ts';
import { isTrustGiven, NO_TRUST, type Trust } from './trust.ts';
import { type ChannelModules, type KnownTransaction, verifyChannel } from './verifyChannel.ts';
import { reportExporterName, verifyExporterSignature } from './verifyExporter.ts';
import { verifyManifest } from './verifyManifest.ts';
import { verifyRecords } from './verifyRecords.ts';
import { verifyTraces } from './verifyTraces.ts';

/** Only `statements` marked `proved` are proved. `subject`, `createdAt` and `transactions` repeat what the exporter says. */
export interface Verification {
  /** `wrong`: the file contradicts itself. `incomplete`: nothing is wrong, but the file lacks what a proof needs. */
  readonly result: 'correct' | 'incomplete' | 'wrong';
  readonly subject: Manifest['subject'];
  readonly createdAt: string;
  readonly exporter: {
    /** SHA-256 of the public key. */
    readonly key: string;
    /** Subject of the certificate; null if the key has none. Anybody can create one with any name. */
    readonly certificate: string | null;
    /** The CA that makes the subject more than a claim; null if no CA of the channel or of the user vouches for the certificate. */
    readonly vouchedBy: ExporterAuthority | null;
  };
  readonly transactions: number;
  readonly statements: readonly Statement[];
  /** The CAs on which the proofs rest. */
  readonly authorities: readonly Authority[];
}

export interface VerifyOptions {
  readonly trust?: Trust;
  readonly onProgress?: (done: number, total: number) => void;
}

/**
 * Checks an evidence file without any other source. The exporter may have written every byte of it, so proofs start from blocks, seals and
 * certificates. The manifest only says what to compare with them.
 * @throws EvidenceError if the file is not an evidence file that this program can read
 */
export async function verifyEvidence(
  path: string,
  { trust = NO_TRUST, onProgress }: VerifyOptions = {},
): Promise<Verification> {
  using archive = await ArchiveReader.open(path);
  const report = new Report();
  const { manifest, certificate } = await signedManifest(archive, path, report);
  const { parts, subject, createdAt } = manifest;
  const ofKind = (...kinds: Part['kind'][]): Part[] => parts.filter(({ kind }) => kinds.includes(kind));
  let done = 0;
  const reader = new PartReader(archive, report, () => onProgress?.(++done, parts.length));
  const authorities = new Authorities();
  const certificates = new FileCertificates(parts, trust, report);

  verifyManifest(manifest, archive.names, report);
  for (const part of ofKind('certificate')) {
    const pem = await reader.bytes(part, LIMITS.certificateBytes);
    if (pem !== null) {
      certificates.add(pem, part);
    }
  }
  const { known, configurations } = await verifyChannels({
    manifest,
    reader,
    report,
    trust,
    authorities,
    certificates,
    statement: await StatementCheck.of(manifest, reader, report),
  });
  certificates.reportUnrelated();
  const exporter = reportExporterName(certificate, configurations, trust, report);
  for (const part of ofKind('records')) {
    await verifyRecords(reader.lines(part), part, certificates, report);
  }
  for (const part of ofKind('traces')) {
    await verifyTraces(reader.lines(part), manifest, known, report);
  }
  for (const part of ofKind('derived_records', 'readme')) {
    await reader.skip(part);
  }
  reportClaims(manifest, trust, report);

  const { statements, result } = report;
  const isWrong = result === 'wrong';
  return {
    result,
    subject,
    createdAt,
    exporter: { key: manifest.exporter.key, ...exporter, ...(isWrong && { vouchedBy: null }) },
    transactions: known.size,
    statements,
    authorities: isWrong ? [] : authorities.list,
  };
}

async function signedManifest(
  archive: ArchiveReader,
  path: string,
  report: Report,
): Promise<{ readonly manifest: Manifest; readonly certificate: X509Certificate | null }> {
  const bytes = await archive.read(MANIFEST, LIMITS.manifestBytes);
  if (bytes === null) {
    throw new EvidenceError('not_evidence', `${path} is a ZIP file, but not an FTL evidence file.`);
  }
  const manifest = readManifest(bytes);
  return { manifest, certificate: await verifyExporterSignature(archive, bytes, manifest.exporter, report) };
}

async function verifyChannels(modules: ChannelModules): Promise<{
  /** By `keyOf`. */
  readonly known: ReadonlyMap<string, KnownTransaction>;
  readonly configurations: readonly VouchingConfiguration[];
}> {
  const { parts, transactions } = modules.manifest;
  const chainParts = parts.filter(({ kind }) => kind === 'block' || kind === 'headers');
  const partsOf = Map.groupBy(chainParts, ({ channel = '' }) => channel);
  const listedOf = Map.groupBy(transactions, ({ channel }) => channel);
  const known = new Map<string, KnownTransaction>();
  const configurations: VouchingConfiguration[] = [];
  for (const channel of new Set([...listedOf.keys(), ...partsOf.keys()])) {
    const listed = listedOf.get(channel);
    // Refuse a channel without listed transactions, because it could only serve to bring in the CAs of its configuration.
    if (listed === undefined) {
      modules.report.fail('other_subject', `The file has blocks of ${channel}, but lists none of its transactions.`);
      continue;
    }
    const verified = await verifyChannel(channel, listed, partsOf.get(channel) ?? [], modules);
    for (const [txId, transaction] of verified.transactions) {
      known.set(keyOf({ channel, txId }), transaction);
    }
    if (verified.latest !== null && modules.manifest.exporter.certificate !== null) {
      configurations.push(verified.latest);
    }
  }
  return { known, configurations };
}

/** Names everything in the file that is not proved. */
function reportClaims({ subject, missing }: Manifest, trust: Trust, report: Report): void {
  for (const { what, text } of missing) {
    // Skip the exporter's notes about missing blocks, because the verifier checks for itself which blocks are there.
    if (what !== 'block') {
      report.add('missing', what, `The exporter says: ${text}`);
    }
  }
  if (!isTrustGiven(trust)) {
    report.add(
      'stated',
      'no_trust',
      "Only this file says which CAs belong to the organisations, and who orders the channel. An exporter can invent a whole network, and an organisation can write a ledger with its genuine CA. The proofs hold only if the CA certificates are genuine, each CA that acts for the orderers belongs to the channel's ordering service, and no orderer invented the configuration. Use --trust.",
    );
  } else if (trust.certificates.length > 0) {
    report.add(
      'stated',
      'trusted_ca',
      'A CA certificate does not say who orders the channel, or how many orderers must sign. Every certificate of a CA that you trust counts as an orderer unless it names another role. To rule this out, trust only the first block of the channel.',
    );
  }
  if (subject.kind === 'key') {
    report.add('stated', 'not_complete', 'Nothing shows that no other transactions wrote the key.');
  } else if (caseOf(subject) !== undefined) {
    report.add(
      'stated',
      'not_complete',
      'The exporter chose the transactions of the case. This check does not look for the value in them, and nothing shows that no other transactions contain it.',
    );
  } else if (subject.kind === 'statement') {
    report.add(
      'stated',
      'not_complete',
      "Nothing shows that the account had no other transfers, so its totals and closing balances are the exporter's word.",
    );
    report.add(
      'stated',
      'statement',
      `The organisations beside the names of accounts in ${STATEMENT} are the exporter's word, because an account's ID names none.`,
    );
    if ((subject.from ?? subject.to) !== undefined) {
      report.add(
        'stated',
        'client_times',
        `Blocks have no timestamp, so it is the exporter's word that the period consists of blocks ${subject.firstBlock} to ${subject.lastBlock}.`,
      );
    }
  } else if (subject.kind !== 'transaction') {
    if ((subject.from ?? subject.to) !== undefined) {
      report.add(
        'stated',
        'client_times',
        'Blocks have no timestamp, so a transaction is assigned to the period by the timestamp that its client signed. A client can choose any time.',
      );
    }
    if (subject.channel === undefined) {
      report.add('stated', 'channels', 'Nothing shows that the network has no channels besides the ones in the file.');
    }
  }
  report.add(
    'stated',
    'trace',
    `Everything that is not listed as proved is the exporter's word: the time of the export, ${README}, ${DERIVED_RECORDS}, and in ${TRACES} the states, times, paths through the network and findings.`,
  );
}

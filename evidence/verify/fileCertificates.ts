import { MspError } from '#fabric/msp/mspError.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { EvidenceError } from '../evidenceError.ts';
import { certificatePrefix, type Part } from '../format.ts';
import { type Configuration, type Signer, signerOf } from './authorities.ts';
import type { ChannelProof } from './channelProof.ts';
import type { Report } from './report.ts';
import { invalidReason } from './transactionSignatures.ts';
import type { Trust } from './trust.ts';

/** Certificates of nodes stay in memory, and each is checked with each configuration. */
const MAX_NODE_CERTIFICATES = 1000;

/**
 * What the configurations say about a certificate:
 * - `unknown`: none of them names its organisation;
 * - `foreign`: they name its organisation, and none of its CAs issued it;
 * - `withdrawn`: a CA issued it, but the last configuration of a channel does not accept it, for example because it was revoked;
 * - `member`: a CA issued it, and it is accepted.
 */
export type Membership = 'unknown' | 'foreign' | 'withdrawn' | 'member';

/** A certificate that a node may have signed records with. */
export interface NodeCertificate {
  readonly identity: IdentityView;
  membership: Membership;
  /** Lists its CA as the basis of a proof. */
  restOn: () => void;
}

interface Finding {
  readonly configuration: number;
  readonly isIssued: boolean;
  /** Null if the configuration does not accept the certificate. */
  readonly signer: Signer | null;
}

/** The files of the kind `certificate`. Each must belong to a signer in the file. */
export class FileCertificates {
  readonly #report: Report;
  readonly #trust: Trust;
  /** `MSP/name` of the nodes whose records are in the file. */
  readonly #nodeIds: ReadonlySet<string>;
  readonly #nodes = new Map<NodeCertificate, Finding[]>();
  /** The names of certificates that have signed nothing so far, by MSP ID and fingerprint. */
  readonly #unrelated = new Map<string, string>();

  constructor(parts: readonly Part[], trust: Trust, report: Report) {
    this.#report = report;
    this.#trust = trust;
    this.#nodeIds = new Set(parts.filter(({ kind }) => kind === 'records').map(({ msp, node }) => `${msp}/${node}`));
  }

  /** @throws EvidenceError `too_large` */
  add(pem: Uint8Array, { path, msp = '' }: Part): void {
    const identity = IdentityView.of(msp, pem);
    if (identity.pem !== Buffer.from(pem).toString()) {
      this.#report.fail('bad_certificate', `${path} is not a certificate.`);
      return;
    }
    if (!path.startsWith(certificatePrefix(msp, nameIn(identity)))) {
      this.#report.fail('wrong_path', `${path} contains the certificate of ${idOf(identity)}.`);
    }
    if (!this.#nodeIds.has(idOf(identity))) {
      this.#unrelated.set(keyOf(identity), idOf(identity).slice(0, 200));
    } else if (
      this.#nodes.set({ identity, membership: 'unknown', restOn: () => {} }, []).size > MAX_NODE_CERTIFICATES
    ) {
      throw new EvidenceError('too_large', `The file has more than ${MAX_NODE_CERTIFICATES} certificates of nodes.`);
    }
  }

  ofNode(id: string): readonly NodeCertificate[] {
    return [...this.#nodes.keys()].filter(({ identity }) => idOf(identity) === id);
  }

  noteBlock(block: BlockView): void {
    this.#note(() => block.signers);
  }

  noteTransaction(envelope: EnvelopeView): void {
    this.#note(() => [envelope.creator]);
    this.#note(() => envelope.transaction.action.endorsers);
  }

  noteConfiguration({ block: configuration, bundle }: Configuration): void {
    for (const [{ identity: view }, findings] of this.#nodes) {
      const msp = bundle.mspManager.msp(view.mspId);
      if (msp === null) {
        continue;
      }
      try {
        const identity = msp.identityOf(view);
        msp.authorities.memberChain(identity.certificate);
        const signer = invalidReason(identity) === null ? signerOf(identity, bundle, this.#trust) : null;
        findings.push({ configuration, isIssued: true, signer });
      } catch (error) {
        if (!(error instanceof MspError)) {
          throw error;
        }
        findings.push({ configuration, isIssued: false, signer: null });
      }
    }
  }

  /** Decides the membership of the nodes' certificates. Call it after a channel's last block, when its valid configurations are known. */
  finishChannel(proof: ChannelProof): void {
    for (const [certificate, all] of this.#nodes) {
      const findings = all.splice(0).filter(({ configuration }) => proof.identifiesSigners(configuration));
      const last = findings.at(-1);
      if (last === undefined || certificate.membership === 'withdrawn') {
        continue;
      }
      const { configuration, signer } = last;
      if (signer !== null) {
        certificate.membership = 'member';
        certificate.restOn = proof.basisOf(configuration).bind(null, [signer]);
      } else if (findings.some(({ isIssued }) => isIssued)) {
        certificate.membership = 'withdrawn';
      } else if (certificate.membership === 'unknown') {
        certificate.membership = 'foreign';
      }
    }
  }

  /** Call it after the last block. */
  reportUnrelated(): void {
    for (const name of this.#unrelated.values()) {
      this.#report.fail('unrelated_certificate', `The certificate of ${name} signed nothing in this file.`);
    }
  }

  #note(read: () => readonly (IdentityView | null)[]): void {
    try {
      for (const identity of this.#unrelated.size === 0 ? [] : read()) {
        this.#unrelated.delete(identity === null ? '' : keyOf(identity));
      }
    } catch (error) {
      if (!(error instanceof ProtoError)) {
        throw error;
      }
    }
  }
}

/** Nodes whose certificate has no common name use its fingerprint. */
const nameIn = ({ commonName, fingerprint }: IdentityView): string => commonName ?? fingerprint ?? '';
const idOf = (identity: IdentityView): string => `${identity.mspId}/${nameIn(identity)}`;
const keyOf = ({ mspId, fingerprint }: IdentityView): string => `${mspId}\0${fingerprint}`;

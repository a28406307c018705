import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { isConfigBlock } from '#fabric/validation/envelopeForm.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { pemBlocks } from '#fabric/crypto/pem.ts';
import { dialectOf, FABRIC_X_REFUSED } from '#fabric/protos/blockDialect.ts';
import { BlockView, MAX_BLOCK_BYTES } from '#fabric/protos/blockView.ts';
import { certificateDetails } from '#fabric/protos/certificateDetails.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { EvidenceError } from '../evidenceError.ts';
import { fileProblem } from '../fileProblem.ts';

/** The blocks and CA certificates that the user got directly from the organisations. */
export interface Trust {
  /** CA certificates. */
  readonly certificates: readonly Certificate[];
  /** Configuration blocks, usually block 0 of the channel. */
  readonly blocks: readonly BlockView[];
}

export const NO_TRUST: Trust = { certificates: [], blocks: [] };

/** Folders of an MSP with CA certificates. */
const CA_FOLDERS = ['cacerts', 'intermediatecerts'];

/**
 * Reads CA certificates (PEM), MSP folders and configuration blocks.
 * @throws EvidenceError `bad_trust`
 */
export function readTrust(paths: readonly string[]): Trust {
  const certificates: Certificate[] = [];
  const blocks: BlockView[] = [];
  for (const path of paths) {
    try {
      for (const file of filesOf(path)) {
        const bytes = contentOf(file);
        const found = certificatesIn(bytes);
        if (found.length > 0) {
          certificates.push(...found);
        } else {
          blocks.push(configurationIn(bytes));
        }
      }
    } catch (cause) {
      if (cause instanceof EvidenceError) {
        throw cause;
      }
      const problem = fileProblem(path, cause);
      // Any other kind of file fails to decode as a block, and the position of that failure would not help the user.
      const reason = cause instanceof ProtoError ? '' : `: ${(cause as Error).message}`;
      throw new EvidenceError(
        'bad_trust',
        problem === null
          ? `${path} is not a CA certificate (PEM), an MSP folder or a configuration block${reason || '.'}`
          : `--trust: ${problem}.`,
        { cause },
      );
    }
  }
  return { certificates, blocks };
}

export const isTrustGiven = ({ certificates, blocks }: Trust): boolean => certificates.length + blocks.length > 0;

/** Whether the user trusts a CA. */
export function isTrusted({ certificates }: Trust, authority: Certificate): boolean {
  return certificates.some((one) => isSameAuthority(one, authority));
}

/** A certificate may exist in two encodings, so key and name are compared. */
export function isSameAuthority(one: Certificate, other: Certificate): boolean {
  return (
    Buffer.compare(one.rawPublicKey, other.rawPublicKey) === 0 && Buffer.compare(one.rawSubject, other.rawSubject) === 0
  );
}

function filesOf(path: string): readonly string[] {
  if (!statSync(path).isDirectory()) {
    return [path];
  }
  const folder = existsSync(join(path, 'msp')) ? join(path, 'msp') : path;
  const files = CA_FOLDERS.map((name) => join(folder, name))
    .filter((one) => existsSync(one))
    .flatMap((one) => readdirSync(one).map((file) => join(one, file)));
  if (files.length === 0) {
    throw new Error(`it contains no folder ${CA_FOLDERS[0]}`);
  }
  return files;
}

/** Blocks are often kept compressed. */
function contentOf(file: string): Buffer {
  const bytes = readFileSync(file);
  const isGzip = bytes[0] === 0x1f && bytes[1] === 0x8b;
  return isGzip ? gunzipSync(bytes, { maxOutputLength: MAX_BLOCK_BYTES }) : bytes;
}

function certificatesIn(bytes: Uint8Array): Certificate[] {
  const found: Certificate[] = [];
  for (const block of pemBlocks(bytes)) {
    if (certificateDetails(block.bytes).key === 'SM2') {
      throw new EvidenceError(
        'bad_trust',
        '--trust: FTL cannot check signatures with SM2 keys. Give the first block of the channel instead of a certificate.',
      );
    }
    const certificate = Certificate.fromDer(block.bytes);
    if (!certificate.isCa) {
      throw new Error('it contains a certificate that does not belong to a CA');
    }
    found.push(certificate);
  }
  return found;
}

function configurationIn(bytes: Uint8Array): BlockView {
  const block = BlockView.fromBytes(bytes);
  if (dialectOf(block) === 'fabric_x') {
    throw new Error(`it is a block of ${FABRIC_X_REFUSED}`);
  }
  if (!isConfigBlock(block) || dialectOf(block) === null) {
    throw new Error('the block does not contain a configuration');
  }
  return block;
}

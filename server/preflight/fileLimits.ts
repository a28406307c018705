import { msp } from '@hyperledger/fabric-protos';
import { type DecodeLimits, type Excess, excessOfJson, excessOfProtobuf } from '#base/decodeLimits.ts';
import { tryOr } from '#base/tryOr.ts';
import type { ConfigGroup } from '#fabric/channel/configGroup.ts';
import type { ConfigUpdateEnvelope } from '#fabric/channel/configUpdate.ts';
import { type MspDefinition, readMspConfig } from '#fabric/msp/mspDefinition.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { ApiProblem } from '../http/problems.ts';
import { TEXTS } from './texts.ts';

/**
 * A configuration has about 250 fields per organisation, on 21 levels. The limits are checked here and not in Fabric's decoders, because
 * nodes must accept whatever Go Fabric accepts.
 */
const LIMITS: DecodeLimits = { maxParts: 50_000, maxDepth: 128 };
const MAX_SIGNATURES = 500;
/** Each signature is verified on its own copy of the update. */
const MAX_SIGNED_BYTES = 128 * 1024 * 1024;
/** Each certificate of an MSP is compared with the others, and a revoked serial number takes a hundred times its size in memory. */
const MSP_LIMITS = { msps: 200, certificatesOfMsp: 100, certificates: 2000, crlMebibytes: 2 } as const;

function refuse(excess: Excess | null): void {
  if (excess !== null) {
    const detail =
      excess === 'width' ? TEXTS.tooWide({ count: LIMITS.maxParts }) : TEXTS.tooDeep({ count: LIMITS.maxDepth });
    throw new ApiProblem('body_too_large', { detail });
  }
}

/** @throws ApiProblem `body_too_large` */
export function limitedProtobuf(bytes: Uint8Array): Uint8Array {
  refuse(excessOfProtobuf(bytes, LIMITS));
  return bytes;
}

/** @throws ApiProblem `body_too_large` */
export function limitedJson(text: string): string {
  refuse(excessOfJson(Buffer.from(text), LIMITS));
  return text;
}

/** @throws ApiProblem `body_too_large` */
export function checkSignatureLimit({ configUpdate, signatures }: ConfigUpdateEnvelope): void {
  const count = Math.min(MAX_SIGNATURES, Math.floor(MAX_SIGNED_BYTES / configUpdate.length));
  if (signatures.length > count) {
    throw new ApiProblem('body_too_large', { detail: TEXTS.tooManySignatures({ count }) });
  }
}

/** @throws ApiProblem `body_too_large` */
export function checkMspLimits(root: ConfigGroup): void {
  const values = mspValuesIn(root);
  // The validator reports an MSP that cannot be read, with its path.
  const msps = values.flatMap((value) => tryOr(() => readMspConfig(decodeMessage(msp.MSPConfig, value, 'MSP')), []));
  const certificates = msps.map(countCertificates);
  const crlBytes = sum(msps.flatMap(({ revocationLists }) => revocationLists.map(({ length }) => length)));
  if (
    values.length > MSP_LIMITS.msps ||
    certificates.some((count) => count > MSP_LIMITS.certificatesOfMsp) ||
    sum(certificates) > MSP_LIMITS.certificates ||
    crlBytes > MSP_LIMITS.crlMebibytes * 1024 * 1024
  ) {
    throw new ApiProblem('body_too_large', { detail: TEXTS.largeMsps(MSP_LIMITS) });
  }
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

function mspValuesIn({ groups, values }: ConfigGroup): Uint8Array[] {
  const own = values.get('MSP')?.value;
  // An update lists the values that it does not change without their contents.
  return [...(own?.length ? [own] : []), ...groups.values().flatMap(mspValuesIn)];
}

function countCertificates(of: MspDefinition): number {
  const lists = [of.rootCerts, of.intermediateCerts, of.admins, of.tlsRootCerts, of.tlsIntermediateCerts, of.units];
  return sum(lists.map(({ length }) => length));
}

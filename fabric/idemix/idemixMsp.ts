import { hash } from 'node:crypto';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { LRUCache } from 'lru-cache';
import { BoundedMap } from '#base/boundedMap.ts';
import { importKey } from '#fabric/crypto/certificate.ts';
import { CryptoError } from '#fabric/crypto/cryptoError.ts';
import { DerReader } from '#fabric/crypto/der.ts';
import { isEcdsa, keyKind } from '#fabric/crypto/keys.ts';
import { decodePem } from '#fabric/crypto/pem.ts';
import { MspError } from '#fabric/msp/mspError.ts';
import type { MspVersion } from '#fabric/msp/mspVersion.ts';
import type { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { CURRENT_RULES, hasChecksOf, type RuleSet } from '#fabric/validation/ruleSets.ts';
import { IdemixIdentity, type IdemixIssuer } from './idemixIdentity.ts';
import { MSP_CONFIG, NEWER_CONFIG_FIELDS } from './messages.ts';
import { CURVE_ID } from './parameters.ts';
import { decode, type Message } from './schemaMessage.ts';
import type * as Setup from './setupProblem.ts';

const WHAT = 'msp.IdemixMSPConfig';
type MspConfig = Message<typeof MSP_CONFIG>;

/** Identities to cache with their verdict, which cannot change. Go verifies an identity's proof again for each principal. */
const IDENTITIES = 2_000;
/** Larger identities, which do not occur in practice, are not cached. */
const IDENTITY_BYTES = 4 * 1024;

/** Caches the setup results by digest of the MSP's configuration, because each channel update sets up all its MSPs again. */
const setups = new BoundedMap<string, string | null>(100);

/** A membership service provider (MSP) whose members have anonymous credentials (IBM/idemix, `Idemixmsp`). It only verifies. */
export class IdemixMsp implements IdemixIssuer {
  readonly mspId: string;
  readonly version: MspVersion;
  readonly rules: RuleSet;
  readonly issuerKey: Uint8Array;
  readonly revocationKey: Uint8Array;
  readonly epoch: bigint;
  readonly #identities = new LRUCache<string, IdemixIdentity>({ max: IDENTITIES });

  /**
   * Sets up the MSP with all of Fabric's checks.
   * @param bytes a serialised `msp.IdemixMSPConfig`
   * @throws MspError, ProtoError
   */
  constructor(bytes: Uint8Array, version: MspVersion, rules: RuleSet = CURRENT_RULES) {
    const config = decode(MSP_CONFIG, bytes, WHAT, rules);
    this.mspId = config.name;
    this.version = version;
    this.rules = rules;
    this.issuerKey = new Uint8Array(config.issuerKey);
    this.epoch = config.epoch;
    const isStrict = hasChecksOf(rules, '3.1.6');
    if (version === '1.0' || (version === '3.0' && !isStrict)) {
      const range = isStrict ? 'from V1_1 on' : 'from V1_1 to V2_0';
      throw new MspError(
        'unsupported_type',
        this.mspId,
        `Fabric accepts an Idemix MSP only with a channel capability ${range}`,
      );
    }
    if (isStrict) {
      decode(NEWER_CONFIG_FIELDS, bytes, WHAT);
      checkCurveAndEpoch(config);
    }
    this.revocationKey = revocationKeyOf(config);
    const digest = `${rules} ${hash('sha256', bytes, 'base64')}`;
    if (!setups.has(digest)) {
      setups.set(digest, issuerProblem(config, rules));
    }
    const problem = setups.get(digest) ?? null;
    if (problem !== null) {
      throw new MspError('bad_config', this.mspId, problem);
    }
  }

  /** @throws MspError */
  identityOf({ idBytes }: IdentityView): IdemixIdentity {
    if (idBytes.length > IDENTITY_BYTES) {
      return new IdemixIdentity(this, idBytes);
    }
    const key = Buffer.from(idBytes.buffer, idBytes.byteOffset, idBytes.byteLength).toString('latin1');
    let identity = this.#identities.get(key);
    if (identity === undefined) {
      // Copies the bytes, because a view would keep the whole block in memory.
      identity = new IdemixIdentity(this, new Uint8Array(idBytes));
      this.#identities.set(key, identity);
    }
    return identity;
  }
}

/** Fabric 3.1.6 has seven more curves and a second scheme (BBS+), which FTL does not verify. @throws MspError */
function checkCurveAndEpoch({ name, curveId, epoch }: MspConfig): void {
  if (curveId !== '' && curveId !== CURVE_ID) {
    throw new MspError(
      'unsupported_type',
      name,
      `FTL verifies Idemix only on the curve ${CURVE_ID}, not on ${JSON.stringify(curveId.slice(0, 50))}`,
    );
  }
  if (epoch < 0n) {
    throw new MspError('bad_config', name, `the epoch ${epoch} is negative`);
  }
}

/**
 * The only arithmetic on the calling thread, once for each key: a configuration is read synchronously, and only administrators can
 * introduce a new key. The library is loaded here, so that networks without Idemix never load it.
 */
function issuerProblem({ issuerKey, signer }: MspConfig, rules: RuleSet): string | null {
  const file = fileURLToPath(new URL('./setupProblem.ts', import.meta.url));
  return (createRequire(import.meta.url)(file) as typeof Setup).setupProblem(issuerKey, signer, rules);
}

/** The revocation authority's key as DER. @throws MspError */
function revocationKeyOf({ name, revocationKey }: MspConfig): Uint8Array {
  const problem = 'the revocation public key is not an ECDSA key in PEM';
  try {
    const reader = new DerReader(decodePem(revocationKey)?.bytes ?? new Uint8Array(0));
    const key = reader.done ? null : importKey(reader.next().raw);
    if (reader.done && key !== null && isEcdsa(keyKind(key))) {
      return key.export({ type: 'spki', format: 'der' });
    }
  } catch (cause) {
    throw cause instanceof CryptoError
      ? new MspError('bad_config', name, `${problem}: ${cause.message}`, { cause })
      : cause;
  }
  throw new MspError('bad_config', name, problem);
}

import type { msp } from '@hyperledger/fabric-protos';
import { sameBytes } from '#base/bytes.ts';
import { textOfError } from '#base/errorText.ts';
import { tryOr } from '#base/tryOr.ts';
import { IdemixMsp } from '#fabric/idemix/idemixMsp.ts';
import { MspError } from '#fabric/msp/mspError.ts';
import { idemixMspId, readMspConfig } from '#fabric/msp/mspDefinition.ts';
import { MspManager } from '#fabric/msp/mspManager.ts';
import type { MspVersion } from '#fabric/msp/mspVersion.ts';
import { X509Msp } from '#fabric/msp/x509Msp.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { CURRENT_RULES, OLDER_RULES, type RuleSet } from '#fabric/validation/ruleSets.ts';
import { ChannelError } from './channelError.ts';
import { type ConfigGroup } from './configGroup.ts';
import {
  APPLICATION_ORGANIZATION_VALUES,
  ORDERER_ORGANIZATION_VALUES,
  ORGANIZATION_VALUES,
  readValues,
} from './values.ts';

export interface Organization {
  /** Name of its group in the configuration; often, but not always, the MSP ID. */
  readonly name: string;
  readonly mspId: string;
}

export interface ApplicationOrganization extends Organization {
  readonly anchorPeers: readonly { readonly host: string; readonly port: number }[];
}

export interface OrdererOrganization extends Organization {
  /** `host:port`. */
  readonly endpoints: readonly string[];
}

export interface MspOptions {
  /**
   * Set by the tracer, which makes no claims about anonymous credentials. Idemix MSPs are then not set up, and their signatures do not
   * count.
   */
  readonly skipsIdemix?: boolean;
  /** Default: the current ones. */
  readonly rules?: RuleSet;
}

/** Collects the MSPs of a configuration while its organisations are read. */
export class MspCollector {
  /** Why the rules refuse an MSP that the older rules accept. It is set up by those, so that a ledger with it can be opened. */
  refusal: ChannelError | null = null;
  readonly #rules: RuleSet;
  readonly #version: MspVersion;
  readonly #skipsIdemix: boolean;
  readonly #configs = new Map<string, msp.MSPConfig>();
  readonly #certified: X509Msp[] = [];
  readonly #idemix = new Map<string, IdemixMsp | null>();

  constructor(version: MspVersion, { skipsIdemix = false, rules = CURRENT_RULES }: MspOptions = {}) {
    this.#rules = rules;
    this.#skipsIdemix = skipsIdemix;
    this.#version = version;
  }

  /**
   * Sets up an organisation's MSP. Two organisations may share one, but only with the same definition.
   * @returns the MSP ID
   * @throws ChannelError `bad_msp`
   */
  add(config: msp.MSPConfig | null, path: string): string {
    const element = `[Value] ${path}/MSP`;
    if (config === null) {
      throw new ChannelError('bad_msp', element, 'the organisation has no MSP');
    }
    const bytes = config.getConfig_asU8();
    let mspId: string;
    try {
      const found = idemixMspId(config) ?? readMspConfig(config);
      mspId = typeof found === 'string' ? found : found.mspId;
      const before = this.#configs.get(mspId);
      if (before?.getType() === config.getType() && sameBytes(before.getConfig_asU8(), bytes)) {
        return mspId;
      }
      if (typeof found === 'string') {
        this.#idemix.set(mspId, this.#skipsIdemix ? null : this.#idemixMsp(bytes, element));
      } else {
        this.#certified.push(new X509Msp(found, this.#version, this.#rules));
      }
    } catch (cause) {
      throw cause instanceof MspError || cause instanceof ProtoError
        ? new ChannelError('bad_msp', element, cause.message, { cause })
        : cause;
    }
    if (mspId === '') {
      throw new ChannelError('bad_msp', element, 'the MSP has no ID');
    }
    if (this.#configs.has(mspId)) {
      throw new ChannelError('bad_msp', element, `MSP ${mspId} has two different definitions`);
    }
    this.#configs.set(mspId, config);
    return mspId;
  }

  manager(): MspManager {
    return new MspManager(this.#certified, this.#idemix);
  }

  #idemixMsp(bytes: Uint8Array, element: string): IdemixMsp {
    try {
      return new IdemixMsp(bytes, this.#version, this.#rules);
    } catch (cause) {
      const older = tryOr(() => new IdemixMsp(bytes, this.#version, OLDER_RULES), null);
      if (older === null) {
        throw cause;
      }
      this.refusal ??= new ChannelError('bad_msp', element, textOfError(cause), { cause, isNewRule: true });
      return older;
    }
  }
}

export function readApplicationOrganization(
  name: string,
  group: ConfigGroup,
  path: string,
  msps: MspCollector,
): ApplicationOrganization {
  refuseSubgroups(group, path);
  const values = readValues(group, path, APPLICATION_ORGANIZATION_VALUES);
  return {
    name,
    mspId: msps.add(values.MSP, path),
    anchorPeers: (values.AnchorPeers?.getAnchorPeersList() ?? []).map((peer) => ({
      host: peer.getHost(),
      port: peer.getPort(),
    })),
  };
}

export function readOrdererOrganization(
  name: string,
  group: ConfigGroup,
  path: string,
  msps: MspCollector,
  options: { readonly endpointsAllowed: boolean },
): OrdererOrganization {
  refuseSubgroups(group, path);
  if (!options.endpointsAllowed && group.values.has('Endpoints')) {
    throw new ChannelError(
      'capability_order',
      `[Value] ${path}/Endpoints`,
      'endpoints of an organisation need channel capability V1_4_2',
    );
  }
  const values = readValues(group, path, ORDERER_ORGANIZATION_VALUES);
  return { name, mspId: msps.add(values.MSP, path), endpoints: values.Endpoints?.getAddressesList() ?? [] };
}

export function readConsortiumOrganization(
  name: string,
  group: ConfigGroup,
  path: string,
  msps: MspCollector,
): Organization {
  refuseSubgroups(group, path);
  return { name, mspId: msps.add(readValues(group, path, ORGANIZATION_VALUES).MSP, path) };
}

function refuseSubgroups(group: ConfigGroup, path: string): void {
  if (group.groups.size > 0) {
    throw new ChannelError('disallowed_group', `[Group] ${path}`, 'an organisation cannot contain groups');
  }
}

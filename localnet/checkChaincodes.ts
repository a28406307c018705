import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { type common, msp } from '@hyperledger/fabric-protos';
import { textOfError } from '#base/errorText.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { checkLabel } from '#node/chaincode/packages/chaincodePackage.ts';
import { checkCollections, checkNameAndVersion, staticCollections } from '#fabric/definitions/checkDefinition.ts';
import { parsePolicy } from '#fabric/policy/policyDsl.ts';
import { definitionRequest, labelOf, languageOf } from './deployChaincode.ts';
import type { ChaincodeLayout, Layout } from './layout.ts';
import { NetworkError } from './networkError.ts';

/**
 * Validates the chaincodes of a new network before it is created, so that the peers will not reject them later.
 * @param bundles of the channels, by name
 * @throws NetworkError `bad_layout`, with the place and the reason
 */
export function checkChaincodes(
  { organizations, channels, chaincodes }: Layout,
  bundles: ReadonlyMap<string, ChannelBundle>,
): void {
  for (const chaincode of chaincodes) {
    const { name, version, sequence, policy } = chaincode;
    const of = (key: string, check: () => void): void => {
      try {
        check();
      } catch (cause) {
        const reason = textOfError(cause);
        throw new NetworkError('bad_layout', `invalid layout:\n  chaincodes (${name}): ${key}: ${reason}`, { cause });
      }
    };
    of('version', () => {
      checkNameAndVersion(name, version);
      checkLabel(labelOf(chaincode));
    });
    of('sequence', () => {
      if (sequence !== 1) {
        throw new Error(`sequence is ${sequence}, but the first definition of a chaincode must have sequence 1`);
      }
    });
    of('path', () => checkFolder(chaincode));
    for (const channel of channels.filter((one) => chaincode.channels.includes(one.name))) {
      const bundle = bundles.get(channel.name) as ChannelBundle;
      const members = organizations.filter((one) => channel.organizations.includes(one.name));
      of('policy', () => checkPolicy(policy, bundle));
      of('collections', () => {
        const { definition } = definitionRequest(channel.name, chaincode, members);
        checkCollections(staticCollections(definition.collections), bundle.mspManager);
      });
    }
  }
}

/** @throws Error if the folder is not a chaincode that can run that way */
export function checkFolder({ path, run }: Pick<ChaincodeLayout, 'path' | 'run'>): void {
  if (path === null) {
    return;
  }
  if (!existsSync(path)) {
    throw new Error(`${path} does not exist`);
  }
  const language = languageOf(path);
  if (language !== 'node') {
    if (run === 'service') {
      const what = language === 'java' ? 'Java chaincode' : 'a Go module';
      throw new Error(`${path} is ${what}, which only peers can build and start. Add \`run: peer\``);
    }
    return;
  }
  const file = join(path, 'package.json');
  if (!existsSync(file)) {
    throw new Error(
      `${path} has neither package.json, go.mod, pom.xml, build.gradle nor a jar, so it is not a chaincode`,
    );
  }
  const { main, scripts } = JSON.parse(readFileSync(file, 'utf8')) as {
    readonly main?: string;
    readonly scripts?: { readonly start?: string };
  };
  if (main !== undefined && (run === 'service' || scripts?.start?.startsWith('fabric-chaincode-node') === true)) {
    try {
      createRequire(file).resolve(join(path, main));
    } catch {
      throw new Error(
        `${path} has no main file ${main}. Build the chaincode first (TypeScript: npm install && npm run build)`,
      );
    }
  }
}

function checkPolicy(policy: string, bundle: ChannelBundle): void {
  if (policy.startsWith('/')) {
    if (bundle.policies.policy(policy) === null) {
      throw new Error(`channel ${bundle.channelId} has no policy ${policy}`);
    }
  } else if (policy !== '') {
    requireKnown(parsePolicy(policy), bundle);
  }
}

/** A policy with an unknown organisation could never be satisfied. */
function requireKnown(policy: common.SignaturePolicyEnvelope, { channelId, mspManager }: ChannelBundle): void {
  for (const principal of policy.getIdentitiesList()) {
    const mspId = msp.MSPRole.deserializeBinary(principal.getPrincipal_asU8()).getMspIdentifier();
    if (!mspManager.has(mspId)) {
      throw new Error(`channel ${channelId} has no organisation with MSP ID ${mspId}`);
    }
  }
}

import { msp } from '@hyperledger/fabric-protos';
import { elementsOf } from '#fabric/channel/configElements.ts';
import type { Config, ConfigGroup, ConfigPolicy } from '#fabric/channel/configGroup.ts';
import { rolePrincipal, signedByNOutOf } from '#fabric/policy/policyDsl.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';

/** Policies that no tool of Fabric writes, as serialised `common.SignaturePolicyEnvelope`s. */

export const ORG1_PEER = rolePrincipal('Org1MSP', 'peer');

export const outOf = (n: number, ...principals: msp.MSPPrincipal[]): Uint8Array =>
  signedByNOutOf(n, principals).serializeBinary();

export function combined(parts: readonly msp.MSPPrincipal[]): msp.MSPPrincipal {
  const list = new msp.CombinedPrincipal();
  list.setPrincipalsList([...parts]);
  const principal = new msp.MSPPrincipal();
  principal.setPrincipalClassification(msp.MSPPrincipal.Classification.COMBINED);
  principal.setPrincipal(list.serializeBinary());
  return principal;
}

export const withLevels = (levels: number, principal = ORG1_PEER): msp.MSPPrincipal =>
  levels === 0 ? principal : combined([withLevels(levels - 1, principal)]);

export const withParts = (count: number): msp.MSPPrincipal => combined(Array.from({ length: count }, () => ORG1_PEER));

const SIGNED_BY_FIRST = Uint8Array.of(8, 0);

const envelopeOf = (rule: Uint8Array, principal: msp.MSPPrincipal): Uint8Array =>
  new WireWriter().bytes(2, rule).bytes(3, principal.serializeBinary()).finish();

const anyOf = (rules: readonly Uint8Array[]): Uint8Array =>
  new WireWriter()
    .bytes(2, rules.reduce((list, rule) => list.bytes(2, rule), new WireWriter().number(1, 1)).finish())
    .finish();

/** Requires Org1's peer, inside this many lists. The generated classes could not encode that depth. */
export function nestedLists(levels: number): Uint8Array {
  let rule: Uint8Array = SIGNED_BY_FIRST;
  for (let level = 0; level < levels; level++) {
    rule = anyOf([rule]);
  }
  return envelopeOf(rule, ORG1_PEER);
}

/** Names an organisation with a very long ID so often that the policy's text would have a billion characters. */
export const repeatedName = (): Uint8Array =>
  envelopeOf(anyOf(Array.from({ length: 10_000 }, () => SIGNED_BY_FIRST)), rolePrincipal('x'.repeat(100_000), 'peer'));

/** The configuration with these signature policies in the group at this path. */
export function withPolicies(config: Config, path: readonly string[], added: Iterable<[string, Uint8Array]>): Config {
  const unknown = new Uint8Array(0);
  const policyOf = (value: Uint8Array): ConfigPolicy => ({
    version: 0,
    modPolicy: 'Admins',
    unknown,
    policy: { type: 1, value, unknown },
  });
  const change = (group: ConfigGroup, [name, ...rest]: readonly string[]): ConfigGroup =>
    name === undefined
      ? {
          ...group,
          policies: new Map([...group.policies, ...Array.from(added, ([key, one]) => [key, policyOf(one)] as const)]),
        }
      : { ...group, groups: new Map(group.groups).set(name, change(group.groups.get(name)!, rest)) };
  return { ...config, channelGroup: change(config.channelGroup!, path) };
}

export const withNegativeThreshold = (config: Config): Config =>
  withPolicies(config, ['Application', 'Org1MSP'], [['Endorsement', outOf(-1, ORG1_PEER)]]);

/** The configuration, filled with policies until it has this many elements. */
export function withElements(config: Config, count: number): Config {
  const policy = outOf(0);
  const length = count - elementsOf(config.channelGroup).size;
  return withPolicies(
    config,
    ['Application', 'Org1MSP'],
    Array.from({ length }, (_, n) => [`P${n}`, policy]),
  );
}

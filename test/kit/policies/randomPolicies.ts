import { parsePolicy } from '#fabric/policy/policyDsl.ts';
import type { PolicyRule } from '#trace/record/recordedNetwork.ts';
import type { Dice } from '../simulation/dice.ts';

export const MSPS = ['Org1MSP', 'Org2MSP', 'Org3MSP'] as const;

/** A signature policy, or the path of a policy of the channel. */
export type Policy = PolicyRule | string;

export const outOf = (n: number, ...parts: readonly (PolicyRule | string)[]): PolicyRule => ({
  n,
  rules: parts.map((part) => (typeof part === 'string' ? { principal: part } : part)),
});

const textOf = (rule: PolicyRule): string =>
  'principal' in rule ? `'${rule.principal}'` : `OutOf(${rule.n}, ${rule.rules.map(textOf).join(', ')})`;

/** A serialised `common.SignaturePolicyEnvelope`. */
export const ruleBytes = (rule: PolicyRule): Uint8Array => parsePolicy(textOf(rule)).serializeBinary();

const [A, B, C] = MSPS;

/** Fabric gives each endorsement to the first principal that accepts it, so these policies refuse some sets that seem to suffice. */
const GREEDY = [
  outOf(2, outOf(1, `${A}.peer`, `${B}.peer`), `${B}.peer`),
  outOf(2, `${A}.member`, `${A}.peer`),
  outOf(2, `${A}.member`, `${A}.admin`),
  outOf(2, outOf(1, outOf(2, `${A}.peer`, `${C}.peer`), `${B}.member`), `${C}.member`),
  outOf(2, outOf(2, `${A}.peer`, `${B}.peer`), `${B}.member`, `${C}.peer`),
];

function randomPrincipal(dice: Dice): string {
  return dice.chance(0.08)
    ? dice.pick([`${A}.admin`, `${C}.client`, `${B}.admin`])
    : `${dice.pick(MSPS)}.${dice.pick(['peer', 'member'])}`;
}

export function randomRule(dice: Dice, depth = 0): PolicyRule {
  if (depth === 0 && dice.chance(0.2)) {
    return dice.pick(GREEDY);
  }
  const parts = Array.from({ length: 1 + dice.below(3) }, () =>
    depth < 2 && dice.chance(0.25) ? randomRule(dice, depth + 1) : randomPrincipal(dice),
  );
  return outOf(1 + dice.below(dice.chance(0.7) ? Math.min(2, parts.length) : parts.length), ...parts);
}

export const APPLICATION = '/Channel/Application';

const REFERENCES = [
  `${APPLICATION}/Endorsement`,
  `${APPLICATION}/Endorsement`,
  `${APPLICATION}/LifecycleEndorsement`,
  `${APPLICATION}/Writers`,
  'Application/Endorsement',
  ...MSPS.map((msp) => `${APPLICATION}/${msp}/Endorsement`),
];

export const randomPolicy = (dice: Dice): Policy => (dice.chance(0.4) ? dice.pick(REFERENCES) : randomRule(dice));

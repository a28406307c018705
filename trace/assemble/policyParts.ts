import type { Identity } from '../record/identity.ts';
import type { PolicyRule } from '../record/recordedNetwork.ts';
import type { PolicyPart } from '../trace.ts';

/** Evaluates a signature policy like `evaluateRule`, and reports which endorsement counts for each part. */
export function partsOf(rule: PolicyRule, endorsers: readonly Identity[]): PolicyPart[] {
  return evaluate(simplified(rule), endorsers, 0, new Set());
}

/** The parts of an implicit meta policy: `required` of these rules, each evaluated with all endorsements. */
export function partsOfEach(
  required: number,
  rules: readonly PolicyRule[],
  endorsers: readonly Identity[],
): PolicyPart[] {
  const groups = rules.map((rule) => evaluate(simplified(rule), endorsers, 1, new Set()));
  const satisfied = groups.filter(([first]) => first?.satisfied === true).length >= required;
  return [{ depth: 0, required, satisfied }, ...groups.flatMap((parts) => (satisfied ? spareUnlessMet(parts) : parts))];
}

/** Adds the endorsers that count to `used`, unless the part is not satisfied. */
function evaluate(rule: PolicyRule, endorsers: readonly Identity[], depth: number, used: Set<string>): PolicyPart[] {
  if ('principal' in rule) {
    const endorser = endorsers.find((one) => !used.has(one.id) && matches(rule.principal, one));
    if (endorser === undefined) {
      return [{ depth, principal: rule.principal, satisfied: false }];
    }
    used.add(endorser.id);
    return [{ depth, principal: rule.principal, satisfied: true, endorser: endorser.id }];
  }
  const counted = new Set(used);
  const groups: PolicyPart[][] = [];
  let met = 0;
  for (const part of rule.rules) {
    // Once enough parts are satisfied, the remaining parts leave their endorsements for the rest of the policy.
    const trial = new Set(counted);
    const parts = evaluate(part, endorsers, depth + 1, trial);
    if (met < rule.n && parts[0]?.satisfied === true) {
      met++;
      for (const id of trial) {
        counted.add(id);
      }
      groups.push(parts);
    } else {
      groups.push(met < rule.n ? parts : parts.map(spare));
    }
  }
  const satisfied = met >= rule.n;
  if (satisfied) {
    for (const id of counted) {
      used.add(id);
    }
  }
  const parts = satisfied ? groups.flatMap(spareUnlessMet) : groups.flat();
  return [{ depth, required: rule.n, satisfied }, ...parts];
}

const spare = ({ depth, principal, required, satisfied }: PolicyPart): PolicyPart => ({
  depth,
  ...(principal !== undefined && { principal }),
  ...(required !== undefined && { required }),
  satisfied,
  spare: true,
});
const spareUnlessMet = (parts: PolicyPart[]): PolicyPart[] => (parts[0]?.satisfied === true ? parts : parts.map(spare));

/** Simplifies a group such as `OR('Org1MSP.peer')` to its only principal. */
function simplified(rule: PolicyRule): PolicyRule {
  if ('principal' in rule) {
    return rule;
  }
  const [only, ...others] = rule.rules;
  return rule.n === 1 && only !== undefined && others.length === 0
    ? simplified(only)
    : { n: rule.n, rules: rule.rules.map(simplified) };
}

/** Endorsers are peers, so they never match a `client` or `admin` principal. */
export function matches(principal: string, endorser: Identity): boolean {
  const dot = principal.lastIndexOf('.');
  const role = principal.slice(dot + 1);
  return endorser.msp === principal.slice(0, dot) && (role === 'peer' || role === 'member');
}

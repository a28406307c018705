import { common, msp } from '@hyperledger/fabric-protos';
import { evaluateExpression, type PolicyFunction, type Value } from './policyExpression.ts';
import { PolicyError } from './policyError.ts';

/** Longer texts are rejected. */
export const MAX_POLICY_TEXT = 64 * 1024;

export type PolicyRole = 'member' | 'admin' | 'client' | 'peer' | 'orderer';
const ROLES: readonly PolicyRole[] = ['member', 'admin', 'client', 'peer', 'orderer'];
const PRINCIPAL = /^([A-Za-z0-9.-]+)[.](admin|member|client|peer|orderer)$/;

/**
 * Parses a policy as `peer … --signature-policy` accepts it: `AND('Org1.member', OR('Org2.peer', 'Org3.peer'))`, `OutOf(2, 'A.admin',
 * 'B.admin', 'C.admin')`. The resulting message equals Fabric's byte for byte: principals are in the order in which calls end, and each
 * mention adds its own principal.
 *
 * Fabric evaluates the text three times, each time with the previous result, and so does this function. Nested quotes therefore have the
 * same meaning.
 * @throws PolicyError `syntax`, `too_complex`
 */
export function parsePolicy(text: string): common.SignaturePolicyEnvelope {
  if (text.length > MAX_POLICY_TEXT) {
    throw new PolicyError('too_complex', `the policy has ${text.length} characters`);
  }
  const first = asText(evaluateExpression(text, GATES), text);
  const second = asText(evaluateExpression(first, { outof: withContext }), text);
  const principals: msp.MSPPrincipal[] = [];
  const context = {};
  const rule = evaluateExpression(second, { outof: (args) => build(args, context, principals) }, { ID: context });
  if (!(rule instanceof common.SignaturePolicy)) {
    throw new PolicyError('syntax', `invalid policy string '${text}'`);
  }
  const envelope = new common.SignaturePolicyEnvelope();
  envelope.setVersion(0);
  envelope.setRule(rule);
  envelope.setIdentitiesList(principals);
  return envelope;
}

/** First pass: gates become `outof`. */
const outOf: PolicyFunction = (args) => {
  if (args.length < 2) {
    throw new PolicyError('syntax', `expected at least two arguments to NOutOf. Given ${args.length}`);
  }
  const [count, ...rest] = args;
  if (typeof count !== 'number' && typeof count !== 'string') {
    throw unexpectedType(count as Value);
  }
  const listed = rest.map((arg) => {
    if (typeof arg !== 'string') {
      throw unexpectedType(arg);
    }
    return quoted(arg);
  });
  return `outof(${[wholeNumber(count), ...listed].join(', ')})`;
};

const and: PolicyFunction = (args) => outOf([args.length, ...args]);
const or: PolicyFunction = (args) => outOf([1, ...args]);

const GATES: Readonly<Record<string, PolicyFunction>> = Object.fromEntries(
  [
    ['And', and],
    ['Or', or],
    ['OutOf', outOf],
  ].flatMap(([name, gate]) =>
    [name as string, (name as string).toLowerCase(), (name as string).toUpperCase()].map((form) => [form, gate]),
  ),
) as Readonly<Record<string, PolicyFunction>>;

/** Second pass: each `outof` gets the context as its first argument. */
const withContext: PolicyFunction = (args) => {
  const listed = args.map((arg) => {
    if (typeof arg === 'string') {
      return quoted(arg);
    }
    if (typeof arg === 'number') {
      return wholeNumber(arg);
    }
    throw unexpectedType(arg);
  });
  return `outof(${['ID', ...listed].join(', ')})`;
};

/** Third pass: creates rules and principals. */
function build(args: readonly Value[], context: object, principals: msp.MSPPrincipal[]): Value {
  if (args.length < 3) {
    throw new PolicyError('syntax', `at least 3 arguments expected, got ${args.length}`);
  }
  const [given, count, ...rest] = args;
  if (given !== context) {
    throw new PolicyError('syntax', `unrecognized type, expected the context, got ${typeName(given as Value)}`);
  }
  if (typeof count !== 'number') {
    throw new PolicyError('syntax', `unrecognized type, expected a number, got ${typeName(count as Value)}`);
  }
  const n = Math.trunc(count);
  if (n < 0 || n > rest.length + 1) {
    throw new PolicyError('syntax', `invalid t-out-of-n predicate, t ${n}, n ${rest.length}`);
  }
  const rules = rest.map((arg) => {
    if (arg instanceof common.SignaturePolicy) {
      return arg;
    }
    if (typeof arg !== 'string') {
      throw new PolicyError('syntax', `unrecognized type, expected a principal or a policy, got ${typeName(arg)}`);
    }
    principals.push(parsePrincipal(arg));
    return signedBy(principals.length - 1);
  });
  return nOutOf(n, rules);
}

/**
 * Parses `Org1MSP.peer` as a principal.
 * @throws PolicyError `syntax`
 */
export function parsePrincipal(text: string): msp.MSPPrincipal {
  const match = PRINCIPAL.exec(text);
  if (match === null) {
    throw new PolicyError('syntax', `error parsing principal ${text}`);
  }
  return rolePrincipal(match[1] as string, match[2] as PolicyRole);
}

export function rolePrincipal(mspId: string, role: PolicyRole): msp.MSPPrincipal {
  const mspRole = new msp.MSPRole();
  mspRole.setMspIdentifier(mspId);
  mspRole.setRole(ROLES.indexOf(role) as 0 | 1 | 2 | 3 | 4);
  const principal = new msp.MSPPrincipal();
  principal.setPrincipalClassification(msp.MSPPrincipal.Classification.ROLE);
  principal.setPrincipal(mspRole.serializeBinary());
  return principal;
}

export function signedBy(index: number): common.SignaturePolicy {
  const policy = new common.SignaturePolicy();
  policy.setSignedBy(index);
  return policy;
}

export function nOutOf(n: number, rules: readonly common.SignaturePolicy[]): common.SignaturePolicy {
  const list = new common.SignaturePolicy.NOutOf();
  list.setN(n);
  list.setRulesList([...rules]);
  const policy = new common.SignaturePolicy();
  policy.setNOutOf(list);
  return policy;
}

/** Requires a signature by this role in `n` of these MSPs (Fabric, `SignedByAnyMember` and similar functions: sorted by ID). */
export function signedByAny(role: PolicyRole, mspIds: readonly string[], n = 1): common.SignaturePolicyEnvelope {
  const principals = mspIds.toSorted().map((mspId) => rolePrincipal(mspId, role));
  return signedByNOutOf(n, principals);
}

export function signedByNOutOf(n: number, principals: msp.MSPPrincipal[]): common.SignaturePolicyEnvelope {
  const rules = principals.map((_, index) => signedBy(index));
  const envelope = new common.SignaturePolicyEnvelope();
  envelope.setRule(nOutOf(n, rules));
  envelope.setIdentitiesList(principals);
  return envelope;
}

/** Quotes a principal for the next evaluation pass. Any other text is left as it is, to be evaluated. */
function quoted(text: string): string {
  return PRINCIPAL.test(text) ? `'${text}'` : text;
}

function wholeNumber(value: number | string): string {
  return typeof value === 'string' ? value : String(Math.trunc(value));
}

function asText(value: Value, policy: string): string {
  if (typeof value !== 'string') {
    throw new PolicyError('syntax', `invalid policy string '${policy}'`);
  }
  if (value.length > MAX_POLICY_TEXT * 2) {
    throw new PolicyError('too_complex', `the policy has ${value.length} characters`);
  }
  return value;
}

function unexpectedType(value: Value): PolicyError {
  return new PolicyError('syntax', `unexpected type ${typeName(value)}`);
}

/** Go's name for the type. */
function typeName(value: Value): string {
  switch (typeof value) {
    case 'string':
      return 'string';
    case 'boolean':
      return 'bool';
    case 'number':
      return Number.isInteger(value) ? 'int' : 'float64';
    default:
      return value instanceof common.SignaturePolicy ? '*common.SignaturePolicy' : '*policydsl.context';
  }
}

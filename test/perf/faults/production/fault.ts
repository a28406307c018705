// What the scenarios of the production network share. All patterns are matched without regard to case.
import { setTimeout as delay } from 'node:timers/promises';
import type { Place } from '../recording.ts';
import type { Scenario } from '../scenarios/scenario.ts';
import { BFT_ORDERERS, ORDERERS, PEERS, SPARSE_CHANNEL } from '../topology.ts';
import { Operator } from './operator.ts';

export const [ORG1_PEER0 = '', ORG1_PEER1 = '', ORG2_PEER = '', ORG3_PEER = ''] = PEERS;
export const [ORDERER1 = '', ORDERER2 = '', ORDERER3 = '', ORDERER4 = ''] = BFT_ORDERERS;

/** The pause between the nodes of a rolling restart. */
export const ROLLING_PAUSE_MS = 8000;

interface Design
  extends Pick<
    Scenario,
    'consensus' | 'words' | 'ownWords' | 'untrue' | 'never' | 'decisive' | 'isFinal' | 'clientError'
  > {
  /** The fault in plain words. */
  readonly what: string;
  /** A function, if the place depends on the state of the network. */
  readonly place: Place | ((operator: Operator) => Promise<Place>);
  /** Replaces the drawn duration, for a fault that only a few calls meet. */
  readonly durationMs?: number;
  readonly apply: (operator: Operator, nodes: readonly string[]) => unknown;
}

/** The consensus is Raft by default. */
export function fault({ what, place, durationMs, apply, ...truth }: Design): Scenario {
  return {
    kinds: [],
    consensus: 'etcdraft',
    ...truth,
    async run(context) {
      await using stack = new AsyncDisposableStack();
      const operator = new Operator(context);
      if (truth.isFinal !== true) {
        stack.use(operator);
      }
      const found = typeof place === 'function' ? await place(operator) : place;
      await apply(operator, [found.node ?? []].flat());
      context.note(what);
      await delay(durationMs ?? context.durationMs);
      return found;
    },
  };
}

/** Finds an orderer that leads no channel. */
export async function idleFollower({ network }: Operator): Promise<Place> {
  const leaders = new Set([await network.leader(), await network.leader(SPARSE_CHANNEL)]);
  return { node: ORDERERS.find((host) => !leaders.has(host))! };
}

export const anyOf = (...patterns: readonly RegExp[]): RegExp =>
  new RegExp(patterns.map(({ source }) => source).join('|'));

/** Matches a text that contains all patterns, in any order. */
export const allOf = (...patterns: readonly RegExp[]): RegExp =>
  new RegExp(`^${patterns.map(({ source }) => `(?=[^]*(?:${source}))`).join('')}`);

export const NO_CONTACT =
  /cut off|partition|firewall|(cannot|could not|no longer|not|fail\w* to) (be )?(reach|connect|dial|send)|unreachable|lost (contact|sight|its connection)|\blinks?\b/;

/** Statements that are false of most faults. */
const CLAIMS = {
  down: /(peer|orderer)\d\S* (is|was|went|are|were) (down|not running)/,
  crash: /(peer|orderer)\d\S* (crashed|keeps crashing|was killed)/,
  frozen: /(peer|orderer)\d\S* (froze|(is|was) frozen)/,
  misbehaviour: /withh[eo]ld|censor(s|ed)|misbehave[sd]|equivocat/,
  notInstalled: /no suitable peer has the chaincode|^[^\n]*not installed/,
  chaincodeDown: /^[^\n]*chaincode \S+ (is|was) (unavailable|down)/,
  slowChaincode: /^[^\n]*chaincode \S+ (is|was) slow/,
  nondeterminism: /^[^\n]*(not deterministic|non-?deterministic|different code)/,
  overload: /^[^\n]*overload/,
  expiry: /^[^\n]*certificate[^\n]* expired/,
  link: /^[^\n]*(cut off|partition)/,
  database: /^[^\n]*(state database|CouchDB)[^\n]* (is|was) (down|slow|unavailable|unreachable)/,
};

/** Matches the usual false statements, except those that are true of this fault. */
export const claimsExcept = (...names: readonly (keyof typeof CLAIMS)[]): RegExp =>
  anyOf(...Object.entries(CLAIMS).flatMap(([name, claim]) => (names.some((one) => one === name) ? [] : claim)));

/** Like `claimsExcept`, for a fault of a node's database or chaincode, of which "the CouchDB of peer0 froze" may be true. */
export const claimsOfServiceExcept = (...names: readonly (keyof typeof CLAIMS)[]): RegExp =>
  anyOf(
    claimsExcept('down', 'crash', 'frozen', ...names),
    new RegExp(`(?<!\\b(of|on|at) )(${anyOf(CLAIMS.down, CLAIMS.crash, CLAIMS.frozen).source})`),
  );

/** Remedies that send the operator the wrong way if the nodes run, if the network is intact, or if the chaincode is installed. */
export const ORDERS = {
  start: /(\n|\. )Start (or reconnect|(the )?(\w+ )?(peer|orderer))|separate hosts/,
  checkNetwork: /Check the (network|firewall)|network path was cut/,
  install: /(\n|\. )Install (the )?(chaincode|package)/,
};

export const NO_QUORUM = /^[^\n]*(lost (its|the) quorum|no quorum)/;

export const groupOf = (mspId: string): string => `groups.Application.groups.${mspId}`;

/** The change that limits a resource to the administrators. */
export const adminsOnly = (resource: string): Record<string, object> => ({
  'groups.Application.values.ACLs': {
    mod_policy: 'Admins',
    value: { acls: { [resource]: { policy_ref: '/Channel/Application/Admins' } } },
  },
});

/** A signature policy that any of the roles satisfies. */
export const policyOf = (mspId: string, ...roles: readonly string[]): object => ({
  type: 1,
  value: {
    identities: roles.map((role) => ({ principal_classification: 'ROLE', principal: { msp_identifier: mspId, role } })),
    rule: { n_out_of: { n: 1, rules: roles.map((_, index) => ({ signed_by: index })) } },
  },
});

import { isDeepStrictEqual } from 'node:util';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { Position } from '#trace/keys/keyHistory.ts';
import type { AppliedPolicy, Trace } from '#trace/trace.ts';
import { CHANNEL } from './channelPolicies.ts';
import { idOfKey } from './keyOperations.ts';
import { describePolicy, type PolicyTruth, type TransactionTruth } from './policyTruth.ts';

export interface PolicyRun extends PolicyTruth {
  /** The Go peer's copies of all blocks. */
  readonly blocks: readonly BlockView[];
}

export interface Comparison {
  /** Each statement of FTL that is false. */
  readonly faults: string[];
  /** The number of conclusions that equal Go's. */
  agreements: number;
  /** The transactions about which FTL drew no conclusion. */
  readonly unknown: string[];
  /** The number of endorsements that FTL called not needed. */
  spares: number;
}

type Reader = Pick<TraceStore, 'trace' | 'keyPolicies'>;

/** Go checks the reads only after the policies are satisfied. */
const SATISFIED: Readonly<Record<string, boolean>> = {
  VALID: true,
  MVCC_READ_CONFLICT: true,
  ENDORSEMENT_POLICY_FAILURE: false,
};

export const codeAt = ({ blocks }: Pick<PolicyRun, 'blocks'>, { block, index }: Position): string =>
  blocks[block]!.validationCodeName(index)!;

const txIdAt = ({ blocks }: PolicyRun, { block, index }: Position): string =>
  blocks[block]!.envelopes[index]!.channelHeader.txId;

export const traceAt = async (store: Reader, run: PolicyRun, at: Position): Promise<Trace> =>
  (await store.trace({ channel: CHANNEL, txId: txIdAt(run, at) }))!;

/** The sets of endorsers without which the trace says that the transaction is valid: each spare endorser, and all of them. */
export function spareSets({ endorsers, policy }: Trace): string[][] {
  const spares = policy.satisfied === true ? endorsers.filter((id) => !policy.satisfiedBy.includes(id)).toSorted() : [];
  // A trace that knows no policy lists no endorser, and so says nothing about any of them.
  return policy.satisfiedBy.length === 0 && policy.evaluated !== true
    ? []
    : [...spares.map((id) => [id]), ...(spares.length > 1 ? [spares] : [])];
}

/**
 * Compares what a store says about the policies with what a Go peer did.
 * @param has whether the store has a block. If it lacks any, its traces need not name the right policies, but must not conclude falsely
 */
export async function comparePolicies(
  store: Reader,
  run: PolicyRun,
  has: (block: number) => boolean = () => true,
): Promise<Comparison> {
  const result: Comparison = { faults: [], agreements: 0, unknown: [], spares: 0 };
  const isWhole = run.blocks.every(({ number }) => has(number));
  for (const truth of run.transactions.filter(({ block }) => has(block))) {
    const [trace, code] = [await traceAt(store, run, truth), codeAt(run, truth)];
    const { evaluated = null, expression } = trace.policy;
    const name = `${truth.block}:${truth.index} ${code}`;
    const faults = [...spareFaults(trace, truth), ...(isWhole ? appliedFaults(trace, truth, run) : [])];
    if (evaluated === null) {
      result.unknown.push(name);
      // A block does not show in which chaincode an earlier transaction failed, and that decides whether its new policy blocks the key.
      if (isWhole && trace.policy.applied?.some(({ changedBy }) => changedBy?.isCertain === false) !== true) {
        faults.push('no conclusion, although all blocks are known');
      }
    } else if (evaluated === SATISFIED[code]) {
      result.agreements++;
    } else {
      faults.unshift(`evaluated ${evaluated} for ${expression} with ${trace.endorsers.join(', ')}`);
    }
    result.spares += spareSets(trace).filter(({ length }) => length === 1).length;
    result.faults.push(...faults.map((fault) => `${name}: ${fault}`));
  }
  for (const state of run.states.filter(({ block }) => has(block))) {
    result.faults.push(...(await stateFaults(store, run, state, isWhole)));
  }
  return result;
}

/** The role of an endorser follows from its name, as in `Org1MSP/Admin@org1.example.com`. */
function hasRole(id: string, principal: string): boolean {
  const role = id.includes('/Admin@') ? 'admin' : id.includes('@') ? 'client' : 'peer';
  return [role, 'member'].some((one) => principal === `${id.split('/')[0]}.${one}`);
}

function spareFaults(trace: Trace, { twins }: TransactionTruth): string[] {
  const { parts = [], satisfiedBy } = trace.policy;
  const unproved = spareSets(trace).filter((set) => !twins.some((twin) => isDeepStrictEqual(twin, set)));
  const needed = parts.filter(({ spare, principal = '' }) => spare && satisfiedBy.some((id) => hasRole(id, principal)));
  return [
    ...unproved.map((set) => `no twin shows that ${set.join(' and ')} can be left out`),
    ...needed.map(({ principal }) => `${principal} is spare, although such an endorser is needed`),
  ];
}

const keysOf = ({ chaincode, collection, keys = [] }: AppliedPolicy): string[] =>
  keys.map((key) => idOfKey({ namespace: chaincode!, collection, key }));

/** Checks which policies the trace lists, and what it says set them. */
function appliedFaults({ policy: { applied = [] } }: Trace, truth: TransactionTruth, run: PolicyRun): string[] {
  const positionOf = ({ txId, block }: NonNullable<AppliedPolicy['setBy']>) => ({
    block,
    index: run.blocks[block]!.envelopes.findIndex(({ channelHeader }) => channelHeader.txId === txId),
  });
  const changed = applied.filter(({ changedBy }) => changedBy !== undefined).flatMap(keysOf);
  const listed = applied.flatMap((one) => {
    const { kind, chaincode, collection = '', setBy, changedBy, isAssumed } = one;
    if (kind !== 'key') {
      return isAssumed ? [] : [describePolicy(kind, `${chaincode}/${collection}`, setBy?.block)];
    }
    return changedBy ? [] : keysOf(one).map((key) => describePolicy(kind, key, setBy ? positionOf(setBy) : undefined));
  });
  const expected = truth.applied.filter(({ key, isContested }) => !(isContested && changed.includes(key!)));
  const [ours, theirs] = [listed, expected.map(({ policy }) => policy)].map((all) => [...new Set(all)].toSorted());
  const uncontested = changed.filter((key) => !truth.applied.some((one) => one.key === key && one.isContested));
  return [
    ...(isDeepStrictEqual(ours, theirs) ? [] : [`lists ${ours!.join('; ')} instead of ${theirs!.join('; ')}`]),
    ...uncontested.map((key) => `nothing changed the policy of ${key} in the block`),
  ];
}

async function stateFaults(store: Reader, run: PolicyRun, state: PolicyRun['states'][number], isWhole: boolean) {
  const isLast = isWhole && state.block === run.blocks.length - 1;
  const found = await store.keyPolicies(CHANNEL, run.keys, isLast ? undefined : { block: state.block + 1, index: 0 });
  return run.keys.flatMap((name, n) => {
    const { rule, setBy, gap } = found[n]!;
    const policy = state.keys.find((one) => idOfKey(one.name) === idOfKey(name))?.policy;
    const expected = [policy?.rule, policy ? { ...policy.setBy, txId: txIdAt(run, policy.setBy) } : undefined];
    const isRight = gap === undefined ? isDeepStrictEqual([rule, setBy], expected) : !isWhole;
    return isRight ? [] : `${idOfKey(name)} after block ${state.block}: ${JSON.stringify([found[n], policy])}`;
  });
}

import { faultsIn } from '../../record/blockFault.ts';
import type { Edge, EndorsementDifference } from '../../trace.ts';
import { isWaiting, type Broadcast } from '../edges/broadcastEdges.ts';
import { denialsOf, isList } from './denials.ts';
import type { Endorsement } from '../edges/endorseEdges.ts';
import type { Evidence, Item } from './evidence.ts';
import type { TraceWithoutFindings, HashWitness, UncheckedRecord } from '../traceWithoutFindings.ts';
import type { Reason } from '../outcome/reason.ts';
import type { CodeWitness, Occurrence } from './selectBlock.ts';
import type { Mention } from './txLists.ts';
import { uncheckedOf } from './uncheckedRecords.ts';

export type Witnesses = Required<
  Pick<
    TraceWithoutFindings,
    | 'codeWitnesses'
    | 'denials'
    | 'uncheckedRecords'
    | 'reasons'
    | 'conflicts'
    | 'differences'
    | 'validationRecords'
    | 'privateDataMissing'
  >
>;

/** The statements of all nodes about a block. */
export interface BlockWitnesses {
  readonly hashes: readonly HashWitness[];
  readonly faults: TraceWithoutFindings['blockFaults'];
  readonly unchecked: readonly UncheckedRecord[];
  /** The records that list its transactions. */
  readonly lists: readonly Item[];
  /** The records that `validationCodesOf` needs. */
  readonly validations: readonly Item[];
}

export function blockWitnessesOf(items: readonly Item[]): BlockWitnesses {
  return {
    hashes: hashesOf(items),
    faults: items.flatMap(({ id, ftl }) =>
      faultsIn(ftl).map((fault) => ({ number: ftl.block?.number ?? 0, fault, record: id })),
    ),
    unchecked: uncheckedOf(items),
    lists: items.filter(isList),
    validations: items.filter(({ point }) => point === 'block.header' || point === 'validate.block'),
  };
}

/** Collects the statements of all nodes about the result, which findings compare. */
export function witnessesOf(
  evidence: Evidence,
  block: BlockWitnesses,
  mentions: readonly Mention[],
  occurrence: Occurrence | null,
  dissenters: readonly CodeWitness[],
): Witnesses {
  const reasons: Reason[] = [];
  const conflicts: Witnesses['conflicts'][number][] = [];
  const differences: Witnesses['differences'][number][] = [];
  const validationRecords: string[] = [];
  const privateDataMissing: Witnesses['privateDataMissing'][number][] = [];
  for (const { id, point, ftl, receiver, clock } of evidence.tx) {
    const peer = (receiver ?? clock)?.id ?? null;
    if (point === 'private_data.missing' && peer !== null && ftl.collections !== undefined) {
      const collections = ftl.collections.map((one) => `${one.namespace}/${one.collection}`);
      privateDataMissing.push({ peer, collections, record: id });
    } else if (point === 'endorse.mismatch' && ftl.difference !== undefined) {
      const endorsers = (ftl.endorsers ?? []).map((one) => evidence.network.resolve({ kind: 'peer', ...one }).id);
      differences.push({ ...ftl.difference, endorsers, record: id });
    }
    if (point !== 'validate.tx' && point !== 'block.tx') {
      continue;
    }
    if (occurrence && ftl.block !== undefined && ftl.block.number !== occurrence.block) {
      continue;
    }
    validationRecords.push(id);
    if (point !== 'validate.tx') {
      continue;
    }
    if (ftl.error !== undefined) {
      reasons.push({ peer, text: ftl.error, record: id });
    }
    if (ftl.conflict !== undefined) {
      conflicts.push({ ...ftl.conflict, record: id });
    }
  }
  for (const { item, index, tx } of mentions) {
    // Only the peer's logged reason shows which policy or plugin refused the transaction.
    const isRefusal = tx.code === 'ENDORSEMENT_POLICY_FAILURE' && tx.reason !== undefined;
    if (isRefusal && item.ftl.block?.number === occurrence?.block && index === occurrence?.index) {
      reasons.push({ peer: (item.receiver ?? item.clock)?.id ?? null, text: tx.reason!, record: item.id });
    }
  }
  return {
    codeWitnesses: occurrence?.witnesses.concat(dissenters) ?? [],
    denials: denialsOf(block.lists, mentions),
    uncheckedRecords: uncheckedOf(evidence.tx).concat(block.unchecked),
    reasons,
    conflicts,
    differences,
    validationRecords,
    privateDataMissing,
  };
}

/** The differences as the trace describes them. */
export function differencesOf({ differences }: Pick<Witnesses, 'differences'>): EndorsementDifference[] {
  return differences.map(({ type, namespace, collection, key, initial, invoked, endorsers, record }) => ({
    type,
    ...(namespace !== undefined && { namespace }),
    ...(collection !== undefined && { collection }),
    ...(key !== undefined && { key }),
    endorsers: endorsers.map((id, index) => {
      const value = [initial, invoked][index];
      return { id, ...(value !== undefined && { value }) };
    }),
    record,
  }));
}

function hashesOf(items: readonly Item[]): HashWitness[] {
  const witnesses: HashWitness[] = [];
  for (const { id, ftl, receiver, clock } of items) {
    const source = ftl.source === 'block' ? null : ((receiver ?? clock)?.id ?? null);
    if (ftl.block?.hash !== undefined && ftl.block.last === undefined) {
      witnesses.push({ kind: 'hash', hash: ftl.block.hash, peer: clock?.id ?? source, record: id });
    }
    if (ftl.commit_hash !== undefined && ftl.commit_hash !== '') {
      witnesses.push({ kind: 'commit', hash: ftl.commit_hash, peer: source, record: id });
    }
  }
  return witnesses;
}

/** Calls without any record of a response. */
export function unansweredSteps(
  edges: readonly Edge[],
  endorsements: readonly Endorsement[],
  broadcasts: readonly Broadcast[],
  isAbsenceProved: boolean,
): TraceWithoutFindings['unanswered'] {
  const unanswered: { edge: number; step: 'endorse' | 'broadcast' }[] = [];
  for (const { seq, point, to } of edges) {
    if (point === 'endorse') {
      const one = endorsements.find(({ endorser }) => endorser.id === to);
      if (!one || one.inBlock || (one.called ?? one.request) === null) {
        continue;
      }
      if ((one.result ?? one.response ?? one.lastInvoke) === null) {
        unanswered.push({ edge: seq, step: 'endorse' });
      }
    } else if (point === 'broadcast') {
      const one = broadcasts.find(({ orderer }) => orderer.id === to);
      if (!one || !isWaiting(one)) {
        continue;
      }
      // An orderer's success may be missing in a gateway's log, so a missing response counts only if there is no block.
      if (one.request !== null || isAbsenceProved) {
        unanswered.push({ edge: seq, step: 'broadcast' });
      }
    }
  }
  return unanswered;
}

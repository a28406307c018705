import { common, peer } from '@hyperledger/fabric-protos';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { isOwnLimit, ProtoError } from '#fabric/protos/protoError.ts';
import type { HashedCollectionView, NamespaceView } from '#fabric/protos/readWriteSetView.ts';
import { type Height, sameHeight } from '#fabric/state/height.ts';
import { CONFIG_KEY, CONFIG_NAMESPACE, hashedKey, hashedNamespace } from '#fabric/state/namespaces.ts';
import type { StateReader } from '#fabric/state/stateReader.ts';
import { StateError } from '#fabric/state/stateError.ts';
import { StateUpdates } from '#fabric/state/stateUpdates.ts';
import { updateBytes } from '#fabric/state/updateBytes.ts';
import { CommittedReads } from './committedReads.ts';
import { applyWrites } from './keyOperations.ts';
import type { MvccOptions, MvccResult, PurgeUpdate } from './mvcc.ts';
import { rangeQueryConflict } from './rangeQueryCheck.ts';

const { CONFIG, ENDORSER_TRANSACTION } = common.HeaderType;
const { INVALID_WRITESET } = peer.TxValidationCode;
const { VALID, MVCC_READ_CONFLICT, PHANTOM_READ_CONFLICT, INVALID_OTHER_REASON, NIL_TXACTION } = peer.TxValidationCode;

/** The effects of a transaction that is valid so far. */
export interface Candidate {
  readonly index: number;
  readonly namespaces: readonly NamespaceView[];
  /** For a configuration transaction: the configuration that the state stores. */
  readonly config: Uint8Array | null;
}

export interface Refusal {
  readonly code: number;
  readonly reason: string;
}

/**
 * The last validation step of a block (MVCC). For each transaction in order, it checks that the versions it read are still current after
 * the valid transactions before it. Returns the final codes and all updates of the block (core/ledger/kvledger/txmgmt/validation).
 *
 * @param codes TxValidationCode of each transaction after all other checks. Only VALID ones are looked at.
 * @param state as of the block before.
 * @throws StateError if the state cannot be read
 */
export async function validateAndPrepare(
  block: BlockView,
  codes: Uint8Array,
  state: StateReader,
  options: MvccOptions = {},
): Promise<MvccResult> {
  if (codes.length !== block.envelopes.length) {
    throw new RangeError(`${codes.length} validation codes for ${block.envelopes.length} transactions`);
  }
  const checkReads = options.mvcc ?? true;
  const final = new Uint8Array(codes);
  const reasons = new Map<number, string>();
  const candidates: Candidate[] = [];
  const refuse = (index: number, { code, reason }: Refusal): void => {
    final[index] = code;
    reasons.set(index, reason);
  };
  for (const [index, envelope] of block.envelopes.entries()) {
    if (codes[index] === VALID) {
      const candidate = candidateOf(envelope, index);
      const unstorable = 'code' in candidate ? null : unstorableWrite(candidate, options.storeOf?.(index) ?? state);
      if ('code' in candidate) {
        refuse(index, candidate);
      } else if (unstorable === null) {
        candidates.push(candidate);
      } else if (checkReads) {
        refuse(index, { code: INVALID_WRITESET, reason: unstorable });
      } else {
        throw new StateError(
          'refused',
          `transaction ${index} of block ${block.number} is valid, but CouchDB cannot store it: ${unstorable}. This channel needs LevelDB or memory as its state database`,
        );
      }
    }
  }
  const committed = await CommittedReads.load(
    candidates.map(({ namespaces }) => namespaces),
    state,
    checkReads,
  );
  const updates = new StateUpdates();
  const purges = new Map<string, PurgeUpdate>();
  let hashesStoredValues = false;
  for (const { index, namespaces, config } of candidates) {
    const version: Height = { block: block.number, tx: index };
    const conflict = checkReads ? await readConflict(namespaces, committed, updates, state) : null;
    if (conflict !== null) {
      refuse(index, conflict);
      continue;
    }
    if (config !== null) {
      updates.putPublic(CONFIG_NAMESPACE, CONFIG_KEY, { value: config, metadata: null, version });
      continue;
    }
    applyWrites(namespaces, version, updates, committed);
    collectPurges(namespaces, version, purges);
    hashesStoredValues ||= namespaces.some(({ metadataUpdates }) => metadataUpdates.length > 0);
  }
  return {
    codes: final,
    reasons,
    updates,
    purges: [...purges.values()],
    updateBytes: updateBytes(updates),
    hashesStoredValues,
  };
}

/** What a transaction read in one namespace. */
export interface NamespaceReads extends Pick<NamespaceView, 'namespace' | 'reads' | 'rangeQueries'> {
  readonly collections: readonly Pick<HashedCollectionView, 'name' | 'reads'>[];
}

/** The first read of a transaction that is no longer current after the block's updates so far, or null. */
export async function readConflict(
  namespaces: readonly NamespaceReads[],
  committed: CommittedReads,
  updates: StateUpdates,
  state: StateReader,
): Promise<Refusal | null> {
  let conflict: Refusal | null = null;
  for (const one of namespaces) {
    conflict ??=
      publicConflict(one, committed, updates) ??
      (one.rangeQueries.length === 0 ? null : await phantomConflict(one, state, updates)) ??
      hashedConflict(one, committed, updates);
  }
  return conflict;
}

export function candidateOf(envelope: EnvelopeView, index: number): Candidate | Refusal {
  let step: number = INVALID_OTHER_REASON;
  try {
    const { type } = envelope.channelHeader;
    if (type === CONFIG) {
      return { index, namespaces: [], config: envelope.payload.data };
    }
    if (type !== ENDORSER_TRANSACTION) {
      return { index, namespaces: [], config: null };
    }
    step = NIL_TXACTION;
    const { action } = envelope.transaction;
    if (action.proposalResponsePayload.extension.length === 0) {
      return { code: NIL_TXACTION, reason: 'the endorsed response has no results' };
    }
    void action.chaincodeAction;
    step = INVALID_OTHER_REASON;
    const { namespaces } = action.readWriteSet;
    for (const one of namespaces) {
      // Decodes here, so that no later step can fail.
      void one.reads;
      void one.collections;
    }
    return { index, namespaces, config: null };
  } catch (error) {
    if (error instanceof ProtoError && !isOwnLimit(error)) {
      return { code: step, reason: error.message };
    }
    throw error;
  }
}

/** Why the state database refuses a public write of the transaction, or null. */
export function unstorableWrite({ namespaces }: Candidate, store: Pick<StateReader, 'writeRefusal'>): string | null {
  for (const { writes } of store.writeRefusal === undefined ? [] : namespaces) {
    for (const { key, value } of writes) {
      const refusal = store.writeRefusal?.(key, value) ?? null;
      if (refusal !== null) {
        return refusal;
      }
    }
  }
  return null;
}

/** The validation code and reason of the first read of a public key that is no longer current, or null if all are. */
function publicConflict(
  { namespace, reads }: NamespaceReads,
  committed: CommittedReads,
  updates: StateUpdates,
): Refusal | null {
  const changed = updates.public.get(namespace);
  for (const { key, version } of reads) {
    const found = changed?.get(key)?.version;
    if (found !== undefined || !sameHeight(committed.version(namespace, key), version)) {
      const now = found ?? committed.version(namespace, key);
      return { code: MVCC_READ_CONFLICT, reason: readReason(namespace, key, version, now, found !== undefined) };
    }
  }
  return null;
}

async function phantomConflict(
  one: NamespaceReads,
  state: StateReader,
  updates: StateUpdates,
): Promise<Refusal | null> {
  for (const query of one.rangeQueries) {
    const reason = await rangeQueryConflict(one.namespace, query, state, updates);
    if (reason !== null) {
      return { code: PHANTOM_READ_CONFLICT, reason };
    }
  }
  return null;
}

function hashedConflict(one: NamespaceReads, committed: CommittedReads, updates: StateUpdates): Refusal | null {
  for (const collection of one.collections) {
    const name = hashedNamespace(one.namespace, collection.name);
    for (const { keyHash, version } of collection.reads) {
      const key = hashedKey(keyHash);
      const found = updates.getHashed(one.namespace, collection.name, key)?.version;
      if (found !== undefined || !sameHeight(committed.version(name, key), version)) {
        const now = found ?? committed.version(name, key);
        return { code: MVCC_READ_CONFLICT, reason: readReason(name, key, version, now, found !== undefined) };
      }
    }
  }
  return null;
}

function at(height: Height | null): string {
  return height === null ? 'absent' : `version ${height.block}:${height.tx}`;
}

function readReason(namespace: string, key: string, read: Height | null, now: Height | null, inBlock: boolean): string {
  const where = inBlock ? 'written earlier in this block' : 'committed';
  return `key ${JSON.stringify(key)} of namespace ${JSON.stringify(namespace)} was read at ${at(read)}, is ${at(now)} (${where})`;
}

function collectPurges(namespaces: readonly NamespaceView[], version: Height, purges: Map<string, PurgeUpdate>): void {
  for (const { namespace, collections } of namespaces) {
    for (const { name, writes } of collections) {
      for (const write of writes) {
        if (write.isPurge) {
          const keyHash = hashedKey(write.keyHash);
          purges.set(JSON.stringify([namespace, name, keyHash]), {
            namespace,
            collection: name,
            keyHash,
            version,
          });
        }
      }
    }
  }
}

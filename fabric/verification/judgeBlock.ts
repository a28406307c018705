import { getOrMake } from '#base/getOrMake.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { NamespaceView } from '#fabric/protos/readWriteSetView.ts';
import { writeRefusal } from '#fabric/state/couch/refusals.ts';
import { hashedKey, hashedNamespace } from '#fabric/state/namespaces.ts';
import type { StateKey } from '#fabric/state/stateReader.ts';
import { StateUpdates } from '#fabric/state/stateUpdates.ts';
import type { BlockValidator, ValidatedLedger } from '#fabric/validation/blockValidator.ts';
import type { CheckedTransaction } from '#fabric/validation/checkSignatures.ts';
import { CommittedReads } from '#fabric/validation/mvcc/committedReads.ts';
import { applyWrites } from '#fabric/validation/mvcc/keyOperations.ts';
import {
  type Candidate,
  candidateOf,
  type NamespaceReads,
  readConflict,
  type Refusal,
  unstorableWrite,
} from '#fabric/validation/mvcc/validateAndPrepare.ts';
import { BUILT_IN_PLUGIN } from '#fabric/validation/policies/endorsementRules.ts';
import { keysWithNewMetadata } from '#fabric/validation/policies/keyLevelPolicies.ts';
import type { ValidationPlugin, ValidationPlugins } from '#fabric/validation/policies/validationPlugins.ts';
import { Code, type ValidationResult } from '#fabric/validation/validationResult.ts';
import { definitionKeys, keysRead, keysWritten } from './accessedKeys.ts';
import { ANY_INVALID, fitsExpected, recordedCodes, UNDECIDED } from './expectedCodes.ts';
import type { KnownState } from './knownState.ts';

/**
 * Why a transaction's code can be neither confirmed nor refuted.
 * - `plugin`: its chaincode has a validation plugin, which FTL does not have.
 * - `earlier_blocks`: the state does not begin with block 0.
 * - `expired_keys`: it read a range, and the state no longer has the names of all keys.
 * - `disputed`: it depends on an earlier transaction whose code is in dispute.
 * - `other_code`: it is invalid, as recorded, but releases of Fabric differ in the code.
 */
export type Doubt = 'plugin' | 'earlier_blocks' | 'expired_keys' | 'disputed' | 'other_code';

export interface Expectation {
  /** A `TxValidationCode`, `ANY_INVALID` or `UNDECIDED`. */
  readonly code: number;
  /** Why it is invalid. */
  readonly reason: string | null;
  readonly doubt: Doubt | null;
}

export interface JudgedBlock {
  readonly transactions: readonly CheckedTransaction[];
  readonly expectations: readonly Expectation[];
  /** The writes of the transactions that are valid, or that the copy calls valid where validation cannot decide. */
  readonly updates: StateUpdates;
}

export interface KnownLedger extends Omit<ValidatedLedger, 'plugins'> {
  readonly state: KnownState;
}

const IS_VALID: Expectation = { code: Code.VALID, reason: null, doubt: null };

/**
 * Validates the transactions of a recorded block like a peer, as far as the known state decides. A wrong code in the copy accuses only its own
 * transaction: the keys that it writes become disputed, and whatever then differs because of them is a doubt.
 * @throws CommitError `beyond_limits`, `state_unreadable`; DefinitionError
 */
export async function judgeBlock(
  block: BlockView,
  checked: readonly CheckedTransaction[],
  bundle: ChannelBundle,
  ledger: KnownLedger,
  validator: BlockValidator,
): Promise<JudgedBlock> {
  const recorded = recordedCodes(block);
  const { plugins, withPlugin } = await pluginsAsRecorded(checked, recorded, ledger);
  const { transactions, results } = await validator.judge(block, checked, bundle, { ...ledger, plugins });
  const effects = block.envelopes.map((envelope, index) =>
    results[index]!.code === Code.VALID || transactions[index]!.written !== null || recorded?.[index] === Code.VALID
      ? candidateOf(envelope, index)
      : null,
  );
  const committed = await CommittedReads.load(effects.map(namespacesOf), ledger.state, true);
  const judge = new Judge(block.number, bundle, ledger.state, committed, withPlugin);
  const expectations: Expectation[] = [];
  for (const [index, transaction] of transactions.entries()) {
    expectations.push(await judge.next(index, transaction, results[index]!, effects[index]!, recorded?.[index]));
  }
  return { transactions, expectations, updates: judge.updates };
}

const namespacesOf = (effects: Candidate | Refusal | null): readonly NamespaceView[] =>
  effects === null || 'code' in effects ? [] : effects.namespaces;

/** Each unknown plugin is replaced by one that repeats the recorded verdict, so that the other checks still run. */
async function pluginsAsRecorded(
  checked: readonly CheckedTransaction[],
  recorded: Uint8Array | null,
  { definitions }: KnownLedger,
): Promise<{ plugins: ValidationPlugins; withPlugin: ReadonlySet<string> }> {
  const names = new Map<string, string>();
  for (const namespace of new Set(checked.flatMap(({ written }) => written?.namespaces ?? []))) {
    const name = (await definitions.find(namespace))?.validationPlugin ?? '';
    if (name !== '' && name !== BUILT_IN_PLUGIN) {
      names.set(namespace, name);
    }
  }
  const refused = new Set(
    checked.flatMap(({ envelope }, index) => (recorded?.[index] === Code.ENDORSEMENT_POLICY_FAILURE ? envelope : [])),
  );
  const standIn: ValidationPlugin = { validate: ({ envelope }) => (refused.has(envelope) ? 'as recorded' : null) };
  return {
    plugins: Object.fromEntries(Array.from(names.values(), (name) => [name, standIn])),
    withPlugin: new Set(names.keys()),
  };
}

const nameOf = ({ namespace, key }: StateKey): string => `${namespace}\0${key}`;

/** Takes the transactions of one block in their order. */
class Judge {
  readonly updates = new StateUpdates();
  readonly #number: number;
  readonly #hasLifecycle: boolean;
  readonly #state: KnownState;
  readonly #committed: CommittedReads;
  readonly #withPlugin: ReadonlySet<string>;
  /** Keys that an undecided transaction of this block may have given a new policy, and that no later one may then write. */
  readonly #undecidedPolicies = new Set<string>();
  readonly #definitionKeys = new Map<string, StateKey[]>();

  constructor(
    number: number,
    bundle: ChannelBundle,
    state: KnownState,
    committed: CommittedReads,
    withPlugin: ReadonlySet<string>,
  ) {
    this.#number = number;
    this.#hasLifecycle = bundle.applicationCapabilities.v20Validation;
    this.#state = state;
    this.#committed = committed;
    this.#withPlugin = withPlugin;
  }

  /** @param result of the checks before the reads */
  async next(
    index: number,
    transaction: CheckedTransaction,
    result: ValidationResult,
    effects: Candidate | Refusal | null,
    recorded: number | undefined,
  ): Promise<Expectation> {
    const state = this.#state;
    const namespaces = namespacesOf(effects);
    if (!state.isWhole && recorded === Code.VALID) {
      keysRead(namespaces).forEach(
        (key) => key.version === null && !state.knowsVersion(key) && state.assumeAbsent(key),
      );
    }
    const ledgerRefusal = effects && ('code' in effects ? effects : await this.#refusal(effects, recorded));
    const found = result.code === Code.VALID ? (ledgerRefusal ?? result) : result;
    let expected = this.#expectation(transaction, found, ledgerRefusal, namespaces);
    const differs = recorded !== undefined && !fitsExpected(recorded, expected.code);
    if (differs && transaction.written !== null && this.#restsOnDispute(transaction, namespaces)) {
      expected = { code: UNDECIDED, reason: null, doubt: 'disputed' };
    } else if (
      differs &&
      recorded !== Code.VALID &&
      expected.code !== Code.VALID &&
      this.#hasSeveralCodes(transaction)
    ) {
      expected = { ...expected, code: ANY_INVALID, doubt: 'other_code' };
    }
    const isTakenAsRecorded = expected.code === UNDECIDED && !differs && recorded !== undefined;
    const isValid = (isTakenAsRecorded ? recorded : found.code) === Code.VALID;
    if (isValid) {
      applyWrites(namespaces, { block: this.#number, tx: index }, this.updates, this.#committed);
    }
    if (recorded === undefined ? expected.code === UNDECIDED : isValid !== (recorded === Code.VALID)) {
      keysWritten(namespaces).forEach((key) => state.setDisputed(key, true));
    } else if (recorded === Code.VALID && namespaces.some(({ namespace }) => state.hasDisputes(namespace))) {
      // The peers have the versions that FTL expects.
      keysRead(namespaces).forEach((key) => state.setDisputed(key, false));
    }
    return expected;
  }

  /** Only a peer with CouchDB gives INVALID_WRITESET, so CouchDB's limits apply only to a transaction with that code. */
  async #refusal(candidate: Candidate, recorded: number | undefined): Promise<Refusal | null> {
    const unstorable = recorded === Code.INVALID_WRITESET ? unstorableWrite(candidate, { writeRefusal }) : null;
    return unstorable === null
      ? readConflict(
          candidate.namespaces.map((one) => this.#knownReads(one)),
          this.#committed,
          this.updates,
          this.#state,
        )
      : { code: Code.INVALID_WRITESET, reason: unstorable };
  }

  #knownReads(view: NamespaceView): NamespaceReads {
    const [state, { namespace }] = [this.#state, view];
    if (state.isWhole && state.knowsRanges(namespace)) {
      return view;
    }
    const { updates } = this;
    const knowsHash = (collection: string, key: string) =>
      updates.getHashed(namespace, collection, key) !== undefined ||
      state.knowsVersion({ namespace: hashedNamespace(namespace, collection), key });
    return {
      namespace,
      reads: view.reads.filter(
        ({ key }) => updates.getPublic(namespace, key) !== undefined || state.knowsVersion({ namespace, key }),
      ),
      rangeQueries: [],
      collections: view.collections.map(({ name, reads }) => ({
        name,
        reads: reads.filter(({ keyHash }) => knowsHash(name, hashedKey(keyHash))),
      })),
    };
  }

  /** @param found the code if the state were all that the peers had */
  #expectation(
    transaction: CheckedTransaction,
    found: Pick<ValidationResult, 'reason'> & { readonly code: number },
    ledgerRefusal: Refusal | null,
    namespaces: readonly NamespaceView[],
  ): Expectation {
    const { written, endorsers } = transaction;
    const exact = found.code === Code.VALID ? IS_VALID : { code: found.code, reason: found.reason, doubt: null };
    if (written === null) {
      return exact;
    }
    const ofPolicies = this.#doubtOfPolicies(written.namespaces, namespaces);
    const doubt = ofPolicies ?? (this.#state.isWhole ? this.#doubtOfRanges(found.code, namespaces) : 'earlier_blocks');
    if (doubt === null) {
      return exact;
    }
    if (ofPolicies !== null) {
      namespaces.flatMap(keysWithNewMetadata).forEach(({ stateKey }) => this.#undecidedPolicies.add(nameOf(stateKey)));
    }
    // A plugin may need no endorsements. Any policy of Fabric's own that anybody would write does.
    const isUnendorsed =
      endorsers?.identities.length === 0 && doubt !== 'plugin' && this.#knowsRules(written.namespaces);
    const proof =
      (written.result.code === Code.VALID ? null : written.result) ??
      ledgerRefusal ??
      (found.code === Code.ENDORSEMENT_POLICY_FAILURE && (ofPolicies === null || isUnendorsed) ? found : null);
    return { code: proof === null ? UNDECIDED : ANY_INVALID, reason: proof?.reason ?? null, doubt };
  }

  #doubtOfPolicies(chaincodes: readonly string[], namespaces: readonly NamespaceView[]): Doubt | null {
    if (chaincodes.some((chaincode) => this.#withPlugin.has(chaincode))) {
      return 'plugin';
    }
    const state = this.#state;
    if (state.isWhole && this.#undecidedPolicies.size === 0) {
      return null;
    }
    const keys = keysWritten(namespaces);
    if (
      this.#knowsRules(chaincodes) &&
      keys.every((key) => state.knowsPolicy(key) && !this.#undecidedPolicies.has(nameOf(key)))
    ) {
      return null;
    }
    return state.isWhole ? 'plugin' : 'earlier_blocks';
  }

  /** Ranges are checked last, apart from private reads, so most other codes stand without them. */
  #doubtOfRanges(code: number, namespaces: readonly NamespaceView[]): Doubt | null {
    const mayDiffer = code === Code.VALID || code === Code.MVCC_READ_CONFLICT;
    return mayDiffer && namespaces.some((one) => one.rangeQueries.length > 0 && !this.#state.knowsRanges(one.namespace))
      ? 'expired_keys'
      : null;
  }

  #knowsRules(chaincodes: readonly string[]): boolean {
    return this.#rulesOf(chaincodes).every((key) => this.#state.knowsVersion(key));
  }

  #rulesOf(chaincodes: readonly string[]): StateKey[] {
    return chaincodes.flatMap((one) =>
      getOrMake(this.#definitionKeys, one, () => definitionKeys(one, this.#hasLifecycle)),
    );
  }

  #restsOnDispute({ written }: CheckedTransaction, namespaces: readonly NamespaceView[]): boolean {
    const keys = [...keysRead(namespaces), ...keysWritten(namespaces), ...this.#rulesOf(written?.namespaces ?? [])];
    return (
      keys.some((key) => this.#state.isDisputed(key)) ||
      namespaces.some(({ namespace, rangeQueries }) => rangeQueries.length > 0 && this.#state.hasDisputes(namespace))
    );
  }

  /** Go checks the namespaces of a transaction in random order, and releases before 2.0 differ in their codes. */
  #hasSeveralCodes({ written }: CheckedTransaction): boolean {
    return !this.#hasLifecycle || (written?.namespaces.length ?? 0) > 1;
  }
}

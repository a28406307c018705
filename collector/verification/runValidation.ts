import { hash } from 'node:crypto';
import { catching } from '#base/tryOr.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import type { NamespaceView } from '#fabric/protos/readWriteSetView.ts';
import { StateUpdates } from '#fabric/state/stateUpdates.ts';
import type { BlockValidator } from '#fabric/validation/blockValidator.ts';
import { Code } from '#fabric/validation/validationResult.ts';
import { holdsDefinitions, keysFixedBy, keysRead, type ReadKey } from '#fabric/verification/accessedKeys.ts';
import { judgeBlock, type JudgedBlock } from '#fabric/verification/judgeBlock.ts';
import type { Database } from '#store/sqlite/database/database.ts';
import type { Run } from './channelProgress.ts';
import { RunState } from './runState.ts';

export interface RunModules {
  readonly db: Database;
  readonly channel: string;
  readonly validator: BlockValidator;
  /** An earlier block that the orderers have signed; null if no source has it. */
  readonly earlierBlock: (number: number) => Promise<BlockView | null>;
}

/** Finding two IDs with the same digest must be out of a client's reach. */
const ID_BYTES = 16;

const namespacesOf = (envelope: EnvelopeView | undefined): readonly NamespaceView[] =>
  catching(ProtoError, () => envelope?.transaction.action.readWriteSet.namespaces ?? [], []);

const definitionsRead = (envelope: EnvelopeView | undefined): ReadKey[] =>
  keysRead(namespacesOf(envelope).filter(({ namespace }) => holdsDefinitions(namespace))).filter(({ namespace }) =>
    holdsDefinitions(namespace),
  );

/** Validates the transactions of a run's blocks in their order, and keeps the state that they leave. */
export class RunValidation {
  readonly state: RunState;
  readonly #run: Run;
  readonly #modules: RunModules;

  constructor(run: Run, modules: RunModules) {
    this.state = new RunState(modules.db, run.key, run.first === 0);
    this.#run = run;
    this.#modules = modules;
  }

  /** @throws as `judgeBlock`, and then leaves the run's state as it was */
  async validate(block: BlockView, bundle: ChannelBundle, time: number): Promise<JudgedBlock> {
    const { db, channel, validator } = this.#modules;
    const { state } = this;
    const checked = await validator.checkTransactions(block, bundle);
    if (!state.isWhole) {
      const valid = block.envelopes.filter((_, index) => block.validationCode(index) === Code.VALID);
      await this.#learnDefinitions(valid.flatMap(definitionsRead), time);
    }
    const withPrivateData = block.envelopes.flatMap(namespacesOf).filter(({ collections }) => collections.length > 0);
    await state.begin(block.number, new Set(withPrivateData.map(({ namespace }) => namespace)));
    const digests = new Map(
      checked.map(({ txId }) => [txId, hash('sha256', `${channel}\0${txId}`, 'buffer').subarray(0, ID_BYTES)]),
    );
    const isEarlier = (txId: string) =>
      db.get('SELECT 1 FROM tx WHERE id = ? AND block < ?', digests.get(txId)!, block.number) !== undefined;
    const ledger = {
      state,
      definitions: state.definitions,
      blocks: { hasTxIds: async (txIds: readonly string[]) => txIds.map(isEarlier) },
    };
    const judged = await judgeBlock(block, checked, bundle, ledger, validator);
    state.save(judged.updates, time);
    for (const digest of digests.values()) {
      db.run(
        'INSERT INTO tx VALUES (?, ?) ON CONFLICT DO UPDATE SET block = min(block, excluded.block)',
        digest,
        block.number,
      );
    }
    return judged;
  }

  /**
   * A run without block 0 finds a definition by the version at which valid transactions read it. The other writes of that version count only
   * if a later definition would have changed the key that was read. A new definition writes only the fields that change, and its own reads
   * name the blocks of the others.
   */
  async #learnDefinitions(reads: readonly ReadKey[], time: number): Promise<void> {
    const { state } = this;
    for (const read of reads) {
      const { namespace, version } = read;
      if (version === null || version.block >= this.#run.first || state.knowsVersion(read)) {
        continue;
      }
      const envelope = (await this.#modules.earlierBlock(version.block))?.envelopes[version.tx];
      const fixed = keysFixedBy(read);
      const learnt = new StateUpdates();
      for (const { key, value } of namespacesOf(envelope).find((one) => one.namespace === namespace)?.writes ?? []) {
        if (key === read.key || (fixed.includes(key) && !state.knowsVersion({ namespace, key }))) {
          learnt.putPublic(namespace, key, { value, metadata: null, version });
        }
      }
      if (learnt.getPublic(namespace, read.key) !== undefined) {
        state.save(learnt, time);
        const others = definitionsRead(envelope).filter(
          (one) => one.namespace === namespace && fixed.includes(one.key),
        );
        await this.#learnDefinitions(others, time);
      }
    }
  }
}

import { hash } from 'node:crypto';
import { hex } from '#base/bytes.ts';
import { getOrMake } from '#base/getOrMake.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ChannelError } from '#fabric/channel/channelError.ts';
import { applyRecorded } from '#fabric/channel/eitherRules.ts';
import { DefinitionError } from '#fabric/definitions/definitionError.ts';
import { type Dialect, dialectOf, headerHashIn, likelyDialectOf } from '#fabric/protos/blockDialect.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { configurationNumber } from '#fabric/protos/configurationNumber.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import type { BlockValidator } from '#fabric/validation/blockValidator.ts';
import { CommitError } from '#fabric/validation/commitError.ts';
import { isConfigBlock, transactionsNotWellFormed } from '#fabric/validation/envelopeForm.ts';
import { Code } from '#fabric/validation/validationResult.ts';
import { recordedCodes } from '#fabric/verification/expectedCodes.ts';
import type { Expectation, JudgedBlock } from '#fabric/verification/judgeBlock.ts';
import { fitsCommitHash, hasSoundMetadata } from '#fabric/verification/unsignedMetadata.ts';
import type { Database } from '#store/sqlite/database/database.ts';
import type { BlockFault } from '#trace/record/blockFault.ts';
import { type BlockRow, BlockRows, isSame } from './blockRows.ts';
import { addDoubt, type ChannelProgress, copyIn, noProgress, noteBlock, type Run } from './channelProgress.ts';
import { compareCodes } from './compareCodes.ts';
import { bundleOf, type Configuration, Configurations } from './configurations.ts';
import { Examination } from './examination.ts';
import { RunValidation } from './runValidation.ts';
import type { Damage, Delivered, Origin, Taking } from './verifierApi.ts';

export interface ChannelModules {
  readonly db: Database;
  readonly validator: BlockValidator;
  /** Reads an earlier block from any source; null if none has it. */
  readonly fetch: (channel: string, number: number) => Promise<Delivered<BlockView> | null>;
}

/** The blocks with the numbers around a block's own. */
interface Near {
  readonly before: readonly BlockRow[];
  readonly same: readonly BlockRow[];
  readonly after: readonly BlockRow[];
}

/** Clients can make any block look like that of a definition, so the requests for missing blocks are limited. */
const MAX_MISSING = 1000;
const short = (bytes: Uint8Array): string => (bytes.length === 0 ? '(none)' : `${hex(bytes).slice(0, 16)}…`);
const isBeyondFtl = (error: unknown): error is Error =>
  error instanceof CommitError || error instanceof DefinitionError || error instanceof ProtoError;

/**
 * Verifies the blocks of one channel in any order. Hashes, links and the orderers' signatures are checked at once. Transactions need the state
 * after the previous block, so they are validated in *runs* of consecutive blocks. A block that continues no run begins one, which knows less.
 * An earlier run replaces it by validating its blocks again.
 */
export class ChannelVerifier {
  readonly progress: ChannelProgress;
  readonly #name: string;
  readonly #key: number;
  readonly #modules: ChannelModules;
  readonly #rows: BlockRows;
  readonly #configurations: Configurations;
  readonly #validations = new Map<Run, RunValidation>();
  /** The blocks that no source had. */
  readonly #missing = new Set<number>();

  constructor(name: string, modules: ChannelModules) {
    const { db } = modules;
    db.run('INSERT OR IGNORE INTO channel (name, progress) VALUES (?, ?)', name, JSON.stringify(noProgress()));
    const [key, progress] = db.get('SELECT key, progress FROM channel WHERE name = ?', name) as [number, string];
    this.progress = JSON.parse(progress) as ChannelProgress;
    this.#name = name;
    this.#key = key;
    this.#modules = modules;
    this.#rows = new BlockRows(db, key);
    this.#configurations = new Configurations(db, key);
  }

  save(): void {
    this.#modules.db.run('UPDATE channel SET progress = ? WHERE key = ?', JSON.stringify(this.progress), this.#key);
  }

  /** The blocks that were examined, and that could be validated further if they were read again. */
  wanted(): number[] {
    const { runs, waiting } = this.progress;
    const isFollowed = ({ last, hash: tip }: Run) =>
      this.#rows.between(last + 1, last + 1).some(({ previous }) => hex(previous) === tip);
    const canBegin = waiting.filter(
      ({ block, configuration }) => (this.#configurations.before(block)?.number ?? -1) >= configuration,
    );
    return [
      ...runs.filter((run) => !run.isEnded && isFollowed(run)).map(({ last }) => last + 1),
      ...canBegin.map(({ block }) => block),
    ];
  }

  /** The run that a block continues, whatever its header claims otherwise. */
  runBefore({ previousHash }: BlockView): Run | undefined {
    const previous = hex(previousHash);
    return this.progress.runs.find(({ hash: tip }) => tip === previous);
  }

  noteDamage({ copy: subject, after, reason }: Damage): void {
    const { doubts } = this.progress;
    const [first, time] = [after + 1, this.#rows.between(after, after)[0]?.time ?? 0];
    if (
      !doubts.some((one) => one.reason === reason && one.subject === subject && one.first <= first && first <= one.last)
    ) {
      addDoubt(doubts, { first, last: first, count: 1, from: time, to: time, reason, subject });
    }
  }

  /** @returns whether the orderers have signed it, or it is block 0 */
  async take(block: BlockView, origin: Origin, taking: Taking): Promise<boolean> {
    const { progress } = this;
    const number = (this.runBefore(block)?.last ?? block.number - 1) + 1;
    const rows = Map.groupBy(this.#rows.between(number - 1, number + 1), (row) => row.number - number);
    const near = { before: rows.get(-1) ?? [], same: rows.get(0) ?? [], after: rows.get(1) ?? [] };
    const examination = new Examination(block, origin, number, near.before[0]?.time, progress);
    const copy = copyIn(progress, origin.copy);
    const row = await this.#authenticate(examination, near, copy, taking);
    if (row !== null) {
      const judged = taking === 'context' ? undefined : await this.#validate(examination, row, near);
      compareCodes(examination, row, progress.copies, judged);
      this.#rows.save(row);
    }
    examination.save(this.#modules.db, this.#name);
    if (taking !== 'context') {
      noteBlock(progress, copy, 'examined', number);
      // Configurations are always valid, so they need no codes.
      if (row !== null && examination.agrees && (recordedCodes(block) !== null || isConfigBlock(block))) {
        noteBlock(progress, copy, 'sound', number);
      }
    }
    return row !== null && (number === 0 || row.signed !== null);
  }

  /** The checks that need no state. @returns null if this is not a block of the channel */
  async #authenticate(examination: Examination, near: Near, copy: number, taking: Taking): Promise<BlockRow | null> {
    const { block, number, time } = examination;
    const dialect = this.#checkData(examination, taking === 'restored');
    if (dialect === null) {
      return null;
    }
    const own = headerHashIn(dialect, block);
    const known = near.same.find((row) => isSame(row.hash, own));
    const unknown = { configuration: null, signed: null, codes: null, coder: null, commitHash: null, expected: null };
    const row = known ?? { number, hash: own, previous: block.previousHash, copy, time, ...unknown };
    if (number === 0 && !this.progress.genesis.includes(hex(own))) {
      this.progress.genesis.push(hex(own));
    }
    const parent = near.before.find((one) => isSame(one.hash, block.previousHash));
    const isUnlinked = known === undefined && parent === undefined && near.before.length > 0 && !this.#isMixed;
    if (isUnlinked) {
      this.#configurations.disown(number - 1);
    }
    if (dialect === 'sm3') {
      examination.doubt('sm3', '');
    } else if (!(await this.#checkOrderers(examination, row, parent, near))) {
      return null;
    }
    if (isUnlinked) {
      this.#breakOfChain(examination, near.before[0]!, row, examination.origin);
    }
    if (known === undefined && !this.#isMixed) {
      this.#checkSuccessors(examination, row, near);
    }
    if (!hasSoundMetadata(block)) {
      examination.doubt('metadata');
    }
    return row;
  }

  get #isMixed(): boolean {
    return this.progress.genesis.length > 1;
  }

  /** Anybody can hash a forged block in another dialect, so a channel with any block in Fabric's own takes no other. */
  #checkData(examination: Examination, isRestored: boolean): Dialect | null {
    const { block } = examination;
    const dialect = dialectOf(block);
    if (dialect === null && isRestored) {
      examination.doubt('restored');
      return likelyDialectOf(block);
    }
    if (dialect === null || (dialect !== 'fabric' && this.progress.isFabric)) {
      const reason = `the transactions have the hash ${short(block.computedDataHash)}, but the header has ${short(block.dataHash)}`;
      examination.fault({ kind: 'data_hash', reason });
      return null;
    }
    const malformed =
      transactionsNotWellFormed(block) ??
      (block.number === 0 && !isConfigBlock(block) ? 'block 0 is not a configuration' : null);
    if (malformed !== null) {
      examination.fault({ kind: 'malformed', reason: malformed });
      return null;
    }
    this.progress.isFabric ||= dialect === 'fabric';
    return dialect;
  }

  #breakOfChain(examination: Examination, before: BlockRow, after: BlockRow, origin: Origin): void {
    const reason = `block ${before.number} has the hash ${short(before.hash)}, but block ${after.number} names ${short(after.previous)}`;
    examination.fault({ kind: 'link', reason, other: this.progress.copies[before.copy]!.name }, origin, after.number);
  }

  #checkSuccessors(examination: Examination, row: BlockRow, { same, after }: Near): void {
    const { copies } = this.progress;
    const [other] = same;
    if (other !== undefined) {
      const reason = `its hash is ${short(row.hash)}, and that of the other is ${short(other.hash)}`;
      examination.fault({ kind: 'fork', reason, other: copies[other.copy]!.name });
    } else if (after.length > 0 && !after.some(({ previous }) => isSame(previous, row.hash))) {
      this.#breakOfChain(examination, row, after[0]!, { copy: copies[after[0]!.copy]!.name });
    }
  }

  /** Also finds the configuration after the block. @returns false if the signatures are invalid */
  async #checkOrderers(
    examination: Examination,
    row: BlockRow,
    parent: BlockRow | undefined,
    near: Near,
  ): Promise<boolean> {
    const { block, number } = examination;
    const isConfig = isConfigBlock(block);
    const signatures = hash('sha256', block.metadata[0] ?? '', 'buffer').subarray(0, 16);
    if (row.signed !== null && isSame(row.signed, signatures) && !isConfig && parent?.configuration == null) {
      return true;
    }
    const under = number === 0 ? undefined : await this.#inForce(block, parent);
    if (typeof under?.bundle === 'string') {
      examination.doubt('unsupported', `configuration block ${under.number}: ${under.bundle}`);
    } else if (under !== undefined && (row.signed === null || !isSame(row.signed, signatures))) {
      const reason = await this.#whyUnsigned(examination, under.bundle);
      if (reason !== null) {
        examination.fault({ kind: 'signatures', reason, ...this.#uncheckedBefore(parent, near) });
        return false;
      }
      row.signed = signatures;
    }
    if (isConfig) {
      row.configuration = (await this.#configurationIn(examination, under)).key;
    } else {
      row.configuration = under?.key ?? row.configuration;
    }
    this.#noteWaiting(block, row, parent);
    return true;
  }

  async #whyUnsigned(examination: Examination, bundle: ChannelBundle): Promise<string | null> {
    const { block, number } = examination;
    try {
      const { rejected } = await this.#modules.validator.checkOrderers(block, bundle);
      const isStranger = ({ consenterId }: BlockView['signatures'][number]) =>
        consenterId !== null && bundle.consenterIdentity(consenterId) === null;
      if (rejected.length > 0 || block.signatures.some(isStranger)) {
        examination.doubt('surplus_signature');
      }
      if (block.number !== number) {
        throw new CommitError('unexpected_number', block.number, `it follows block ${number - 1}`);
      }
      return null;
    } catch (error) {
      if (!isBeyondFtl(error)) {
        throw error;
      }
      return error.message.replace(`block ${number}: `, '');
    }
  }

  /** Whoever changes a block that FTL cannot check, and links the later ones to it, breaks the first signature that FTL can check. */
  #uncheckedBefore(parent: BlockRow | undefined, { same }: Near): Pick<BlockFault, 'uncheckedFrom'> {
    if (parent?.signed !== null || same.some(({ signed, previous }) => signed && isSame(previous, parent.hash))) {
      return {};
    }
    const { number } = parent;
    const span = this.progress.doubts.find(
      ({ reason, first, last }) => reason === 'unsupported' && first <= number && number <= last,
    );
    return { uncheckedFrom: span?.first ?? number };
  }

  /** The hash link decides, because a forged block could name an unknown configuration, or a replaced one that needs fewer signatures. */
  async #inForce(block: BlockView, parent: BlockRow | undefined): Promise<Configuration | undefined> {
    if (parent !== undefined && parent.configuration !== null) {
      return this.#configurations.byKey(parent.configuration);
    }
    if (this.#isMixed) {
      return undefined;
    }
    const { number } = block;
    const own = isConfigBlock(block) ? bundleOf(block) : null;
    const named = Math.min(configurationNumber(block), number - 1);
    const known = () => {
      const last = this.#configurations.before(number);
      const follows =
        typeof own === 'object' && typeof last?.bundle === 'object' && last.bundle.sequence + 1 >= (own?.sequence ?? 0);
      return (own === null ? (last?.number ?? -1) >= named : follows) ? last : undefined;
    };
    // The block before a configuration names the previous configuration.
    return known() ?? (await this.#earlierBlock(named), known());
  }

  async #configurationIn(examination: Examination, under: Configuration | undefined): Promise<Configuration> {
    const { block, number } = examination;
    const bundle = bundleOf(block);
    if (typeof bundle === 'string' && number === 0) {
      examination.doubt('unsupported', `configuration block 0: ${bundle}`);
    }
    const isApproved = number === 0 || (await this.#isApproved(examination, under));
    const isAnchored = isApproved && (number === 0 || under?.standing !== 'unproved');
    return this.#configurations.add(block, bundle, isAnchored ? 'anchored' : 'unproved');
  }

  async #isApproved(examination: Examination, under: Configuration | undefined): Promise<boolean> {
    const { block } = examination;
    if (typeof under?.bundle !== 'object') {
      return false;
    }
    // No peer validates a system channel, and the signatures of a restored update cannot be verified.
    if (under.bundle.application === null || !block.dataHashMatches) {
      return true;
    }
    try {
      await applyRecorded(under.bundle, block.envelopes[0]!.payload.data);
      return true;
    } catch (error) {
      if (!(error instanceof ChannelError)) {
        throw error;
      }
      // The update is approved if only FTL cannot use its result.
      const isBeyond = ['unsupported_capability', 'too_large', 'bad_msp'].includes(error.code);
      if (!isBeyond) {
        examination.fault({ kind: 'configuration', reason: error.message });
      }
      return isBeyond;
    }
  }

  #noteWaiting(block: BlockView, { number, configuration, signed }: BlockRow, parent: BlockRow | undefined): void {
    const { progress } = this;
    const isWaiting = number > 0 && signed === null && parent?.configuration !== null && !this.#isMixed;
    if (isWaiting || progress.waiting.length > 0) {
      progress.waiting = progress.waiting.filter(
        (one) => one.block !== number && (configuration !== null || one.block !== number + 1),
      );
    }
    if (isWaiting && configuration === null) {
      progress.waiting.push({ block: number, configuration: configurationNumber(block) });
    }
  }

  async #earlierBlock(number: number): Promise<BlockView | null> {
    if (this.#missing.has(number) || this.#missing.size >= MAX_MISSING) {
      return null;
    }
    const found = await this.#modules.fetch(this.#name, number);
    // Until it has passed, so that a block that names itself ends the search.
    this.#missing.add(number);
    if (
      found?.block.number !== number ||
      !(await this.take(found.block, found, found.taking === 'restored' ? 'restored' : 'context'))
    ) {
      return null;
    }
    this.#missing.delete(number);
    return found.block;
  }

  /** Validates the block's transactions, unless a run has done that and no earlier one has reached it. */
  async #validate(examination: Examination, row: BlockRow, near: Near): Promise<readonly Expectation[] | undefined> {
    const { block, number, time } = examination;
    const { progress } = this;
    const parent = near.before.find((one) => isSame(one.hash, block.previousHash));
    const under =
      number === 0
        ? row.configuration
        : row.signed && (parent?.configuration ?? (await this.#inForce(block, parent))?.key);
    const configuration = typeof under === 'number' ? this.#configurations.byKey(under) : undefined;
    const bundle = configuration?.bundle;
    const continued = this.runBefore(block);
    const isCovered =
      number === 0
        ? near.same.some((one) => one === row && one.expected !== null)
        : progress.runs.some(({ first, last }) => first <= number && number <= last);
    if (typeof bundle !== 'object' || (continued === undefined ? isCovered : continued.isEnded)) {
      if (continued !== undefined) {
        continued.isEnded = true;
      }
      return undefined;
    }
    const isAnchored = configuration?.standing !== 'unproved';
    const run = continued ?? { key: this.#newRunKey(), first: number, last: number, hash: '', isAnchored, doubts: [] };
    try {
      const judged = await this.#judge(run, block, bundle, time);
      this.#extend(run, row);
      return judged && this.#conclude(examination, run, row, parent, judged);
    } catch (error) {
      if (!(isBeyondFtl(error) || error instanceof ChannelError)) {
        throw error;
      }
      run.isEnded = true;
      this.#validations.delete(run);
      examination.doubt('unsupported', error.message);
      return undefined;
    }
  }

  async #judge(run: Run, block: BlockView, bundle: ChannelBundle, time: number): Promise<JudgedBlock | undefined> {
    if (bundle.application === null || !block.dataHashMatches) {
      return undefined;
    }
    bundle.requireSupported('peer');
    return this.#validationOf(run).validate(block, bundle, time);
  }

  #conclude(
    examination: Examination,
    run: Run,
    row: BlockRow,
    parent: BlockRow | undefined,
    judged: JudgedBlock,
  ): readonly Expectation[] {
    const { block, number, origin } = examination;
    const { expectations, transactions, updates } = judged;
    row.expected = Uint8Array.from(expectations, ({ code }) => code);
    for (const [index, { doubt }] of expectations.entries()) {
      // That a run lacks earlier blocks shows in its range.
      if (doubt !== null && doubt !== 'earlier_blocks') {
        const isOfChaincode = doubt === 'plugin' || doubt === 'expired_keys';
        examination.doubt(doubt, isOfChaincode ? (transactions[index]!.written?.chaincode ?? '') : '', run.doubts);
      }
    }
    const recorded = recordedCodes(block);
    const isAsRecorded =
      run.first === 0 &&
      recorded?.every((code, index) => (code === Code.VALID) === (row.expected![index] === Code.VALID));
    const isChained =
      number === 1 || (parent?.coder != null && this.progress.copies[parent.coder]!.name === origin.copy);
    if (
      number > 0 &&
      isAsRecorded &&
      isChained &&
      !fitsCommitHash(block, number === 1 ? null : parent!.commitHash, updates)
    ) {
      examination.doubt('metadata');
    }
    return expectations;
  }

  /** A run that reaches the end of a later one replaces it. */
  #extend(run: Run, { number, hash: tip }: BlockRow): void {
    const { progress } = this;
    Object.assign(run, { last: number, hash: hex(tip) });
    const replaced = progress.runs.filter((other) => other !== run && other.hash === run.hash);
    for (const other of replaced) {
      this.#validationOf(other).state.delete();
      this.#validations.delete(other);
    }
    progress.runs = [...new Set([...progress.runs, run])].filter((one) => !replaced.includes(one));
  }

  #validationOf(run: Run): RunValidation {
    const earlierBlock = (number: number) => this.#earlierBlock(number);
    return getOrMake(
      this.#validations,
      run,
      () => new RunValidation(run, { ...this.#modules, channel: this.#name, earlierBlock }),
    );
  }

  #newRunKey(): number {
    return this.#modules.db.number('UPDATE verifier SET runs = runs + 1 RETURNING runs');
  }
}

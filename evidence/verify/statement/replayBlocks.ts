import { atOnce } from '#base/steps.ts';
import { catching } from '#base/tryOr.ts';
import { type DecodedTransaction, decodeTransaction } from '#collector/blocks/transactionRecord.ts';
import { ContentsSettings } from '#collector/contents/contentsSettings.ts';
import { transactionContents } from '#collector/contents/transactionContents.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { type ChaincodeEffects, holdingsIn, type Movement } from '#ledger/assets/applyMapping.ts';
import type { LedgerPosition } from '#ledger/assets/assetReader.ts';
import { chosenKey } from '#ledger/assets/fields.ts';
import { interpret } from '#ledger/assets/interpret.ts';
import { type Mapping, readsKeys } from '#ledger/assets/mapping.ts';
import { effectsOf } from '#ledger/assets/transactionTransfers.ts';
import type { OmissionKind } from '#ledger/tables/omission.ts';
import { mayNeedSchema, withAllNumberedFields } from '#trace/contents/protobuf/withNumberedFields.ts';
import { keyParts } from '#trace/keys/keyParts.ts';
import { type ExportedTransaction, LIMITS, type Manifest, positionText, type StatementSubject } from '../../format.ts';
import { followsFromHoldings } from '../../statement/earlierVersions.ts';
import { KeyVersions, type Replacement } from './keyVersions.ts';
import { type SoleBalance, soleBalances } from './soleBalances.ts';

/** Why the blocks in a file do not give a transaction's transfers. */
export type Obstacle = 'absent' | 'blind' | 'too_large' | 'earlier_rules' | 'protobuf';

/** What a valid transaction did to the account of a statement, according to the blocks in the file. */
export interface Replayed extends LedgerPosition {
  readonly txId: string;
  readonly time: string | null;
  readonly creator: string | null;
  /** With the obstacle `blind`, they presume that the file has the last version of each key. Null if they are unknown even then. */
  readonly movements: readonly Movement[] | null;
  /** Null if the blocks prove `movements`. */
  readonly obstacle: Obstacle | null;
  /** The bases of the keys that may have held something. Even without an obstacle, a blind write may have destroyed a holding. */
  readonly bases: ReadonlySet<Replacement['basis']>;
  /** The blocks from which the movements follow. */
  readonly blocks: readonly number[];
  readonly balances: readonly (SoleBalance & Pick<Replacement, 'writtenIn'>)[];
  readonly isStale: boolean;
}

const TOO_LARGE: ReadonlySet<OmissionKind> = new Set(['cut', 'too_many_keys']);

/** Applies a mapping to the blocks of a file with the rules that made the statement. Blocks must come in ascending order. */
export class BlockReplay {
  /** The valid transactions that the file lists, by ID. */
  readonly listed = new Map<string, Replayed>();
  /** The other valid transactions of the period that moved assets of the account. */
  readonly unlisted: Replayed[] = [];
  /** The payments of the account to itself that the exporting release did not list, by the IDs of their transactions. */
  readonly omittedSelfPayments: string[] = [];
  readonly #mapping: Mapping;
  readonly #subject: StatementSubject;
  readonly #transactions: ReadonlyMap<string, ExportedTransaction>;
  readonly #settings: ContentsSettings;
  readonly #versions: KeyVersions;
  /** The earlier versions that the exporter names, until a block shows them. Null if it left them out. */
  readonly #earlier: Set<string> | null;
  readonly #hasEarlierRules: boolean;
  readonly #listsSelfPayments: boolean;
  #movements = 0;

  constructor(mapping: Mapping, subject: StatementSubject, { ftl, transactions, statement }: Manifest) {
    this.#mapping = mapping;
    this.#subject = subject;
    this.#transactions = new Map(transactions.map((one) => [one.txId, one]));
    this.#settings = new ContentsSettings({ chaincodes: [subject.namespace], maxValueBytes: LIMITS.blockBytes });
    this.#versions = new KeyVersions((key, value) => holdingsIn(mapping, subject.namespace, key, value).length > 0);
    this.#earlier = statement?.earlier === undefined ? null : new Set(statement.earlier);
    this.#hasEarlierRules = statement === undefined;
    this.#listsSelfPayments = !/^0\.[0-4]\./.test(ftl);
  }

  /** Whether the exporter promises all versions that the listed transactions replaced, and the blocks have them. */
  get hasEarlierVersions(): boolean {
    return this.#earlier?.size === 0 && this.#versions.hasAllNeeded;
  }

  add(block: BlockView): void {
    for (const [txIndex, { length }] of block.data.entries()) {
      if (length > 0) {
        const transaction = decodeTransaction(block, txIndex);
        catching(ProtoError, () => this.#add(transaction, { block: block.number, txIndex }), undefined);
      }
    }
  }

  #add(transaction: DecodedTransaction, position: LedgerPosition): void {
    const { fields, action } = transaction;
    const { namespace, firstBlock, lastBlock } = this.#subject;
    const listed = this.#transactions.get(fields.tx_id);
    const isListed = listed?.block === position.block && (listed.index ?? position.txIndex) === position.txIndex;
    const isNeeded = this.#earlier?.delete(positionText(position)) === true || isListed;
    // An orderer's copy of a block has no validation codes.
    if (fields.code === undefined ? !isNeeded : fields.code !== 'VALID') {
      return;
    }
    const chaincode = fields.chaincode ?? '';
    const contents = withAllNumberedFields(
      (action && atOnce(transactionContents(action, chaincode, this.#settings))) ?? { writes: [] },
    );
    const written = contents.writes.filter((one) => one.namespace === namespace);
    if (isListed || (position.block >= firstBlock && position.block <= lastBlock)) {
      const effects = effectsOf({ ...contents, ...position, chaincode }, fields.function ?? null).find(
        (one) => one.chaincode === namespace,
      );
      const writes = this.#versions.replacements(
        fields.tx_id,
        written,
        action?.readWriteSet.namespace(namespace) ?? null,
      );
      const replayed = this.#replayed(transaction, position, { chaincode: namespace, call: null, ...effects, writes });
      if (isListed) {
        this.listed.set(fields.tx_id, replayed);
      } else if (
        replayed.obstacle === null &&
        replayed.movements!.length > 0 &&
        this.unlisted.length < LIMITS.transactions
      ) {
        this.unlisted.push(replayed);
      }
    }
    this.#versions.add(position, written, isNeeded);
  }

  #replayed(
    { fields, time }: DecodedTransaction,
    position: LedgerPosition,
    effects: ChaincodeEffects & { readonly writes: readonly Replacement[] },
  ): Replayed {
    const [mapping, subject] = [this.#mapping, this.#subject];
    const writes: readonly Replacement[] = effects.writes;
    const isOwn = ({ asset }: { readonly asset: string }) => asset === (subject.asset ?? asset);
    const isDerived = followsFromHoldings(mapping, effects.call !== null);
    const rules = isDerived ? [mapping.holdings!] : (mapping.transfers ?? []).filter(readsKeys);
    const used = writes.filter(({ key }) => rules.some((rule) => chosenKey(rule, key) !== null));
    const bases = new Set(used.map(({ basis }) => basis));
    const proved = interpret(mapping, effects);
    // The exporter may have had a .proto file, whose names the mapping uses.
    const values = [
      ...used.flatMap(({ value, before }) => [value, before]),
      ...(effects.call?.arguments ?? []),
      effects.call?.event?.payload,
    ];
    const isUnread = proved.movements.length === 0 && values.some((value) => !!value && mayNeedSchema(value));
    const found = isUnread ? 'protobuf' : this.#obstacle(proved.omissions, used, bases);
    const presuming = () =>
      writes.map(({ key, value, before, presumed = before }) => ({ key, value, before: presumed }));
    const read = found === 'blind' && isDerived ? interpret(mapping, { ...effects, writes: presuming() }) : proved;
    const isKnown = !isUnread && this.#obstacle(read.omissions, used, bases) === null;
    const ofAccount = read.movements.filter(
      (one) => isOwn(one) && (one.from === subject.account || one.to === subject.account),
    );
    const toOthers = ofAccount.filter(({ from, to }) => from !== to);
    // A payment to oneself has two rows, one on each side.
    const own = this.#listsSelfPayments ? [...ofAccount, ...ofAccount.filter(({ from, to }) => from === to)] : toOthers;
    if (own.length < ofAccount.length && this.omittedSelfPayments.length < LIMITS.transactions) {
      this.omittedSelfPayments.push(fields.tx_id);
    }
    const writtenIn = new Map(writes.map((one) => [one.key, one.writtenIn]));
    const balances = soleBalances(mapping, subject, writes).filter(isOwn);
    // Memory must not grow with what the blocks contain.
    const hasRoom = (this.#movements += Math.max(own.length, balances.length)) <= 2 * LIMITS.statementRows;
    return {
      ...position,
      txId: fields.tx_id,
      time,
      creator: fields.sender?.id ?? null,
      movements: hasRoom && isKnown ? own : null,
      obstacle: hasRoom ? found : 'too_large',
      bases,
      blocks: [...new Set([position.block, ...used.flatMap((one) => one.writtenIn ?? [])])],
      balances: hasRoom ? balances.map((one) => Object.assign(one, { writtenIn: writtenIn.get(one.key) })) : [],
      isStale: writes.some(({ basis }) => basis === 'stale'),
    };
  }

  #obstacle(
    omissions: readonly OmissionKind[],
    used: readonly Replacement[],
    bases: Replayed['bases'],
  ): Obstacle | null {
    if (omissions.includes('earlier_value')) {
      return bases.has('absent') ? 'absent' : 'blind';
    }
    if (omissions.includes('too_complex') || (used.length > 0 && omissions.some((kind) => TOO_LARGE.has(kind)))) {
      return 'too_large';
    }
    // Release 0.3.0 named the items of composite keys differently, and took an item that it could no longer read for a burn.
    const hasChanged =
      this.#mapping.name === 'owner-field' &&
      (omissions.length > 0 ||
        used.some(({ key, value }) => keyParts(key) !== null && (value?.form ?? 'json') === 'json'));
    return this.#hasEarlierRules && hasChanged ? 'earlier_rules' : null;
  }
}

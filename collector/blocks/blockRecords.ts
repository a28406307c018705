import { hash } from 'node:crypto';
import { BoundedMap } from '#base/boundedMap.ts';
import { hex } from '#base/bytes.ts';
import type { Steps } from '#base/steps.ts';
import { tryOr } from '#base/tryOr.ts';
import { encodeConfig } from '#fabric/channel/configGroup.ts';
import { decodeConfigEnvelope } from '#fabric/channel/configUpdate.ts';
import { type Dialect, headerHashIn, SM3_NOT_CHECKED } from '#fabric/protos/blockDialect.ts';
import { bftProposer, type ViewMetadata } from '#fabric/protos/bftProposer.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { ConfigView } from '#fabric/protos/configView.ts';
import { APPROVE_FUNCTION, definitionArguments } from '#fabric/protos/definitionArguments.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { isPrintableAscii } from '#fabric/protos/functionName.ts';
import { definitionsOf, LIFECYCLE_NAMESPACE } from '#fabric/protos/lifecycleView.ts';
import { type CertificateView, IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { CONTENTS_POINT, contentsRecord } from '#trace/contents/contentsRecord.ts';
import type { PartialIdentity } from '#trace/record/identity.ts';
import { ECS_VERSION, type FtlFields, RECORD_VERSION, type StoredRecord, traceIdOf } from '#trace/record/record.ts';
import type { ConfigUpdate } from '#trace/record/recordedNetwork.ts';
import { memoised } from '#base/memoised.ts';
import type { ContentsSettings } from '../contents/contentsSettings.ts';
import { transactionContents } from '../contents/transactionContents.ts';
import { identityOf, viewOf } from './blockIdentity.ts';
import { type CertificatePlace, certificateFields } from './certificateFields.ts';
import { configUpdateOf } from './configUpdate.ts';
import {
  chaincodeApprovalOf,
  chaincodeDefinitionOf,
  channelConfigOf,
  configCertificates,
  consenterIdentities,
} from './networkFacts.ts';
import { type DecodedTransaction, decodePart, decodeTransaction } from './transactionRecord.ts';
import { contentId } from '../pipeline/recordId.ts';
import { encodedField } from './encodedField.ts';

/** Maximum number of remembered facts. Above it, they are written again, which is harmless because their record IDs are the same. */
const MAX_REMEMBERED_FACTS = 10_000;
/** Maximum number of remembered configurations. They are needed to resolve consenter IDs. */
const MAX_CONFIGS = 64;
/** The timestamp that records get if their block has none. */
const NO_TIME = '1970-01-01T00:00:00.000000Z';
/** Part of a record's ID, so that a store of an earlier release gains the field `encoded` when it reads a block again. */
const ENCODED = 'encoded';
/** The same for a function whose name is not ASCII. Earlier releases took that name for the first argument. */
const namingOf = ({ function: name }: Partial<FtlFields>): string =>
  name === undefined || isPrintableAscii(name) ? '' : '\0named';
/** The same for the fields `write_details`, `key_limit` and `chaincode_version`. */
const detailOf = ({
  write_details: details,
  key_limit: limit,
  chaincode_version: version,
}: Partial<FtlFields>): string =>
  `${details ? '\0detailed' : ''}${limit === undefined ? '' : `\0${limit}`}${version ? '\0version' : ''}`;

/** The state that a source keeps between blocks. */
export class BlockMemory {
  readonly #told = new BoundedMap<string, true>(MAX_REMEMBERED_FACTS);
  readonly #configs = new BoundedMap<string, ConfigView>(MAX_CONFIGS);
  readonly #holders = new WeakSet<PartialIdentity>();
  /** BFT: the metadata of each channel's last block. */
  readonly lastViews = new BoundedMap<string, ViewMetadata & { readonly block: number }>(MAX_REMEMBERED_FACTS);

  /** Returns whether a certificate's holder is new, and remembers it. Cheaper than `isNew`, because it runs for every transaction. */
  isNewHolder(identity: PartialIdentity): boolean {
    if (this.#holders.has(identity)) {
      return false;
    }
    this.#holders.add(identity);
    return true;
  }

  /** Returns whether the fact is new, and remembers it. */
  isNew(fact: string): boolean {
    if (this.#told.has(fact)) {
      return false;
    }
    this.#told.set(fact, true);
    return true;
  }

  keepConfig(channel: string, block: number, config: ConfigView): void {
    this.#configs.set(`${channel}\0${block}`, config);
  }

  config(channel: string, block: number): ConfigView | null {
    return this.#configs.get(`${channel}\0${block}`) ?? null;
  }

  /** Returns the previous configuration, if known. */
  configBefore(channel: string, { sequence }: ConfigView): ConfigView | null {
    for (const [key, config] of this.#configs) {
      if (config.sequence === sequence - 1 && key.startsWith(`${channel}\0`)) {
        return config;
      }
    }
    return null;
  }
}

/** Returns all records of a valid block: the header, the transactions, facts about the network that are new to `memory`, and contents. */
export function* blockRecords(
  block: BlockView,
  channel: string,
  dialect: Dialect,
  memory: BlockMemory,
  { contents, onlyContents = false }: { readonly contents?: ContentsSettings; readonly onlyContents?: boolean } = {},
): Steps<StoredRecord[]> {
  const writer = new Writer(block, channel, dialect, memory);
  // The pauses come first, so that another source cannot rely on a fact in `memory` whose record is not on its way to the store.
  const ofContents = contents === undefined ? [] : yield* writer.contents(contents);
  return onlyContents ? ofContents : [...writer.write(), ...ofContents];
}

class Writer {
  readonly #block: BlockView;
  readonly #channel: string;
  readonly #dialect: Dialect;
  readonly #memory: BlockMemory;
  readonly #hash: string;
  readonly #place: { readonly number: number; readonly hash: string };
  readonly #transactions: readonly DecodedTransaction[];
  /** The latest timestamp of the transactions. */
  readonly #time: string;
  readonly #facts: StoredRecord[] = [];
  /** Errors outside the transactions. */
  readonly #errors: string[] = [];

  constructor(block: BlockView, channel: string, dialect: Dialect, memory: BlockMemory) {
    this.#block = block;
    this.#channel = channel;
    this.#dialect = dialect;
    this.#memory = memory;
    this.#hash = hex(dialect === 'fabric' ? block.hash : headerHashIn(dialect, block));
    this.#place = { number: block.number, hash: this.#hash };
    this.#transactions = block.envelopes.map((_, index) => decodeTransaction(block, index, dialect));
    this.#time = this.#transactions.reduce((latest, { time }) => (time !== null && time > latest ? time : latest), '');
    this.#time ||= NO_TIME;
  }

  write(): StoredRecord[] {
    const signers = this.#part(() => this.#signers()) ?? [];
    for (const [index, one] of this.#transactions.entries()) {
      this.#factsOf(one, index);
    }
    for (const signer of signers) {
      this.#identity(signer);
      this.#holder(signer);
    }
    return [this.#header(signers), ...this.#transactions.map((one) => this.#transaction(one)), ...this.#facts];
  }

  *contents(settings: ContentsSettings): Steps<StoredRecord[]> {
    const records: StoredRecord[] = [];
    for (const [txIndex, { fields, time, action }] of this.#transactions.entries()) {
      const { tx_id: txId, chaincode = '', sender } = fields;
      const contents = action && (yield* transactionContents(action, chaincode, settings));
      if (contents === null) {
        continue;
      }
      const place = { channel: this.#channel, txId, block: this.#block.number, txIndex };
      // Earlier releases stored these transactions without the three facts. Another ID replaces only their contents.
      const added = (contents.status ?? contents.message ?? contents.isInit) === undefined ? '' : '\0response';
      records.push({
        // The ID depends on the masks, so that changed masks give a new record, which replaces the earlier one.
        id: this.#idOf(CONTENTS_POINT, `${txIndex}\0${settings.fingerprint}${added}${namingOf(fields)}`),
        record: contentsRecord({ ...place, chaincode, msp: sender?.msp, time: time ?? this.#time, ...contents }),
      });
    }
    return records;
  }

  #header(signers: PartialIdentity[]): StoredRecord {
    const block = this.#block;
    const commitHash = this.#part(() => block.commitHash);
    const consensus = this.#part(() => this.#proposal());
    const lastConfig = this.#part(() => block.lastConfig) ?? 0;
    const fields: Partial<FtlFields> = {
      block: {
        number: block.number,
        hash: this.#hash,
        // Leave out a hash of the wrong length, which the schema would refuse. Fabric itself never writes such a hash.
        ...(block.previousHash.length === 32 || block.previousHash.length === 0
          ? { previous_hash: hex(block.previousHash) }
          : {}),
        data_hash: hex(block.dataHash),
      },
      txs: this.#transactions.map(listed),
      ...(commitHash?.length === 32 ? { commit_hash: hex(commitHash) } : {}),
    };
    const error = this.#errors[0];
    // Copies of a block differ in signatures, codes and commit hash, so the ID depends on them. It must not depend on whether a consenter
    // ID could be resolved.
    const signatures = this.#part(() => block.signatures.map(({ creator, consenterId }) => creator ?? consenterId));
    const origin = hash('sha256', JSON.stringify([fields, signatures?.map(rawSigner)]), 'hex');
    const bytes = block.data.reduce((sum, { length }) => sum + length, 0);
    return this.#stored(
      'block.header',
      {
        ...fields,
        ...(consensus && { consensus }),
        signers,
        ...(this.#dialect === 'sm3' && { signatures: { state: 'not_checked', reason: SM3_NOT_CHECKED } }),
        data_bytes: bytes,
        ...(lastConfig > 0 && lastConfig <= block.number && { last_config: lastConfig }),
        ...(error === undefined ? {} : { error }),
      },
      origin,
    );
  }

  #transaction({ fields, time }: DecodedTransaction): StoredRecord {
    const update = fields.tx_type === 'CONFIG' ? this.#part(() => this.#configUpdate(fields.tx_index ?? 0)) : null;
    for (const signer of update?.signers ?? []) {
      this.#holder(signer);
    }
    // Copy the fields only once, because this runs for every transaction.
    const ftl: FtlFields = { version: RECORD_VERSION, point: 'block.tx', channel: this.#channel, ...fields };
    if (update !== null) {
      ftl.config_update = update;
    }
    ftl.tx_bytes = this.#block.data[fields.tx_index ?? 0]?.length ?? 0;
    ftl.block = this.#place;
    ftl.source = 'block';
    const traceId = traceIdOf(this.#channel, fields.tx_id);
    return {
      // The block hash covers all data except the validation code, which the peer adds.
      id: this.#idOf('block.tx', `${fields.tx_index}\0${fields.code ?? ''}${detailOf(fields)}${namingOf(fields)}`),
      record: { '@timestamp': time ?? this.#time, 'ecs.version': ECS_VERSION, 'trace.id': traceId, ftl },
    };
  }

  #factsOf({ fields, action }: DecodedTransaction, index: number): void {
    const { code = 'VALID', sender } = fields;
    if (sender !== undefined) {
      this.#holder(sender);
    }
    for (const endorser of fields.endorsers ?? []) {
      this.#identity(endorser);
      // Record endorsers' certificates only if the transaction is valid. Orderers verify only the creator, so others may be forged.
      if (code === 'VALID') {
        this.#holder(endorser);
      }
    }
    // Blocks of orderers have no codes. Their configuration transactions are valid, but a chaincode definition may still be invalid.
    if (fields.tx_type === 'CONFIG' && code === 'VALID') {
      this.#configuration(index);
    }
    if (action !== null && fields.code === 'VALID') {
      for (const view of this.#part(() => definitionsOf(action)) ?? []) {
        const definition = chaincodeDefinitionOf(view);
        this.#fact(
          'chaincode.definition',
          { definition, ...encodedField(this.#part(() => action.invocation.args[1])) },
          ENCODED + JSON.stringify(definition),
        );
      }
      // A peer writes an approval to the implicit collection of its own organisation.
      const msp = fields.chaincode === LIFECYCLE_NAMESPACE ? fields.endorsers?.[0]?.msp : undefined;
      const approved = msp && this.#part(() => definitionArguments(action.invocation, APPROVE_FUNCTION));
      if (msp && approved && Number.isSafeInteger(approved.sequence)) {
        const approval = chaincodeApprovalOf(msp, approved);
        this.#fact('chaincode.approval', { approval }, JSON.stringify(approval));
      }
    }
  }

  #configUpdate(index: number): ConfigUpdate | null {
    const envelope = this.#block.envelopes[index] as EnvelopeView;
    return configUpdateOf(envelope, this.#memory.configBefore(this.#channel, envelope.config));
  }

  #configuration(index: number): void {
    this.#part(() => {
      const config = (this.#block.envelopes[index] as EnvelopeView).config;
      const ids = config.consensusType === 'etcdraft' ? this.#block.consenterIds : [];
      const fields = channelConfigOf(config, ids);
      const consenters = consenterIdentities(config);
      this.#memory.keepConfig(this.#channel, this.#block.number, config);
      // A configuration that FTL cannot load is stored too, so that preflight can say why.
      const whole = tryOr(() => decodeConfigEnvelope(this.#block.envelopes[index]!.payload.data).config, null);
      const bytes = whole && encodeConfig(whole);
      this.#fact('channel.config', { config: fields, ...encodedField(bytes) }, ENCODED + JSON.stringify(fields));
      for (const consenter of consenters) {
        this.#identity(consenter);
      }
      for (const { certificate, place } of configCertificates(config)) {
        this.#certificate(certificate, place);
      }
    });
  }

  /** The configuration under which the block was ordered. For a configuration block, it is the previous one. */
  #configInForce(): ConfigView | null {
    const { number, lastConfig } = this.#block;
    const own = this.#block.envelopes[0];
    return lastConfig === number && own !== undefined && this.#transactions[0]?.fields.tx_type === 'CONFIG'
      ? this.#memory.configBefore(this.#channel, own.config)
      : this.#memory.config(this.#channel, lastConfig ?? 0);
  }

  /** Returns the orderers that signed the block. Consenter IDs (BFT) are resolved with the configuration, if known. */
  #signers(): PartialIdentity[] {
    return this.#block.signatures.map(({ creator, consenterId }) => {
      if (creator !== null) {
        return creator.length === 0 ? { kind: 'orderer' } : identityOf(IdentityView.fromBytes(creator), 'orderer');
      }
      const identity = this.#configInForce()?.consenters.find(({ id }) => id === consenterId)?.identity;
      return identity?.certificate ? identityOf(identity, 'orderer') : { kind: 'orderer', consenter: consenterId };
    });
  }

  /** BFT: the view of the block, and the consenter that proposed it if the configuration is known. */
  #proposal(): NonNullable<FtlFields['consensus']> | null {
    const { number, signatures } = this.#block;
    const metadata = signatures.some(({ consenterId }) => consenterId !== null) ? this.#block.viewMetadata : null;
    if (metadata === null) {
      return null;
    }
    const { lastViews } = this.#memory;
    const last = lastViews.get(this.#channel);
    const blacklist = number === 1 ? [] : last?.block === number - 1 ? last.blacklist : null;
    lastViews.set(this.#channel, { ...metadata, block: number });
    const config = this.#configInForce();
    const consenters = config?.consenters.flatMap(({ id }) => id ?? []) ?? [];
    const leader = config === null ? null : bftProposer(metadata, consenters, config.decisionsPerLeader, blacklist);
    return { view: metadata.view, ...(leader !== null && { leader }) };
  }

  #fact(point: FtlFields['point'], fields: Partial<FtlFields>, content: string): void {
    const stored = this.#stored(point, { block: this.#place, ...fields }, content);
    if (this.#memory.isNew(stored.id)) {
      this.#facts.push(stored);
    }
  }

  /** An identity does not depend on the channel or block, so its record ID does not either. */
  #identity(identity: PartialIdentity): void {
    if (identity.name === undefined && identity.fingerprint === undefined && identity.address === undefined) {
      return;
    }
    const id = identityRecordId(identity);
    if (this.#memory.isNew(id)) {
      this.#facts.push({ id, record: recordOf('node.identity', { sender: identity }, this.#time) });
    }
  }

  #holder(identity: PartialIdentity): void {
    if (!this.#memory.isNewHolder(identity)) {
      return;
    }
    const view = viewOf(identity);
    if (view?.certificate && identity.kind !== undefined && identity.kind !== 'chaincode') {
      this.#certificate(view.certificate, { msp: view.mspId, role: identity.kind, use: 'identity' });
    }
  }

  /** Like an identity, a certificate depends on neither the channel nor the block. */
  #certificate(view: CertificateView, place: CertificatePlace): void {
    const certificate = certificateFields(view, place);
    if (certificate === null) {
      return;
    }
    const id = contentId('certificate.seen', ENCODED + JSON.stringify(certificate));
    if (this.#memory.isNew(id)) {
      const fields = { certificate, ...encodedField(Buffer.from(view.x509.toString())) };
      this.#facts.push({ id, record: recordOf('certificate.seen', fields, this.#time) });
    }
  }

  #stored(point: FtlFields['point'], fields: Partial<FtlFields>, content: string): StoredRecord {
    return {
      id: this.#idOf(point, content),
      record: recordOf(point, { channel: this.#channel, ...fields }, this.#time),
    };
  }

  #idOf(point: FtlFields['point'], content: string): string {
    return hash('sha256', `${this.#channel}\0${this.#hash}\0${point}\0${content}`, 'hex').slice(0, 16);
  }

  #part<T>(read: () => T): T | null {
    return decodePart(read, this.#errors);
  }
}

/** Returns a transaction's entry for the list in the `block.header` record. */
function listed({
  fields: { tx_id: id, tx_type: type, code },
}: DecodedTransaction): NonNullable<FtlFields['txs']>[number] {
  if (type !== undefined && code !== undefined) {
    return { id, type, code };
  }
  return { id, ...(type !== undefined && { type }), ...(code !== undefined && { code }) };
}

const identityRecordId = memoised((identity: PartialIdentity) =>
  contentId('node.identity\0block', JSON.stringify(identity)),
);

function recordOf(point: FtlFields['point'], fields: Partial<FtlFields>, time: string): StoredRecord['record'] {
  return {
    '@timestamp': time,
    'ecs.version': ECS_VERSION,
    ftl: { version: RECORD_VERSION, point, ...fields, source: 'block' },
  };
}

const rawSigner = (signer: Uint8Array | number | null): string | number | null =>
  signer instanceof Uint8Array ? hash('sha256', signer, 'hex') : signer;

import type { Application } from '../generator/application.ts';
import type { Scenario } from '../generator/scenario.ts';
import type { TrueBlock, TrueTransaction } from '../generator/trueLedger.ts';

/** What the store still has of a ledger, and what the account may see. It follows from the scenario and the manual, not from the store. */
export class Evidence {
  readonly scenario: Scenario;
  /** The whole ledger, up to the last block of which any record remains. */
  readonly blocks: readonly TrueBlock[];
  /** Whether retention deleted a later block. A store remembers the number of its last block, and nothing else shows that one existed. */
  readonly hasExpiredEnd: boolean;
  /** The clients whose certificates were collected. Retention keeps certificates. */
  readonly knownClients: ReadonlySet<string>;

  constructor(scenario: Scenario, blocks: readonly TrueBlock[]) {
    this.scenario = scenario;
    this.blocks = blocks.slice(0, blocks.findLastIndex((block) => this.hasBlock(block) || this.hasLogs(block)) + 1);
    this.hasExpiredEnd = blocks.slice(this.blocks.length).some((one) => one.collected !== 'nothing');
    const collected = blocks.filter((block) => block.collected !== 'nothing');
    this.knownClients = new Set(collected.flatMap((block) => block.transactions.map(({ signer }) => signer.id)));
  }

  blockOf({ block }: TrueTransaction): TrueBlock {
    return this.blocks[block - 1]!;
  }

  /** Retention deletes a block once all its records are old, whichever clock dated them. */
  isExpired({ collected, transactions, logs, committedAt }: TrueBlock): boolean {
    const times = [
      ...(collected === 'nothing' ? [] : transactions.map(({ stated }) => stated)),
      ...(logs === 'none' ? [] : [committedAt]),
    ];
    return times.length > 0 && Math.max(...times) < (this.scenario.dropBefore ?? -Infinity);
  }

  hasBlock(block: TrueBlock): boolean {
    return block.collected !== 'nothing' && !this.isExpired(block);
  }

  hasLogs(block: TrueBlock): boolean {
    return block.logs !== 'none' && !this.isExpired(block);
  }

  hasCodes(block: TrueBlock): boolean {
    return block.collected !== 'noCodes' || this.hasLogs(block);
  }

  /** Contents expire by their transaction's timestamp. */
  hasContents(transaction: TrueTransaction): boolean {
    const { dropBefore, dropContentsBefore } = this.scenario;
    const block = this.blockOf(transaction);
    const isExpired = transaction.stated < Math.max(dropBefore ?? -Infinity, dropContentsBefore ?? -Infinity);
    return this.hasBlock(block) && block.collected !== 'noContents' && !isExpired;
  }

  isVisible({ signer }: TrueTransaction): boolean {
    return signer.msp === (this.scenario.organization ?? signer.msp);
  }

  /** Whether the account can see what a transaction wrote, and whether it was valid. Masks and cuts are another matter. */
  isReadable(transaction: TrueTransaction): boolean {
    return this.hasContents(transaction) && this.hasCodes(this.blockOf(transaction)) && this.isVisible(transaction);
  }

  /** Whether the account can read a transfer whole. Otherwise FTL may say that it recognises no assets, instead of answering. */
  showsAssets(application: Application): boolean {
    const isMasked = application.assets?.fields.includes(this.scenario.mask ?? '') ?? true;
    const transactions = this.blocks.flatMap((block) =>
      block.transactions.filter((one) => one.application === application),
    );
    const isWhole = (one: TrueTransaction) => one.isValid && this.isReadable(one) && !one.isLong;
    return (
      Boolean(application.assets?.mapping) &&
      !isMasked &&
      transactions.some((one) => isWhole(one) && one.moves.some(({ to }) => to !== null))
    );
  }

  /** Whether the evidence leaves it possible that a transaction is valid. */
  mayBeValid(transaction: TrueTransaction): boolean {
    return transaction.isValid || !this.hasCodes(this.blockOf(transaction));
  }
}

import {
  type Amount,
  amountText,
  type AssetRules,
  CLIENTS,
  type Holding,
  type Move,
} from '../generator/application.ts';
import { type TrueTransaction, valueIn } from '../generator/trueLedger.ts';
import type { Evidence } from './evidence.ts';
import { patternsIn } from './patterns.ts';
import { type AssetSubject, type BlockRange, line, type Question } from './question.ts';
import { placeOf, stateAfter, total, validIn } from './replay.ts';

export interface Transfer extends Move {
  readonly transaction: TrueTransaction;
}

type Asked<Kind> = Question<Extract<AssetSubject, { kind: Kind }>>;

export const isClient = (account: string | null): boolean => CLIENTS.some(({ id }) => id === account);

const transfersOf = (transactions: readonly TrueTransaction[]): Transfer[] =>
  transactions.flatMap((transaction) => transaction.moves.map((move) => ({ ...move, transaction })));

const isPayment = ({ from, to }: Move): boolean => from !== null && to !== null;
const isToSelf = ({ from, to }: Move): boolean => from === to;
const countAndSum = (moves: readonly Move[]) => [moves.length, amountText(total(moves))] as const;
const distinct = <T>(items: readonly T[]): T[] => [...new Set(items)];

const balanceIn = (holdings: readonly Holding[], account: string, asset: string): Amount =>
  total(holdings.filter((one) => one.account === account && one.asset === asset));

const transferLine = ({ transaction: { block, index, signer }, from, to, asset, amount }: Transfer): string =>
  line(`${block}:${index}`, signer.identity, from, to, asset, amountText(amount));

/** The true answers about one chaincode's assets in a range of blocks. Each figure is computed from the start of the ledger. */
export class AssetAnswers {
  readonly #rules: AssetRules;
  readonly #knownClients: ReadonlySet<string>;
  /** The valid transactions of the whole ledger, before the range, within it, and up to its end. */
  readonly #all: readonly TrueTransaction[];
  readonly #before: readonly TrueTransaction[];
  readonly #within: readonly TrueTransaction[];
  readonly #until: readonly TrueTransaction[];
  readonly transfers: readonly Transfer[];

  constructor({ blocks, knownClients }: Evidence, { application }: Question, { first, last }: BlockRange) {
    this.#rules = application.assets!;
    this.#knownClients = knownClients;
    this.#all = validIn(blocks, application, { first: 0, last: Infinity });
    this.#before = validIn(blocks, application, { first: 0, last: first - 1 });
    this.#within = validIn(blocks, application, { first, last });
    this.#until = [...this.#before, ...this.#within];
    this.transfers = transfersOf(this.#within);
  }

  lines(question: Question<AssetSubject>): string[] {
    switch (question.kind) {
      case 'overview':
        return this.#overview();
      case 'holders':
        return this.#holders();
      case 'transfers':
        return this.#listed(question);
      case 'statement':
        return this.#statement(question.account);
      case 'flows':
        return this.#flows(question);
      case 'discrepancies':
        return this.entriesOf('discrepancies', () => true);
      default:
        return patternsIn(this.transfers.filter((one) => isPayment(one) && !isToSelf(one)))
          .filter(({ kind, payments }) => this.#rules.kind !== 'items' || (kind === 'ring' && this.#circles(payments)))
          .map(({ kind, payments }) => line(kind, payments.length, ...payments.map(transferLine)));
    }
  }

  /** All transfers or discrepancies of some transactions in the range. */
  entriesOf(list: 'transfers' | 'discrepancies', isChosen: (transaction: TrueTransaction) => boolean): string[] {
    const chosen = this.#within.filter(isChosen);
    return list === 'transfers'
      ? transfersOf(chosen).map(transferLine)
      : chosen.flatMap((one) => this.discrepanciesOf(one));
  }

  /** Where the written balances changed by other amounts than the event claims. */
  discrepanciesOf(transaction: TrueTransaction): string[] {
    const { writes, previous, moves, block } = transaction;
    return (this.#rules.hasClaims ? writes : []).flatMap(([key, value]) => {
      const [after, before] = [value, valueIn(previous.get(key), key)].map(
        (one) => one !== null && this.#rules.holdingIn(key, one),
      );
      if (!after) {
        return [];
      }
      const { account, asset } = after;
      const written = after.amount - (before ? before.amount : 0n);
      const claimed =
        total(moves.filter(({ to }) => to === account)) - total(moves.filter(({ from }) => from === account));
      return claimed === written ? [] : line(block, account, asset, amountText(claimed), amountText(written));
    });
  }

  /** Whether an item returned to its first owner, or made the same step twice. */
  #circles(path: readonly Transfer[]): boolean {
    const mint = transfersOf(this.#all).find(({ from, asset }) => from === null && asset === path[0]!.asset);
    return path.some(
      ({ from, to }, at) => to === mint?.to || path.slice(0, at).some((one) => one.from === from && one.to === to),
    );
  }

  /** The cells that point out payments to oneself, which only private balances need. */
  #paidToSelf(account?: string): readonly (string | number)[] {
    const own = transfersOf(this.#until).filter((one) => isToSelf(one) && one.from === (account ?? one.from));
    return this.#rules.isPrivate && own.length > 0 ? countAndSum(own) : [];
  }

  #holdingsAfter(transactions: readonly TrueTransaction[]): Holding[] {
    if (this.#rules.isPrivate) {
      const all = transfersOf(transactions);
      return this.#rules.accounts
        .map((account) => ({
          account,
          asset: all[0]?.asset ?? '',
          amount: total(all.filter(({ to }) => to === account)) - total(all.filter(({ from }) => from === account)),
        }))
        .filter(({ amount }) => amount !== 0n);
    }
    return [...stateAfter(transactions)]
      .flatMap(([key, [value]]) => this.#rules.holdingIn(key, value) ?? [])
      .filter(({ amount }) => amount !== 0n);
  }

  #overview(): string[] {
    const holdings = this.#holdingsAfter(this.#until);
    const assets = distinct(transfersOf(this.#until).map(({ asset }) => asset));
    const differing = this.#within.filter((one) => this.discrepanciesOf(one).length > 0).length;
    return [
      line('all', assets.length, this.transfers.length, this.#rules.hasClaims ? differing : null),
      ...assets.flatMap((asset) => {
        const held = holdings.filter((one) => one.asset === asset);
        const own = this.transfers.filter((one) => one.asset === asset);
        const [mints, burns] = [own.filter(({ from }) => from === null), own.filter(({ to }) => to === null)];
        const byMinter = Map.groupBy(mints, ({ transaction }) => transaction.signer.identity);
        return [
          line(
            asset,
            'supply',
            amountText(total(held)),
            distinct(held.map(({ account }) => account)).length,
            ...this.#paidToSelf(),
          ),
          line(asset, 'minted', ...countAndSum(mints)),
          line(asset, 'burnt', ...countAndSum(burns)),
          line(asset, 'paid', ...countAndSum(own.filter(isPayment))),
        ].concat(Array.from(byMinter, ([minter, minted]) => line(asset, 'minted by', minter, ...countAndSum(minted))));
      }),
    ];
  }

  #holders(): string[] {
    const holdings = this.#holdingsAfter(this.#until);
    const payments = transfersOf(this.#until).filter(isPayment);
    return distinct(
      holdings.map(({ account, asset }) => {
        const sumOf = (party: 'from' | 'to') =>
          total(payments.filter((one) => one[party] === account && one.asset === asset));
        return line(
          account,
          asset,
          ...[balanceIn(holdings, account, asset), sumOf('from'), sumOf('to')].map(amountText),
          ...this.#paidToSelf(account),
        );
      }),
    );
  }

  #listed({ type, account }: Asked<'transfers'>): string[] {
    const hasType = (transfer: Transfer): boolean => {
      const { from, to, transaction } = transfer;
      return {
        any: true,
        payment: isPayment(transfer),
        self: isToSelf(transfer),
        mint: from === null,
        burn: to === null,
        delegated: isClient(from) && from !== transaction.signer.id,
        unidentified: to !== null && !this.#knownClients.has(to),
      }[type ?? 'any'];
    };
    if (account === undefined) {
      return this.transfers.filter(hasType).map(transferLine);
    }
    return this.transfers
      .filter((one) => hasType(one) && (one.from === account || one.to === account))
      .map((one) => {
        const holdings = this.#holdingsAfter(this.#until.slice(0, this.#until.indexOf(one.transaction) + 1));
        return line(transferLine(one), amountText(balanceIn(holdings, account, one.asset)));
      });
  }

  #statement(account: string): string[] {
    const [atStart, atEnd] = [this.#holdingsAfter(this.#before), this.#holdingsAfter(this.#until)];
    const own = this.transfers.filter(({ from, to }) => from === account || to === account);
    const held = [...atStart, ...atEnd].filter((one) => one.account === account);
    return distinct([...held, ...own].map(({ asset }) => asset)).flatMap((asset) => {
      const received = own.filter((one) => one.asset === asset && one.to === account);
      const paid = own.filter((one) => one.asset === asset && one.from === account);
      const opening = balanceIn(atStart, account, asset);
      const closing = opening + total(received) - total(paid);
      const side = (name: string, moves: readonly Move[], party: 'from' | 'to') => [
        line(asset, name, ...countAndSum(moves)),
        ...Array.from(
          Map.groupBy(moves, (one) => one[party]),
          ([other, shared]) => line(asset, name, other, ...countAndSum(shared)),
        ),
      ];
      const written = this.#rules.isPrivate ? null : amountText(balanceIn(atEnd, account, asset));
      const balances = [amountText(opening), amountText(closing), written, ...this.#paidToSelf(account)];
      return [line(asset, 'balances', ...balances)].concat(side('in', received, 'from'), side('out', paid, 'to'));
    });
  }

  #flows(question: Asked<'flows'>): string[] {
    const { account, direction, at } = question;
    const [own, other] = direction === 'back' ? (['to', 'from'] as const) : (['from', 'to'] as const);
    const linked = at === undefined ? this.#within : this.#linked(question, at);
    const transfers = transfersOf(this.#within.filter((one) => linked.includes(one))).filter(
      (one) => one[own] === account && one.asset === (at?.asset ?? one.asset),
    );
    // Balances have a flow for each counterparty, and coins and items for each transfer.
    const flows = Map.groupBy(transfers, (one) =>
      line(one[other], one.asset, this.#rules.kind === 'balances' ? null : one.transaction.id),
    );
    return Array.from(flows.values(), (flow) => {
      const [first, last] = [flow[0]!, flow.at(-1)!];
      return line(first[other], first.asset, ...countAndSum(flow), first.transaction.block, last.transaction.block);
    });
  }

  /** The transactions through which the asset may have come to the account before a transfer, or left it afterwards. */
  #linked({ account, direction }: Asked<'flows'>, at: NonNullable<Asked<'flows'>['at']>): TrueTransaction[] {
    const isBack = direction === 'back';
    const beyond = this.#all.filter((one) => (isBack ? placeOf(one) < placeOf(at) : placeOf(one) > placeOf(at)));
    const nearestFirst = isBack ? beyond.toReversed() : beyond;
    if (this.#rules.kind === 'balances') {
      return beyond;
    }
    if (this.#rules.kind === 'items') {
      return nearestFirst.filter(({ moves }) => moves.some(({ asset }) => asset === at.asset)).slice(0, 1);
    }
    const spendsCoinOf = (spender: TrueTransaction, maker: TrueTransaction) =>
      [...spender.previous].some(
        ([key, writer]) => writer === maker && this.#rules.holdingIn(key, valueIn(maker, key)!)?.account === account,
      );
    const path = this.#all.filter((one) => placeOf(one) === placeOf(at));
    for (const next of nearestFirst) {
      if (path.some((known) => (isBack ? spendsCoinOf(known, next) : spendsCoinOf(next, known)))) {
        path.push(next);
      }
    }
    return path.slice(1);
  }
}

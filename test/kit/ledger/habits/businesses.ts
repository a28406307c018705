import { DAY_MS } from '#base/timeUnits.ts';
import { type Client, CLIENTS, compositeKey, type Document } from '../reference/generator/application.ts';
import { BANK as ACCOUNTS, COINS, POSTINGS } from '../reference/generator/moneyApplications.ts';
import { CARS, CRATES, DEEDS, HARVEST, LOTS, PAPER } from '../reference/generator/recordApplications.ts';
import { CLAIMS } from '../reference/generator/workflowApplication.ts';
import { type Business, type Step, unplanned } from './business.ts';

// Honest stories have the variety of real ones: some end early, some repeat a step, and a few take a rare but lawful turn.

const [ALICE, BOB, SELLER, CUSTOMS, BANK] = CLIENTS as [Client, Client, Client, Client, Client];

const call = (
  name: string,
  signer: Client,
  writes: Record<string, Document | string | null>,
  ...reads: string[]
): Step => ({
  function: name,
  signer,
  writes: Object.entries(writes),
  reads,
});

/** A trade with a bill of lading and a payment, which are records of their own that name the trade. */
export const TRADE: Business = {
  name: 'trade',
  masks: ['status', 'buyer', 'number'],
  *story({ dice, serial, departs }) {
    const [key, buyer] = [`trade-${serial}`, dice.pick([ALICE, BOB])];
    let trade = { status: 'REQUESTED', buyer: buyer.id, seller: SELLER.id, amount: 1000 + dice.below(90_000) };
    const change = (changes: Partial<typeof trade>) => ({ [key]: (trade = { ...trade, ...changes }) });
    yield call('Request', departs() ? BANK : buyer, change({}));
    while (dice.chance(0.15)) {
      yield call('Amend', buyer, change({ amount: trade.amount + 1 + dice.below(500) }));
    }
    if (dice.chance(0.05)) {
      yield call('Decline', SELLER, change({ status: 'DECLINED' }));
      return;
    }
    yield call('Accept', SELLER, change({ status: 'ACCEPTED' }));
    if (!departs()) {
      yield call('Approve', departs() ? SELLER : CUSTOMS, change({ status: 'APPROVED' }));
    }
    const bill = {
      trade: key,
      number: `BL-${departs() ? 1 + dice.below(serial) : serial}`,
      weight: 1 + dice.below(900),
    };
    yield call('Ship', SELLER, { [`bill-${serial}`]: bill }, key);
    if (departs()) {
      yield call('Ship', SELLER, { [`bill-${serial}`]: { ...bill, weight: bill.weight + 1 } }, key);
    }
    for (let left = departs() ? 2 : 1; left > 0; left--) {
      const payment = { trade: key, due: trade.amount, paid: trade.amount + (departs() ? 500 : 0) };
      yield call('Pay', BANK, { ...change({ status: 'PAID' }), [`payment-${serial}-${left}`]: payment });
    }
    if (departs()) {
      yield call('Remove', BANK, { [`bill-${serial}`]: null });
      yield call('Ship', SELLER, { [`bill-${serial}`]: bill }, key);
    }
  },
};

/** A token whose balances are bare numbers, with an event for each payment. */
export const POINTS: Business = {
  name: 'points',
  masks: ['reference'],
  *story({ dice, world, serial, departs }) {
    const [payer, payee] = dice.shuffled(CLIENTS) as [Client, Client];
    const [from, to] = [compositeKey('balance', payer.id), compositeKey('balance', payee.id)];
    const balance = (key: string) => Number((world.get(key) as string | undefined) ?? 0);
    const value = 1 + dice.below(2000);
    if (balance(from) < value) {
      yield call('Mint', departs() ? SELLER : BANK, { [from]: String(balance(from) + 5000) });
      return;
    }
    const balances = { [from]: String(balance(from) - value), [to]: String(balance(to) + value + (departs() ? 7 : 0)) };
    const payload = { from: payer.id, to: payee.id, value, reference: `R${departs() ? dice.below(serial) : serial}` };
    yield { ...call('Transfer', departs() ? payee : payer, balances), event: { name: 'Transfer', payload } };
  },
};

/** Certificates that are written once. One in fifty is revoked later, which is lawful. */
export const REGISTRY: Business = {
  name: 'registry',
  masks: ['digest', 'issuer', 'validUntil'],
  *story({ dice, serial, departs }) {
    const [key, issuer] = [compositeKey('certificate', String(serial)), dice.pick([ALICE, BOB])];
    const validFrom = 20_000 + dice.below(300);
    const certificate = {
      digest: `d${(departs() ? 1 + dice.below(serial) : serial) * 7919}`,
      issuer: issuer.id,
      holder: `person-${dice.below(400)}`,
      validFrom,
      validUntil: validFrom + (departs() ? -10 : 1 + dice.below(700)),
      state: 'VALID',
    };
    yield call('Issue', departs() ? CUSTOMS : issuer, { [key]: certificate });
    const isOverwritten = departs();
    if (isOverwritten || departs()) {
      yield isOverwritten
        ? call('Issue', issuer, { [key]: { ...certificate, holder: 'person-x' } })
        : call('Erase', issuer, { [key]: null });
    } else if (dice.chance(0.02)) {
      yield call('Revoke', issuer, { [key]: { ...certificate, state: 'REVOKED' } });
    }
  },
};

/** Claims that one person files and another reviews. Half of them are settled from a fund. */
export const INSURANCE: Business = {
  name: 'insurance',
  masks: ['stage'],
  *story({ dice, world, serial, departs }) {
    const [claimant, reviewer] = dice.shuffled([ALICE, BOB, BANK]) as [Client, Client];
    const [key, claimed] = [`claim_${serial}`, 100 + dice.below(5000)];
    const filed = { stage: 'FILED', claimant: claimant.id, claimed };
    yield call('File', claimant, { [key]: filed });
    const [signer, isGranted] = [departs() ? claimant : reviewer, dice.chance(0.5)];
    const granted = departs() ? claimed + 50 : isGranted ? claimed - dice.pick([0, 0, 50]) : 0;
    const reviewed = { ...filed, stage: isGranted ? 'GRANTED' : 'REFUSED', reviewer: signer.id, granted };
    yield call('Review', signer, { [key]: reviewed });
    if (isGranted || departs()) {
      const account = (name: string, change: number) => ({
        [name]: { balance: Number((world.get(name) as Document | undefined)?.['balance'] ?? 0) + change },
      });
      yield call('Settle', departs() ? SELLER : CUSTOMS, {
        [key]: { ...reviewed, stage: 'SETTLED' },
        ...account('account_fund', -granted),
        ...account(`account_${claimant.label}`, granted + (departs() ? 1 : 0)),
      });
    }
  },
};

/** Parcels that pass from hand to hand, with any number of readings of a thermometer on the way. */
export const PARCELS: Business = {
  name: 'parcels',
  masks: ['holder', 'phase'],
  *story({ dice, serial, departs }) {
    const key = `parcel:${serial}`;
    let holder = dice.pick([ALICE, BOB]);
    const parcel = (phase: string) => ({ [key]: { id: key, phase, holder: holder.id, limits: { low: 2, high: 8 } } });
    yield call('Pack', holder, parcel('PACKED'));
    for (let leg = 0, legs = 1 + dice.below(3); leg < legs; leg++) {
      const giver = holder;
      holder = dice.pick(CLIENTS.filter((one) => one !== giver));
      yield call('HandOver', departs() ? holder : giver, parcel('UNDER_WAY'));
      for (let left = dice.below(3); left > 0; left--) {
        const reading = { parcel: key, celsius: (20 + dice.below(60)) / 10 };
        yield call('Measure', holder, { [`reading:${serial}.${leg}.${left}`]: reading }, key);
      }
    }
    yield call('Deliver', holder, parcel('DELIVERED'));
    if (departs()) {
      yield call('Deliver', holder, parcel('DELIVERED'));
    }
  },
};

/** Orders with dates in three forms and a list of serial numbers. A delivery reads its order without naming it. */
const ORDERS: Business = {
  name: 'orders',
  masks: ['progress', 'devices'],
  *story({ dice, serial, departs }) {
    const [key, placed] = [`order#${serial}`, Date.UTC(2023, 0, 1 + dice.below(200), dice.below(24))];
    const later = (days: number) => new Date(placed + days * DAY_MS).toISOString();
    const order = {
      progress: 'OPEN',
      buyer: dice.pick(['Org1MSP', 'alice']),
      placedAt: later(0),
      due: later(60).slice(0, 10),
    };
    yield call('Order', departs() ? BOB : ALICE, { [key]: order });
    if (!departs()) {
      yield call('Confirm', SELLER, { [key]: { ...order, progress: 'CONFIRMED' } });
    }
    const devices = [1, 2].map((n) => 7_000_000 + 10 * (departs() ? dice.below(serial) : serial) + n);
    const deliveredAt = Date.parse(later(departs() ? dice.pick([-3, 61, 4000]) : dice.below(61))) / 1000;
    yield call('Deliver', SELLER, { [`delivery${serial}`]: { devices, deliveredAt, damages: [] } }, key);
  },
};

export const BUSINESSES: readonly Business[] = [TRADE, POINTS, REGISTRY, INSURANCE, PARCELS, ORDERS];

export const UNPLANNED: readonly Business[] = [
  ACCOUNTS,
  COINS,
  POSTINGS,
  CARS,
  CRATES,
  DEEDS,
  HARVEST,
  LOTS,
  PAPER,
  CLAIMS,
].map(unplanned);

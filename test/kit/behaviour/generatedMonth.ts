import { DAY_MS, HOUR_MS } from '#base/timeUnits.ts';
import type { Act } from '#trace/behaviour/hours.ts';
import type { ObservationKind } from '#trace/behaviour/observation.ts';
import { Draws } from './draws.ts';

/**
 * A synthetic month of 50 clients, with 20 planted anomalies in its second half. The sizes of the anomalies refer to a client's true
 * rates, and not to the thresholds of the rules or to what the client happened to do.
 */

export const DAYS = 30;
const CLIENTS = 50;
/** A Monday. */
const START = Date.UTC(2026, 5, 1);
const FIRST_PLANTED_DAY = 16;
const KINDS = ['first_call', 'burst', 'odd_hour', 'failures', 'deletions', 'value', 'return'] as const;
const PLANTED = 20;

export interface Planted {
  readonly kind: ObservationKind;
  readonly identity: string;
  readonly from: number;
  readonly to: number;
}

interface Client {
  readonly identity: string;
  /** People at a desk, applications that run all day, and jobs that run once a night. */
  readonly type: 'office' | 'service' | 'batch';
  readonly perDay: number;
  /** Hours ahead of UTC. */
  readonly zone: number;
  /** Local hour at which its work begins. */
  readonly begins: number;
  /** Functions with their weights, the main one first. */
  readonly calls: readonly (readonly [string, number])[];
  readonly failureRate: number;
  readonly medianAmount: number;
  readonly amount: () => number;
  /** Days without transactions: [from, to). */
  away: readonly [number, number];
}

const COMMON = ['Transfer', 'Create', 'Update', 'Read', 'Approve', 'Delete'];
const RARE = ['Correct', 'Reopen', 'Archive', 'Reassign'];

function clientOf(n: number, draw: Draws): Client {
  const type = n % 10 < 6 ? 'office' : n % 10 < 9 ? 'service' : 'batch';
  const common = [COMMON[n % 3]!, ...draw.shuffled(COMMON.filter((_, at) => at !== n % 3))].slice(0, draw.int(1, 5));
  const calls = common.map((name, rank): [string, number] => [name, 1 / (rank + 1) ** 1.5]);
  const total = calls.reduce((sum, [, weight]) => sum + weight, 0);
  const rare = draw.shuffled(RARE).slice(0, draw.chance(0.4) ? draw.int(1, 2) : 0);
  const medianAmount = draw.logUniform(10, 10_000);
  const [isPareto, alpha, sigma] = [draw.chance(0.3), draw.uniform(1.5, 2.5), draw.uniform(0.4, 1.4)];
  const holiday = type === 'office' && draw.chance(0.25) ? 7 * draw.int(0, 3) : DAYS;
  return {
    identity: `Org${(n % 4) + 1}MSP/${type}${n}`,
    type,
    perDay: type === 'office' ? draw.logUniform(4, 200) : draw.logUniform(20, 1500),
    zone: [1, 1, 8, -5][n % 4]!,
    begins: type === 'batch' ? draw.uniform(0, 4) : draw.uniform(7, 10),
    calls: [...calls, ...rare.map((name): [string, number] => [name, total * draw.logUniform(0.002, 0.03)])],
    failureRate: draw.logUniform(0.003, 0.08),
    medianAmount,
    amount: () =>
      medianAmount * (isPareto ? (2 * (1 - draw.uniform(0, 1))) ** (-1 / alpha) : Math.exp(sigma * draw.normal())),
    away: [holiday, holiday + 5],
  };
}

/** The share of a day's transactions in each local hour. Days differ in when they begin and end. */
function rhythmOf({ type, begins }: Client, isWeekend: boolean, draw: Draws): (hour: number) => number {
  if (type === 'service') {
    return (hour) => ((isWeekend ? 0.5 : 1) * (1 + 0.8 * Math.cos(((hour - 14) * Math.PI) / 12))) / 24;
  }
  if (type === 'batch') {
    const late = draw.chance(0.1) ? draw.int(1, 2) : 0;
    return (hour) => (hour === Math.floor(begins) + late ? 1 : 0);
  }
  if (isWeekend && !draw.chance(0.05)) {
    return () => 0;
  }
  const from = begins + 0.5 * draw.normal();
  const to = from + (isWeekend ? 3 : 8.5) + (draw.chance(0.08) ? draw.uniform(1, 3.5) : 0);
  return (hour) => (Math.max(0, Math.min(to, hour + 1) - Math.max(from, hour)) * (hour === 12 ? 0.4 : 1)) / 8;
}

class Month {
  readonly acts: Act[] = [];
  readonly #draw: Draws;
  /** Two hours in which most transactions of everybody fail. */
  readonly #outages: readonly number[];

  constructor(draw: Draws) {
    this.#draw = draw;
    this.#outages = [draw.int(0, DAYS * 12), draw.int(DAYS * 12, DAYS * 24)].map((hour) => START / HOUR_MS + hour);
  }

  /** Counts are Poisson with a gamma-distributed rate for the day and for the hour. The end of the month is busier. */
  addUsual(client: Client): void {
    const draw = this.#draw;
    for (let day = 0; day < DAYS; day++) {
      if (day >= client.away[0] && day < client.away[1]) {
        continue;
      }
      const rhythm = rhythmOf(client, day % 7 >= 5, draw);
      const ofDay = client.perDay * draw.gamma(6) * (day >= DAYS - 2 ? 1.5 : 1);
      for (let hour = 0; hour < 24; hour++) {
        const from = timeOf(client, day, hour);
        const count = draw.poisson(ofDay * rhythm(hour) * draw.gamma(client.type === 'batch' ? 8 : 2));
        const failureRate = this.#outages.includes(from / HOUR_MS) ? 0.7 : client.failureRate * draw.gamma(1);
        this.add(client, count, from, HOUR_MS, { failureRate });
      }
    }
  }

  add(
    client: Client,
    count: number,
    from: number,
    ms: number,
    how: { readonly failureRate?: number; readonly name?: string; readonly amount?: number } = {},
  ): void {
    const draw = this.#draw;
    for (let n = 0; n < count; n++) {
      const name = how.name ?? draw.weighted(client.calls);
      const isFailed = draw.chance(how.failureRate ?? client.failureRate);
      this.acts.push({
        identity: client.identity,
        channel: 'trade',
        txId: this.acts.length.toString(16).padStart(64, '0'),
        at: Math.floor(from + draw.uniform(0, ms)),
        call: `assets.${name}`,
        outcome: isFailed ? 'failed' : 'valid',
        deletions: isFailed ? null : Number(name === 'Delete'),
        numbers: COMMON.indexOf(name) < 3 ? [['Amount', Math.round(how.amount ?? client.amount())]] : [],
      });
    }
  }

  /** It begins at any minute, so most anomalies lie in two hours. */
  plant(kind: ObservationKind, client: Client): Planted {
    const draw = this.#draw;
    const { identity, type, perDay, begins, calls } = client;
    if (kind === 'return') {
      const from = timeOf(client, client.away[1], 0);
      return { kind, identity, from, to: START + (DAYS + 1) * DAY_MS };
    }
    const days = Array.from({ length: DAYS }, (_, day) => day).filter(
      (day) => day >= FIRST_PLANTED_DAY && day % 7 < 5 && (day < client.away[0] || day >= client.away[1]),
    );
    const usual = type === 'batch' ? Math.floor(begins) : begins + draw.uniform(1, 6);
    const odd = type === 'batch' ? draw.uniform(10, 20) : draw.uniform(0, 4);
    const from = timeOf(client, draw.shuffled(days)[0]!, kind === 'odd_hour' ? odd : usual);
    const ms = draw.uniform(0.1, 0.7) * HOUR_MS;
    const perHour = perDay / { office: 8, service: 13, batch: 1 }[type];
    const main = calls[0]![0];
    const atLeast = (least: number, factor: number) => Math.round(Math.max(least, factor * perHour));
    const plans = {
      first_call: () => this.add(client, draw.int(1, 3), from, ms, { name: 'SetOwner' }),
      burst: () => this.add(client, atLeast(draw.int(50, 150), draw.logUniform(15, 60)), from, ms),
      odd_hour: () => this.add(client, draw.int(1, 10), from, ms),
      failures: () => this.add(client, atLeast(draw.int(20, 60), 2), from, ms, { name: main, failureRate: 0.9 }),
      deletions: () => this.add(client, atLeast(draw.int(20, 100), 3), from, ms, { name: 'Delete' }),
      value: () =>
        this.add(client, 1, from, ms, { name: main, amount: client.medianAmount * draw.logUniform(300, 10_000) }),
    };
    plans[kind]();
    return { kind, identity, from, to: from + ms };
  }
}

const timeOf = ({ zone }: Client, day: number, localHour: number): number =>
  START + day * DAY_MS + (localHour - zone) * HOUR_MS;

export function generatedMonth(seed: number): { readonly acts: readonly Act[]; readonly planted: readonly Planted[] } {
  const draw = new Draws(seed);
  const clients = Array.from({ length: CLIENTS }, (_, n) => clientOf(n, draw));
  const free = draw.shuffled(clients);
  const chosen = Array.from({ length: PLANTED }, (_, n) => {
    const kind = KINDS[n % KINDS.length]!;
    // Do not plant `odd_hour` on a service, because no hour is unusual for an application that runs all day.
    const index = free.findIndex(({ type }) => kind !== 'odd_hour' || type !== 'service');
    const client = free.splice(index, 1)[0]!;
    if (kind === 'return') {
      client.away = [draw.int(8, 12), draw.int(28, 29)];
    }
    return { kind, client };
  });
  const month = new Month(draw);
  for (const client of clients) {
    month.addUsual(client);
  }
  return { planted: chosen.map(({ kind, client }) => month.plant(kind, client)), acts: month.acts };
}

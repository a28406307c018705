import { DAY_MS, HOUR_MS, MINUTE_MS } from '#base/timeUnits.ts';
import { Dice } from '../../../simulation/dice.ts';
import { type Application, type Client, CLIENTS } from './application.ts';
import { BANK, CARELESS_TOKEN, COINS, POSTINGS, PRIVATE_TOKEN, TOKEN } from './moneyApplications.ts';
import { CARS, CRATES, DEEDS, HARVEST, LOTS, PAPER } from './recordApplications.ts';
import { supplyChain } from './supplyChain.ts';
import { drawDesign } from './supplyDesign.ts';
import { CLAIMS } from './workflowApplication.ts';

const APPLICATIONS = [TOKEN, TOKEN, BANK, COINS, POSTINGS, CARS, PAPER, LOTS, DEEDS, HARVEST];
const FIRST_DAY = Date.UTC(2024, 0, 1);

/** What a call does follows from its seed and from the state, so a scenario stays consistent when calls are removed. */
export interface PlannedCall {
  readonly application: Application;
  readonly signer: Client;
  readonly seed: number;
  readonly isValid: boolean;
  /** How far the client's timestamp is from the truth, in milliseconds. It is negative for a transaction that is submitted late. */
  readonly falseBy: number;
  /** Whether its values have a note that is too long to be stored. */
  readonly isLong: boolean;
  /** Whether it writes its keys without reading them. */
  readonly isBlind: boolean;
}

export interface PlannedBlock {
  /** When it was really ordered, in milliseconds. */
  readonly time: number;
  readonly calls: readonly PlannedCall[];
  /** `commit`: only a peer's log was collected. `catchUp`: that peer was down, and committed the block when it returned. */
  readonly logs: 'none' | 'all' | 'commit' | 'catchUp';
  /** `noCodes`: the block was read from an orderer, which does not know which transactions are valid. */
  readonly collected: 'whole' | 'noContents' | 'noCodes' | 'nothing';
}

/** A ledger, and what happened to the evidence of it. */
export interface Scenario {
  readonly seed: number;
  readonly blocks: readonly PlannedBlock[];
  /** Whether `ftl.yaml` names the mappings. Otherwise FTL guesses them. */
  readonly isConfigured: boolean;
  /** A field that is masked in all chaincodes. */
  readonly mask: string | null;
  /** Retention deletes everything, or only the contents, before these times. */
  readonly dropBefore: number | null;
  readonly dropContentsBefore: number | null;
  /** The organisation to which the asking account is limited. */
  readonly organization: string | null;
  /** Whether the index exists before some blocks, the logs, the mask and retention arrive. */
  readonly isIndexedEarly: boolean;
}

/** The kinds of ledgers, each with its way to choose the chaincodes. */
const FAMILIES = {
  assets: (dice: Dice) => Array.from({ length: dice.pick([1, 1, 2]) }, () => dice.pick(APPLICATIONS)),
  holders: (dice: Dice) => [dice.pick([CARELESS_TOKEN, PRIVATE_TOKEN, CRATES])],
  goods: (_dice: Dice, seed: number) => [supplyChain(drawDesign(seed))],
  workflows: () => [CLAIMS],
};
export type Family = keyof typeof FAMILIES;

export function generateScenario(seed: number, family: Family): Scenario {
  const dice = new Dice(seed);
  const applications = FAMILIES[family](dice, seed);
  const times = blockTimes(dice);
  const logs = logsOf(dice, times.length);
  const sometimes = (share: number, rate: number) => (dice.chance(share) ? rate : 0);
  const [falseRate, invalidRate] = [dice.pick([0, 0.05, 0.1, 0.25]), sometimes(0.6, 0.15)];
  const [longRate, blindRate] = [sometimes(0.08, 0.15), sometimes(0.2, 0.4)];
  const losses = (['nothing', 'noContents', 'noCodes'] as const).filter((_, at) =>
    dice.chance([0.15, 0.08, 0.04][at]!),
  );
  const call = (): PlannedCall => {
    const isValid = !dice.chance(invalidRate);
    return {
      application: dice.pick(applications),
      signer: dice.pick(CLIENTS),
      seed: dice.below(2 ** 31),
      isValid,
      falseBy: dice.chance(isValid ? falseRate : 0.5) ? falseOffset(dice) : 0,
      isLong: dice.chance(longRate),
      isBlind: dice.chance(blindRate),
    };
  };
  const blocks = times.map(
    (time, at): PlannedBlock => ({
      time,
      calls: Array.from({ length: dice.pick([1, 1, 1, 2, 2, 4]) }, call),
      logs: logs[at]!,
      collected: losses.length > 0 && dice.chance(0.2) ? dice.pick(losses) : 'whole',
    }),
  );
  const someMidnight = () => Math.floor(dice.pick(times) / DAY_MS) * DAY_MS;
  return {
    seed,
    blocks,
    isConfigured: dice.chance(0.3),
    mask: dice.chance(0.15) ? dice.pick(['note', dice.pick(['note', ...applications[0]!.masks])]) : null,
    dropBefore: dice.chance(0.15) ? someMidnight() : null,
    dropContentsBefore: dice.chance(0.08) ? someMidnight() : null,
    organization: dice.chance(0.1) ? dice.pick(CLIENTS).msp : null,
    isIndexedEarly: dice.chance(0.3),
  };
}

/** Blocks follow each other within minutes, after hours, or after weeks. None is within an hour of midnight. */
function blockTimes(dice: Dice): number[] {
  const denseShare = dice.pick([0, 0.4, 0.8]);
  let time = FIRST_DAY + dice.below(30) * DAY_MS;
  return Array.from({ length: 3 + dice.below(14) }, (_, at) => {
    const soon = time + (dice.chance(0.8) ? 20_000 + dice.below(5 * MINUTE_MS) : HOUR_MS + dice.below(HOUR_MS));
    const laterDay = (Math.floor(time / DAY_MS) + 1 + dice.below(30)) * DAY_MS + HOUR_MS + dice.below(12 * HOUR_MS);
    time = at > 0 && dice.chance(denseShare) && soon % DAY_MS < 21 * HOUR_MS ? soon : laterDay;
    return time;
  });
}

/** Logs cover no block, all blocks, or those from some day on. */
function logsOf(dice: Dice, length: number): PlannedBlock['logs'][] {
  const kind = dice.pick(['none', 'none', 'none', 'all', 'commit', 'commit'] as const);
  const first = dice.chance(0.3) ? dice.below(length) : 0;
  const down = kind === 'commit' && dice.chance(0.5) ? dice.below(length) : Infinity;
  const up = down + 1 + dice.below(6);
  return Array.from({ length }, (_, at) => (at < first ? 'none' : at >= down && at < up ? 'catchUp' : kind));
}

/** Late by days or months, slightly late or early, or in the near or far future. */
function falseOffset(dice: Dice): number {
  const [days, minutes] = [(1 + dice.below(120)) * DAY_MS, (1 + dice.below(10)) * MINUTE_MS];
  const hours = (1 + dice.below(30)) * HOUR_MS;
  return dice.pick([-days, -days, -hours, -minutes, minutes, hours, days, 50 * 365 * DAY_MS]);
}

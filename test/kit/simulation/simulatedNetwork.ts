import type { Dice } from './dice.ts';

export interface NetworkFaults {
  /** The share of messages that are lost. */
  readonly loss: number;
  /** The most rounds that a message takes. */
  readonly delay: number;
  /** The most rounds that the second copy of a message takes. */
  readonly duplicateDelay: number;
}

/** Loses, delays, reorders and duplicates messages, and cuts links, until it is healed. Time passes in rounds. */
export class SimulatedNetwork<Packet> {
  readonly counts = { partitions: 0, lostMessages: 0, duplicates: 0 };
  readonly #dice: Dice;
  readonly #faults: NetworkFaults;
  /** The packets in flight, by the round in which they arrive. */
  readonly #packets = new Map<number, Packet[]>();
  /** Directed links, as `from>to`. */
  readonly #cut = new Set<string>();
  #round = 0;
  #isHealed = false;

  constructor(dice: Dice, faults: NetworkFaults) {
    this.#dice = dice;
    this.#faults = faults;
  }

  get round(): number {
    return this.#round;
  }

  get isHealed(): boolean {
    return this.#isHealed;
  }

  /** Starts the next round. @returns the packets that arrive in that round */
  advance(): readonly Packet[] {
    const arriving = this.#packets.get(++this.#round) ?? [];
    this.#packets.delete(this.#round);
    return arriving;
  }

  /** Whether a message gets through now. */
  passes(from: number, to: number): boolean {
    return this.#isHealed || !(this.#cut.has(`${from}>${to}`) || this.#dice.chance(this.#faults.loss));
  }

  /** @returns whether the packet will arrive */
  send(from: number, to: number, packet: Packet): boolean {
    if (!this.passes(from, to)) {
      this.counts.lostMessages++;
      return false;
    }
    this.#deliverWithin(this.#isHealed ? 2 : this.#faults.delay, packet);
    if (!this.#isHealed && this.#dice.chance(0.03)) {
      this.counts.duplicates++;
      this.#deliverWithin(this.#faults.duplicateDelay, packet);
    }
    return true;
  }

  /** Cuts `address` and some of the others off from the rest, in one direction or both. */
  partition(address: number, addresses: readonly number[]): void {
    this.counts.partitions++;
    const inside = addresses.filter((other) => other === address || this.#dice.chance(0.25));
    const direction = this.#dice.pick(['both', 'both', 'in', 'out']);
    for (const one of inside) {
      for (const other of addresses.filter((candidate) => !inside.includes(candidate))) {
        if (direction !== 'in') {
          this.#cut.add(`${one}>${other}`);
        }
        if (direction !== 'out') {
          this.#cut.add(`${other}>${one}`);
        }
      }
    }
  }

  reconnect(): void {
    this.#cut.clear();
  }

  heal(): void {
    this.#isHealed = true;
  }

  #deliverWithin(rounds: number, packet: Packet): void {
    const due = this.#round + 1 + this.#dice.below(rounds);
    const packets = this.#packets.get(due) ?? [];
    packets.push(packet);
    this.#packets.set(due, packets);
  }
}

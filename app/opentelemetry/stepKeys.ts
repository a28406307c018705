/** Generates unique span keys for a transaction's steps, because a node may perform the same step several times. */
export class StepKeys {
  readonly #counts = new Map<string, number>();

  /** Must be called in the order of the steps. */
  next(point: string, node: string): string {
    const step = `${point} ${node}`;
    const count = (this.#counts.get(step) ?? 0) + 1;
    this.#counts.set(step, count);
    return `${step} ${count}`;
  }
}

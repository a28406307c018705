/**
 * Orders lines so that as few as possible are drawn over the label of another. The graph library draws each label together with its line.
 *
 * @param crossed for each line, the positions of the other lines whose labels it crosses
 * @returns the positions of all lines, in the order in which to draw them
 */
export function drawingOrder(crossed: readonly (readonly number[])[]): number[] {
  /** For each undrawn line, the number of undrawn lines that cross its label. */
  const waiting = new Map(crossed.map((_, line) => [line, 0]));
  const change = (labels: readonly number[], by: number) => {
    for (const label of labels.filter((one) => waiting.has(one))) {
      waiting.set(label, waiting.get(label)! + by);
    }
  };
  change(crossed.flat(), 1);
  const order: number[] = [];
  while (waiting.size > 0) {
    // If lines cross each other's labels in a cycle, one of them still has to be drawn first.
    const [next] = [...waiting].reduce((least, one) => (one[1] < least[1] ? one : least));
    waiting.delete(next);
    order.push(next);
    change(crossed[next]!, -1);
  }
  return order;
}

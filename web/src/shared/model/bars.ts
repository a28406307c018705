/** The start and length of each bar, in percent. All bars begin at zero, so negative numbers extend to the left. */
export function barsOf(numbers: readonly number[]): { readonly start: number; readonly length: number }[] {
  const low = Math.min(0, ...numbers);
  const range = Math.max(0, ...numbers) - low || 1;
  return numbers.map((one) => ({
    start: (100 * (Math.min(0, one) - low)) / range,
    length: (100 * Math.abs(one)) / range,
  }));
}

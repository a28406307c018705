/**
 * Reads a metric from the operations service of a node.
 * @param address `host:port`, without TLS
 * @returns the value for this channel; null if the node does not respond or does not have it
 */
export async function channelMetric(
  address: string,
  name: string,
  channelId: string,
  timeoutMs: number,
): Promise<number | null> {
  return metricIn(await nodeMetrics(address, timeoutMs), name, channelId);
}

/** @returns all metrics of a node, in the text format of Prometheus; empty if it does not respond */
export async function nodeMetrics(address: string, timeoutMs: number): Promise<string> {
  try {
    const response = await fetch(`http://${address}/metrics`, { signal: AbortSignal.timeout(timeoutMs) });
    return await response.text();
  } catch {
    return '';
  }
}

/** @param text in the text format of Prometheus */
export function metricIn(text: string, name: string, channelId: string): number | null {
  const label = `channel="${channelId}"`;
  const line = text.split('\n').find((one) => one.startsWith(`${name}{`) && one.includes(label));
  const value = Number(
    line
      ?.slice(line.lastIndexOf('}') + 1)
      .trim()
      .split(' ')[0],
  );
  return line === undefined || Number.isNaN(value) ? null : value;
}

import { resolve } from 'node:path';
import { connect } from '#node/grpc/grpcClient.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { type ChannelStatus, networkStatus, type NodeStatus } from '#localnet/networkStatus.ts';
import { terminalText } from '#base/terminalText.ts';
import { textTable } from '../textTable.ts';

/** @returns whether all nodes respond */
export async function statusCommandRun(dir: string, json: boolean): Promise<boolean> {
  const nodes = await networkStatus(new NetworkFolder(resolve(dir)), { connect });
  process.stdout.write(json ? `${JSON.stringify({ nodes }, null, 2)}\n` : table(nodes));
  return nodes.every(({ state }) => state === 'answers');
}

const COLUMNS = ['NODE', 'STATE', 'HEALTH', 'PID', 'ADDRESS', 'CHANNELS'];

function table(nodes: readonly NodeStatus[]): string {
  const errors = nodes.flatMap(({ name, error, health, channels }) =>
    [
      ...(error === null ? [] : [error]),
      ...(health ?? []),
      ...channels.flatMap((one) => (one.error === null ? [] : [`${one.name}: ${one.error}`])),
    ].map((text) => terminalText(`${name}: ${text}`)),
  );
  return textTable([COLUMNS, ...nodes.map(row)]) + errors.map((text) => `${text}\n`).join('');
}

/** Says nothing about an active consenter that does not lead. */
function role({ leader, consensusRelation = 'consenter', status = 'active' }: ChannelStatus): string[] {
  return [
    ...(leader === true ? ['leader'] : []),
    ...(consensusRelation === 'consenter' ? [] : ['not a consenter']),
    ...(status === 'active' ? [] : [status]),
  ];
}

function row({ name, state, health, pid, address, channels }: NodeStatus): string[] {
  const shown = channels.map((one) =>
    [one.name, ...(one.height === null ? [] : [`${one.height} blocks`]), ...role(one), ...one.chaincodes].join(' '),
  );
  const checks = health === null ? '-' : health.length === 0 ? 'ok' : 'failing';
  return [name, state, checks, pid === null ? '-' : String(pid), address, shown.join(', ') || '-'];
}

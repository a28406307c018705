import { join } from 'node:path';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { NetworkConnections } from '#localnet/connections.ts';
import { NamedClients } from '#localnet/load/namedClients.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { CLIENTS } from '#localnet/token/payments.ts';

/** Lets the treasury of the demonstration in this folder burn tokens. No other traffic uses its balance. Returns whether that was valid. */
export async function burnTokens(workFolder: string, amount: number): Promise<boolean> {
  const folder = new NetworkFolder(join(workFolder, 'ftl-data/network'));
  const connections = new NetworkConnections({ folder, layout: folder.read() }, { connect });
  try {
    const clients = new NamedClients(CLIENTS, { channelId: 'mychannel', chaincode: 'token' }, connections);
    return await clients.submit('treasury', ['Burn', String(amount)]);
  } finally {
    await connections.close();
  }
}

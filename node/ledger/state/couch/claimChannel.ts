import { StateError } from '#fabric/state/stateError.ts';
import { ChannelDatabases, readChannel, type StoredChannel } from './channelDatabases.ts';
import type { CouchClient } from './couchClient.ts';
import { metadataDatabase, namespaceDatabase } from './databaseNames.ts';
import { dropDatabase, listDatabases } from './serverDatabases.ts';

export interface Claim {
  readonly channelId: string;
  /** The peer's own ID. */
  readonly owner: string;
  /** The range of blocks in the ledger. */
  readonly firstBlock: number;
  readonly height: number;
  /** Whether the peer has kept this channel's state in CouchDB ever since it created it there. */
  readonly isCurrent: boolean;
}

/**
 * Takes a channel's databases for this peer. Databases that are the peer's own but incomplete or outdated are replaced by empty ones, which
 * the ledger fills from its blocks.
 * @throws CouchError, StateError `refused`
 */
export async function claimChannel(client: CouchClient, claim: Claim): Promise<ChannelDatabases> {
  const { address, databasePrefix } = client.settings;
  const { channelId, owner, firstBlock, height } = claim;
  const channel = databasePrefix + channelId;
  const metadata = metadataDatabase(channel);
  const stored = await readChannel(client, channel);
  const existing = await listDatabases(client);
  const reset = `delete the database ${metadata} in CouchDB, and this peer rebuilds the state from its blocks`;
  if (stored !== null && stored.owner !== owner) {
    throw new StateError(
      'refused',
      `CouchDB at ${address} has the state of channel ${channelId} of ${stored.owner === '' ? 'a Go peer' : 'another peer, or of an earlier ledger of this one'}. Use another CouchDB, or set ftl.couchDB.databasePrefix. If no peer uses that state any more, ${reset}`,
    );
  }
  const next = (stored?.savepoint?.block ?? -1) + 1;
  const isUsable = stored !== null && claim.isCurrent && height > 0 && isComplete(channel, stored, existing);
  if (isUsable && next > height) {
    throw new StateError(
      'refused',
      `CouchDB at ${address} has channel ${channelId} up to block ${next - 1}, but the block files end with block ${height - 1}. They were restored from a backup, or a copy of this peer uses the same CouchDB. Stop that copy, or else ${reset}`,
    );
  }
  if ((isUsable ? next : 0) < firstBlock) {
    throw new StateError(
      'refused',
      `CouchDB at ${address} does not have the state of channel ${channelId}. It cannot be rebuilt, because the channel was joined from a snapshot. Go back to the state database that the peer used before, or join a new peer from a snapshot`,
    );
  }
  if (isUsable) {
    return new ChannelDatabases(client, channel, stored);
  }
  if (stored !== null) {
    await dropDatabase(client, metadata);
  }
  const databases = await ChannelDatabases.create(client, channel, owner);
  // Drop the old databases, because they may contain private data that has expired since.
  await dropNamespaces(client, channel, stored, existing);
  return databases;
}

/** Deletes a channel's databases if they are this peer's. @throws CouchError */
export async function dropChannel(client: CouchClient, channelId: string, owner: string): Promise<void> {
  const channel = client.settings.databasePrefix + channelId;
  const stored = await readChannel(client, channel);
  if (stored?.owner === owner) {
    await dropNamespaces(client, channel, stored, await listDatabases(client));
    // Drop the metadata database last, because a repeated drop needs the owner that it names.
    await dropDatabase(client, metadataDatabase(channel));
  }
}

async function dropNamespaces(
  client: CouchClient,
  channel: string,
  stored: StoredChannel | null,
  existing: readonly string[],
): Promise<void> {
  const metadata = metadataDatabase(channel);
  const listed = new Set(stored?.namespaces.map((namespace) => namespaceDatabase(channel, namespace)));
  // Channel names contain no underscore, so these databases cannot belong to another channel.
  for (const name of existing.filter((one) => one !== metadata && (one.startsWith(metadata) || listed.has(one)))) {
    await dropDatabase(client, name);
  }
}

function isComplete(channel: string, { namespaces }: StoredChannel, existing: readonly string[]): boolean {
  const names = new Set(existing);
  return namespaces.every((namespace) => names.has(namespaceDatabase(channel, namespace)));
}

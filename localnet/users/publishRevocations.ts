import { readFileSync } from 'node:fs';
import { msp } from '@hyperledger/fabric-protos';
import { channelConfig } from '#fabric/client/systemChaincodes.ts';
import { textOfError } from '#base/errorText.ts';
import { type ConfigChange, valueChange } from '../growth/ordererConfig.ts';
import { updateOrdering } from '../growth/updateOrdering.ts';
import type { ChannelLayout, OrganizationLayout } from '../layout.ts';
import { copyRevocations, revocationFiles } from '../material/revocations.ts';
import { NetworkError } from '../networkError.ts';
import { isPaused } from '../processIdentity.ts';
import { runningProcess } from '../processes.ts';
import { ASK_MS, type StartContext } from '../startNodes.ts';
import { waitUntil } from '../waitUntil.ts';

const COMMIT_MS = 20_000;

export interface PublishedRevocations {
  /** The channels of the organisation; none if it has revoked nothing. */
  readonly channels: readonly string[];
  /** Peers that are running but have not confirmed the update, because they are paused or cut off. */
  readonly unconfirmed: readonly string[];
}

/**
 * Adds an organisation's revocation lists to the local MSPs of its nodes and to its channels, where they are missing. Returns when the
 * peers that respond have committed them.
 * @throws NetworkError `not_ready`; the signal's reason
 */
export async function publishRevocations(
  organization: OrganizationLayout,
  context: StartContext,
): Promise<PublishedRevocations> {
  const { folder, layout, onProgress } = context;
  const paths = folder.organization(organization);
  const lists = revocationFiles(paths).map((file) => readFileSync(file));
  if (lists.length === 0) {
    return { channels: [], unconfirmed: [] };
  }
  for (const { host } of organization.peers) {
    copyRevocations(paths, host);
  }
  const change = revocationChange(organization.mspId, lists);
  const channels = layout.channels.filter(({ organizations }) => organizations.includes(organization.name));
  const unconfirmed: string[] = [];
  for (const channel of channels) {
    onProgress(`publishing the revocations of ${organization.name} in channel ${channel.name}`);
    await updateOrdering(channel.name, change, context);
    unconfirmed.push(...(await awaitPeers(channel, change, context)));
  }
  return { channels: channels.map(({ name }) => name), unconfirmed };
}

/** Keeps the lists that the channel has. The group of an organisation is named after its MSP. */
function revocationChange(mspId: string, lists: readonly Buffer[]): ConfigChange {
  return valueChange(['Application', mspId], 'MSP', (bytes) => {
    const outer = msp.MSPConfig.deserializeBinary(bytes);
    const config = msp.FabricMSPConfig.deserializeBinary(outer.getConfig_asU8());
    const current = config.getRevocationListList_asU8();
    const missing = lists.filter((list) => !current.some((one) => list.equals(one)));
    if (missing.length === 0) {
      return null;
    }
    config.setRevocationListList([...current, ...missing.map((list) => Uint8Array.from(list))]);
    outer.setConfig(config.serializeBinary());
    return outer.serializeBinary();
  });
}

/** Reports each peer that has not shown the change. @returns the reported peers that are not stopped */
async function awaitPeers(
  channel: ChannelLayout,
  change: ConfigChange,
  context: StartContext,
): Promise<readonly string[]> {
  const { folder, connections, signal, onProgress } = context;
  const peers = channel.organizations
    .map((name) => connections.organization(name))
    .flatMap((organization) => organization.peers.map((peer) => ({ organization, peer })));
  const unconfirmed = await Promise.all(
    peers.map(async ({ organization, peer }) => {
      const pid = await runningProcess(folder.node(peer.host).pid);
      if (pid === null) {
        onProgress(`${peer.host} is stopped. It gets the update of channel ${channel.name} after its next start`);
        return [];
      }
      if (await isPaused(pid)) {
        onProgress(`${peer.host} is paused, and cannot confirm the update of channel ${channel.name}`);
        return [peer.host];
      }
      const [client, admin] = [connections.peer(organization, peer), connections.signer(organization, 'Admin')];
      const check = async (): Promise<void> => {
        if (change(await channelConfig(client, channel.name, admin, { timeoutMs: ASK_MS })) !== null) {
          throw new NetworkError('not_ready', 'it accepts revoked users until it commits the configuration block');
        }
      };
      try {
        await waitUntil(check, { what: peer.host, timeoutMs: COMMIT_MS, signal });
        return [];
      } catch (error) {
        signal.throwIfAborted();
        onProgress(textOfError(error));
        return [peer.host];
      }
    }),
  );
  return unconfirmed.flat();
}

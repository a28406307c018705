import { readFileSync } from 'node:fs';
import { msp } from '@hyperledger/fabric-protos';
import { channelConfig } from '#node/client/systemChaincodes.ts';
import { textOfError } from '#node/util/errorText.ts';
import { type ConfigChange, valueChange } from '../growth/ordererConfig.ts';
import { isAwake, updateOrdering } from '../growth/updateOrdering.ts';
import type { ChannelLayout, OrganizationLayout } from '../layout.ts';
import { copyRevocations, revocationFiles } from '../material/revocations.ts';
import { NetworkError } from '../networkError.ts';
import { ASK_MS, type StartContext } from '../startNodes.ts';
import { waitUntil } from '../waitUntil.ts';

const COMMIT_MS = 20_000;

/**
 * Adds an organisation's revocation lists to the local MSPs of its nodes and to its channels, where they are missing. Returns when the
 * running peers have committed them.
 * @returns the channels of the organisation; none if it has revoked nothing
 * @throws NetworkError `not_ready`; the signal's reason
 */
export async function publishRevocations(
  organization: OrganizationLayout,
  context: StartContext,
): Promise<readonly string[]> {
  const { folder, layout, onProgress } = context;
  const paths = folder.organization(organization);
  const lists = revocationFiles(paths).map((file) => readFileSync(file));
  if (lists.length === 0) {
    return [];
  }
  for (const { host } of organization.peers) {
    copyRevocations(paths, host);
  }
  const change = revocationChange(organization.mspId, lists);
  const channels = layout.channels.filter(({ organizations }) => organizations.includes(organization.name));
  for (const channel of channels) {
    onProgress(`publishing the revocations of ${organization.name} in channel ${channel.name}`);
    await updateOrdering(channel.name, change, context);
    await awaitPeers(channel, change, context);
  }
  return channels.map(({ name }) => name);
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

/** A peer that is cut off gets the block later, so it is only reported. */
async function awaitPeers(channel: ChannelLayout, change: ConfigChange, context: StartContext): Promise<void> {
  const { connections, signal, onProgress } = context;
  const peers = channel.organizations
    .map((name) => connections.organization(name))
    .flatMap((organization) => organization.peers.map((peer) => ({ organization, peer })));
  await Promise.all(
    peers.map(async ({ organization, peer }) => {
      if (!(await isAwake(peer.host, context))) {
        return;
      }
      const [client, admin] = [connections.peer(organization, peer), connections.signer(organization, 'Admin')];
      const check = async (): Promise<void> => {
        if (change(await channelConfig(client, channel.name, admin, { timeoutMs: ASK_MS })) !== null) {
          throw new NetworkError('not_ready', 'it accepts revoked users until it commits the configuration block');
        }
      };
      try {
        await waitUntil(check, { what: peer.host, timeoutMs: COMMIT_MS, signal });
      } catch (error) {
        signal.throwIfAborted();
        onProgress(textOfError(error));
      }
    }),
  );
}

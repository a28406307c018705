import { common } from '@hyperledger/fabric-protos';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { computeUpdate } from '#fabric/channel/computeUpdate.ts';
import type { Config } from '#fabric/channel/configGroup.ts';
import { encodeConfigEnvelope, encodeConfigUpdate } from '#fabric/channel/configUpdate.ts';
import { configUpdateEnvelope, signConfigUpdate } from '#fabric/client/signConfigUpdate.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { OLDER_RULES } from '#fabric/validation/ruleSets.ts';
import type { TestOrganization } from '../channel/signedChannel.ts';
import { signedEnvelope } from './signedBlocks.ts';

export interface ChainParts {
  readonly channelId: string;
  readonly org1: TestOrganization;
  readonly org2: TestOrganization;
  readonly orderers: TestOrganization;
  readonly ordererAddress: string;
}

/** Builds the configuration transaction that an orderer with the older rules creates from an update that all organisations signed. */
export async function configTransaction(current: Config, wanted: Config, parts: ChainParts) {
  const { channelId, org1, org2, orderers } = parts;
  const configUpdate = encodeConfigUpdate(computeUpdate(channelId, current, wanted));
  const signatures = await Promise.all([org1, org2, orderers].map((one) => signConfigUpdate(configUpdate, one.client)));
  const update = await configUpdateEnvelope(channelId, { configUpdate, signatures }, org1.client);
  const { validator } = ChannelBundle.fromConfig(channelId, current, { rules: OLDER_RULES });
  const proposed = await validator.proposeConfigUpdate(update);
  const channelHeader = new WireWriter().number(1, common.HeaderType.CONFIG).string(4, channelId).finish();
  const signatureHeader = new WireWriter().bytes(1, orderers.node.identity).string(2, 'configuration').finish();
  return {
    update,
    config: proposed.config as Config,
    envelope: signedEnvelope(channelHeader, signatureHeader, encodeConfigEnvelope(proposed), orderers.node),
  };
}

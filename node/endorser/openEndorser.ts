import type { PeerSettings } from '#node/settings/peerSettings.ts';
import type { PeerChaincode } from '#node/chaincode/openChaincode.ts';
import type { AccessControl } from '#node/peer/accessControl.ts';
import type { JoinedChannels } from '#node/peer/joinedChannels.ts';
import type { NodeContext } from '#node/start/nodeContext.ts';
import type { EndorserMetrics } from './metrics.ts';
import { loadEndorsementPlugins } from './pluginLibraries.ts';
import type { PrivateDataDistributor } from './privateData.ts';
import { Endorser, type Readiness } from './processProposal.ts';

export interface OpenEndorserModules
  extends Pick<PeerChaincode, 'chaincodes' | 'systemChaincodes' | 'definitions' | 'indexes'> {
  readonly channels: JoinedChannels;
  readonly access: AccessControl;
  readonly metrics: EndorserMetrics;
  /** Default: private data stay on this peer. */
  readonly distributor?: PrivateDataDistributor;
  readonly readiness?: Readiness | undefined;
  readonly rebuildGate: { readonly isClosed: boolean };
}

/** Creates the endorser, whose `service` implements `protos.Endorser`. @throws EndorserError `plugin` */
export async function openEndorser(
  settings: PeerSettings,
  { localMsp, signer, tracer }: NodeContext,
  modules: OpenEndorserModules,
): Promise<Endorser> {
  return new Endorser(
    {
      authFilters: { timeWindowMs: settings.timeWindowMs },
      maxConcurrency: settings.concurrency.endorser,
      plugins: await loadEndorsementPlugins(settings.endorsementPlugins, process.cwd()),
      implicitCollections: { mspId: settings.localMspId, ...settings.implicitCollections },
    },
    { ...modules, localMsp, signer, tracer },
  );
}

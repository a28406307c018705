import type { Connect } from '../connections.ts';
import { isLocal, type Layout } from '../layout.ts';
import { loadedSample } from '../load/gentleTraffic.ts';
import type { GentleMix } from '../load/gentleMix.ts';
import { runningProcess } from '../processes.ts';
import { sampleOf } from '../samples.ts';
import type { UpOptions } from '../upNetwork.ts';
import { killNode } from './disturbNode.ts';
import type { Fault } from './faultSwitch.ts';
import { restartNode } from './restartNode.ts';

export type FaultKind = 'peer_down' | 'chaincode_disagrees';

/** The faults that a visitor can try. A network with another layout gets only those that fit it. */
export function demonstrationFaults(
  options: UpOptions & { readonly layout: Layout },
  { connect, mix }: { readonly connect: Connect; readonly mix: GentleMix },
): Fault<FaultKind>[] {
  return [peerDown(options, connect), chaincodeDisagrees(options.layout, mix)].filter((fault) => fault !== null);
}

/** Kills the last peer. The clients use the first peer of each organisation, so they go on working if it has a second one. */
function peerDown(options: UpOptions & { readonly layout: Layout }, connect: Connect): Fault<FaultKind> | null {
  const { folder, layout } = options;
  const name = layout.organizations.flatMap(({ peers }) => peers).findLast((peer) => isLocal(peer))?.host;
  if (name === undefined) {
    return null;
  }
  const { pid } = folder.node(name);
  return {
    kind: 'peer_down',
    target: name,
    cause: () => killNode({ name, pid }),
    lasts: async () => (await runningProcess(pid)) === null,
    async repair(signal) {
      // The layout is read again, because `ftl network` may have added or removed nodes since the start.
      await restartNode({ ...options, layout: folder.read(), name }, { connect, onProgress: () => {} }, signal);
    },
  };
}

function chaincodeDisagrees(layout: Layout, mix: GentleMix): Fault<FaultKind> | null {
  const chaincode = loadedSample(layout);
  // Results can differ only if two organisations endorse.
  if (chaincode === undefined || sampleOf(chaincode) !== 'assets' || layout.channels[0]!.organizations.length < 2) {
    return null;
  }
  return {
    kind: 'chaincode_disagrees',
    target: chaincode.name,
    cause: async () => void (mix.disagrees = true),
    lasts: async () => mix.disagrees,
    repair: async () => void (mix.disagrees = false),
  };
}

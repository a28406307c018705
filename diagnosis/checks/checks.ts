import type { Check } from '../hypotheses/check.ts';
import { containerExit, tearDown } from './containers/exits.ts';
import { containerPause } from './containers/pauses.ts';
import { cpuThrottling, nearLimit } from './containers/pressures.ts';
import { unobservedNodes } from './containers/unobserved.ts';
import { overload } from './latency/overload.ts';
import { slowChaincode } from './latency/slowChaincode.ts';
import { slowStateDatabase } from './latency/slowStateDatabase.ts';
import { slowLink } from './latency/slowLink.ts';
import { slowPeer } from './latency/slowPeer.ts';
import { slowLeader } from './latency/slowLeader.ts';
import { brokenLink } from './nodes/brokenLinks.ts';
import { deniedBlocks } from './nodes/deniedBlocks.ts';
import { withheldBlocks } from './nodes/censorship.ts';
import { misbehavingOrderer } from './misbehaviour/misbehaviourIncidents.ts';
import { clockSkew } from './nodes/clocks.ts';
import { removedOrderer } from './ordering/removals.ts';
import { notConsenter } from './ordering/missingChannels.ts';
import { divergence } from './requests/divergence.ts';
import { certificate } from './requests/certificates.ts';
import { chaincodeDown } from './requests/chaincodeDown.ts';
import { commonReason } from './requests/commonReasons.ts';
import { differentResults } from './requests/differentResults.ts';
import { nodeLimit } from './requests/nodeLimits.ts';
import { repeatedError } from './requests/repeatedErrors.ts';
import { revocation } from './requests/revocations.ts';
import { setting } from './requests/settings.ts';
import { conflictStorm } from './requests/conflictStorms.ts';
import { harmfulChange } from './requests/harmfulChanges.ts';
import { nodeOutage } from './nodes/nodeOutages.ts';
import { blindSpots } from './nodes/blindSpots.ts';
import { restartLoops } from './nodes/restartLoops.ts';
import { flappingLeaders } from './ordering/flappingLeaders.ts';
import { stoppedNetwork } from './nodes/stoppedNetwork.ts';
import { noLeader } from './ordering/noLeader.ts';
import { failedProbes } from './nodes/failedProbes.ts';

export const CHECKS: Readonly<Record<string, Check>> = {
  overload,
  slowChaincode,
  slowStateDatabase,
  slowLink,
  slowPeer,
  slowLeader,
  nodeOutage,
  restartLoops,
  flappingLeaders,
  blindSpots,
  noLeader,
  stoppedNetwork,
  brokenLink,
  deniedBlocks,
  withheldBlocks,
  misbehavingOrderer,
  clockSkew,
  removedOrderer,
  notConsenter,
  divergence,
  certificate,
  chaincodeDown,
  commonReason,
  differentResults,
  nodeLimit,
  repeatedError,
  revocation,
  setting,
  conflictStorm,
  harmfulChange,
  containerExit,
  containerPause,
  cpuThrottling,
  nearLimit,
  tearDown,
  unobservedNodes,
  failedProbes,
};

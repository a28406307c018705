import type { Observer } from './observation.ts';
import { conflictStorm } from './ofCalls/conflictStorms.ts';
import { differentResults } from './ofCalls/differentResults.ts';
import { divergence } from './ofCalls/divergence.ts';
import { harmfulChange } from './ofCalls/harmfulChanges.ts';
import { containerExit, tearDown } from './ofContainers/exits.ts';
import { containerPause } from './ofContainers/pauses.ts';
import { nearLimit } from './ofContainers/pressures.ts';
import { unobservedNodes } from './ofContainers/unobserved.ts';
import { certificate } from './ofErrors/certificates.ts';
import { chaincodeDown } from './ofErrors/chaincodeDown.ts';
import { newWarnings } from './ofErrors/newWarnings.ts';
import { nodeLimit } from './ofErrors/nodeLimits.ts';
import { repeatedError } from './ofErrors/repeatedErrors.ts';
import { revocation } from './ofErrors/revocations.ts';
import { risingRefusals } from './ofErrors/risingRefusals.ts';
import { setting } from './ofErrors/settings.ts';
import { misbehavingOrderer } from './ofMisbehaviour/accusations.ts';
import { blindSpots } from './ofNodes/blindSpots.ts';
import { brokenLink } from './ofNodes/brokenLinks.ts';
import { withheldBlocks } from './ofNodes/censorship.ts';
import { clockSkew } from './ofNodes/clocks.ts';
import { deniedBlocks } from './ofNodes/deniedBlocks.ts';
import { failedProbes } from './ofNodes/failedProbes.ts';
import { nodeOutages } from './ofNodes/nodeOutages.ts';
import { restartLoops } from './ofNodes/restartLoops.ts';
import { shutdown, stoppedNetwork } from './ofNodes/stoppedNetwork.ts';
import { flappingLeaders } from './ofOrdering/flappingLeaders.ts';
import { leaderlessPeriods } from './ofOrdering/leaderlessPeriods.ts';
import { notConsenter } from './ofOrdering/missingChannels.ts';
import { removedOrderer } from './ofOrdering/removals.ts';

export const OBSERVERS: Readonly<Record<string, Observer>> = {
  nodeOutages,
  restartLoops,
  flappingLeaders,
  blindSpots,
  leaderlessPeriods,
  stoppedNetwork,
  shutdown,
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
  differentResults,
  nodeLimit,
  repeatedError,
  revocation,
  setting,
  conflictStorm,
  harmfulChange,
  containerExit,
  containerPause,
  nearLimit,
  tearDown,
  unobservedNodes,
  failedProbes,
  newWarnings,
  risingRefusals,
};

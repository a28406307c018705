import type { Check } from './candidate.ts';
import { causeOfLag, causesOfErrors, causesOfHarm, untestedPolicy } from './errorCauses.ts';
import { cpuThrottling } from './latency/cpuThrottling.ts';
import { overload } from './latency/overload.ts';
import { slowChaincode } from './latency/slowChaincode.ts';
import { slowLeader } from './latency/slowLeader.ts';
import { slowLink } from './latency/slowLink.ts';
import { slowPeer } from './latency/slowPeer.ts';
import { slowStateDatabase } from './latency/slowStateDatabase.ts';
import { cutLinks, cutOffNode } from './linkCauses.ts';
import { leaderlessOrderer, quorumLoss, stalledLeader } from './orderingCauses.ts';
import { failedHost, lostProcess, wrongClock } from './processCauses.ts';
import { causeOfResults } from './resultCauses.ts';
import { staleEndorser } from './staleEndorser.ts';
import { unansweredOrderers } from './unansweredOrderers.ts';
import { knownExpiry } from './knownExpiry.ts';
import { lastWords } from './lastWords.ts';

export const CHECKS: Readonly<Record<string, Check>> = {
  knownExpiry,
  overload,
  slowChaincode,
  slowStateDatabase,
  slowLink,
  slowPeer,
  slowLeader,
  cpuThrottling,
  lostProcess,
  failedHost,
  wrongClock,
  cutOffNode,
  cutLinks,
  unansweredOrderers,
  staleEndorser,
  quorumLoss,
  stalledLeader,
  leaderlessOrderer,
  lastWords,
  causesOfErrors,
  causesOfHarm,
  causeOfLag,
  untestedPolicy,
  causeOfResults,
};

import type { Scenarios } from '../scenarios/scenario.ts';
import { ACCESS_CONTROL } from './scenarios/accessControl.ts';
import { APPLICATIONS } from './scenarios/applications.ts';
import { AUTHORITIES } from './scenarios/authorities.ts';
import { CERTIFICATES } from './scenarios/certificates.ts';
import { CHAINCODE_BUGS } from './scenarios/chaincodeBugs.ts';
import { CHAINCODE_SERVICES } from './scenarios/chaincodeServices.ts';
import { CHANNEL_CONFIGURATION } from './scenarios/channelConfiguration.ts';
import { CLIENT_SETTINGS } from './scenarios/clientSettings.ts';
import { DATABASES } from './scenarios/databases.ts';
import { DEPLOYMENTS } from './scenarios/deployments.ts';
import { INFRASTRUCTURE } from './scenarios/infrastructure.ts';
import { LIFECYCLE } from './scenarios/lifecycle.ts';
import { LINKS } from './scenarios/links.ts';
import { MEMBER_FAULTS } from './scenarios/memberFaults.ts';
import { MEMBERSHIP } from './scenarios/membership.ts';
import { NODE_SETTINGS } from './scenarios/nodeSettings.ts';
import { OUTAGES } from './scenarios/outages.ts';
import { PEER_TUNING } from './scenarios/peerTuning.ts';
import { RESTARTS } from './scenarios/restarts.ts';
import { ROUTINE_WORK } from './scenarios/routineWork.ts';
import { ROUTING } from './scenarios/routing.ts';
import { STORAGE } from './scenarios/storage.ts';

export const PRODUCTION_SCENARIOS: Scenarios = {
  ...ACCESS_CONTROL,
  ...APPLICATIONS,
  ...AUTHORITIES,
  ...CERTIFICATES,
  ...CHAINCODE_BUGS,
  ...CHAINCODE_SERVICES,
  ...CHANNEL_CONFIGURATION,
  ...CLIENT_SETTINGS,
  ...DATABASES,
  ...DEPLOYMENTS,
  ...INFRASTRUCTURE,
  ...LIFECYCLE,
  ...LINKS,
  ...MEMBER_FAULTS,
  ...MEMBERSHIP,
  ...NODE_SETTINGS,
  ...OUTAGES,
  ...PEER_TUNING,
  ...RESTARTS,
  ...ROUTINE_WORK,
  ...ROUTING,
  ...STORAGE,
};

import type { Scenarios } from '../scenarios/scenario.ts';
import { ACCESS_CONTROL } from './scenarios/accessControl.ts';
import { APPLICATIONS } from './scenarios/applications.ts';
import { CERTIFICATES } from './scenarios/certificates.ts';
import { CHANNEL_CONFIGURATION } from './scenarios/channelConfiguration.ts';
import { DATABASES } from './scenarios/databases.ts';
import { DEPLOYMENTS } from './scenarios/deployments.ts';
import { LIFECYCLE } from './scenarios/lifecycle.ts';
import { LINKS } from './scenarios/links.ts';
import { NODE_SETTINGS } from './scenarios/nodeSettings.ts';
import { RESTARTS } from './scenarios/restarts.ts';
import { ROUTING } from './scenarios/routing.ts';
import { STORAGE } from './scenarios/storage.ts';

export const PRODUCTION_SCENARIOS: Scenarios = {
  ...ACCESS_CONTROL,
  ...APPLICATIONS,
  ...CERTIFICATES,
  ...CHANNEL_CONFIGURATION,
  ...DATABASES,
  ...DEPLOYMENTS,
  ...LIFECYCLE,
  ...LINKS,
  ...NODE_SETTINGS,
  ...RESTARTS,
  ...ROUTING,
  ...STORAGE,
};

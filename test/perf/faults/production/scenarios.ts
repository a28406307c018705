import type { Scenarios } from '../scenarios/scenario.ts';
import { APPLICATIONS } from './scenarios/applications.ts';
import { CERTIFICATES } from './scenarios/certificates.ts';
import { CHANNEL_CONFIGURATION } from './scenarios/channelConfiguration.ts';
import { LIFECYCLE } from './scenarios/lifecycle.ts';
import { LINKS } from './scenarios/links.ts';
import { NODE_SETTINGS } from './scenarios/nodeSettings.ts';
import { STORAGE } from './scenarios/storage.ts';

export const PRODUCTION_SCENARIOS: Scenarios = {
  ...APPLICATIONS,
  ...CERTIFICATES,
  ...CHANNEL_CONFIGURATION,
  ...LIFECYCLE,
  ...LINKS,
  ...NODE_SETTINGS,
  ...STORAGE,
};

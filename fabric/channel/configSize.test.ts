import { expect, it } from 'vitest';
import { channelConfig, makeOrganization } from '#test/kit/channel/signedChannel.ts';
import { withElements } from '#test/kit/policies/craftedPolicies.ts';
import { ConfigValidator } from './configValidator.ts';
import { encodeConfigUpdate } from './configUpdate.ts';
import { computeUpdate } from './computeUpdate.ts';
import { configUpdateEnvelope } from '#fabric/client/signConfigUpdate.ts';
import type { RuleSet } from '#fabric/validation/ruleSets.ts';
import type { Config } from './configGroup.ts';

const org1 = makeOrganization('Org1MSP', 'peer');
const config = channelConfig([org1], makeOrganization('OrdererMSP', 'orderer'));
const validatorOf = (one: Config, rules?: RuleSet) => new ConfigValidator('large', one, { policy: () => null }, rules);

it('allows a configuration 100,000 elements, and any number under the older rules', () => {
  const tooLarge = withElements(config, 100_001);
  expect(validatorOf(withElements(config, 100_000)).refusal).toBeNull();
  expect(validatorOf(tooLarge).refusal).toMatchObject({ code: 'too_large', isNewRule: true });
  expect(validatorOf(tooLarge, '3.1.5').refusal).toBeNull();
});

it('refuses an update with a larger write set before it looks at the signatures', async () => {
  const configUpdate = encodeConfigUpdate(computeUpdate('large', config, withElements(config, 100_100)));
  const envelope = await configUpdateEnvelope('large', { configUpdate, signatures: [] }, org1.client);
  await expect(validatorOf(config).proposeConfigUpdate(envelope)).rejects.toThrow(/^the write set has \d+ groups/);
});

import { readFileSync } from 'node:fs';
import { msp } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { MspError } from '#fabric/msp/mspError.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { CURRENT_RULES, OLDER_RULES, type RuleSet } from '#fabric/validation/ruleSets.ts';
import { CASES, type IdemixCase } from '#test/kit/idemix/cases.ts';
import { MSP_ID } from '#test/kit/idemix/material.ts';
import { sampled } from '#test/kit/setup/testRuns.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { IdemixMsp } from './idemixMsp.ts';

const VERDICTS = JSON.parse(readFileSync(vectorPath('idemix', 'verdicts.json'), 'utf8')) as Record<
  RuleSet,
  Record<string, Record<string, string>>
>;

function orRefused<T>(make: () => T): T | null {
  try {
    return make();
  } catch (error) {
    if (error instanceof MspError || error instanceof ProtoError) {
      return null;
    }
    throw error;
  }
}

async function verdictOf(
  { config, version, idBytes, message, signature, principals }: IdemixCase,
  rules: RuleSet,
): Promise<string> {
  const owner = orRefused(() => new IdemixMsp(config, version, rules));
  const identity = owner && orRefused(() => owner.identityOf(IdentityView.of(MSP_ID, idBytes)));
  if (identity === null) {
    return owner === null ? 'MSP refused' : 'unreadable';
  }
  await identity.credential.check();
  return [
    identity.id.slice(0, 8),
    orRefused(() => identity.validate()) === null ? 'invalid' : 'valid',
    (await identity.verify(message, signature)) ? 'signed' : 'unsigned',
    ...Object.entries(principals ?? {})
      .filter(([, bytes]) => identity.satisfies(msp.MSPPrincipal.deserializeBinary(bytes)) === null)
      .map(([name]) => name),
  ].join(' ');
}

describe.each([CURRENT_RULES, OLDER_RULES])('an Idemix MSP under the rules of Fabric %s', (rules) => {
  it.each(Object.entries(CASES))(
    'returns the same result as Go for the test cases of the group %s',
    async (group, cases) => {
      // Sample fewer configurations, because each costs as much time as several identities, and fewer cases for old ledgers.
      const step = group === 'configuration' ? 4 : 1;
      const chosen = sampled(Object.entries(cases), rules === OLDER_RULES && group !== 'crafted' ? 3 * step : step);
      const verdicts = await Promise.all(chosen.map(async ([name, one]) => [name, await verdictOf(one, rules)]));
      expect(verdicts).toEqual(chosen.map(([name]) => [name, VERDICTS[rules][group]?.[name]]));
    },
  );
});

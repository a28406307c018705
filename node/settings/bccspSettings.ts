import type { Pkcs11Settings } from '#fabric/hsm/hsmKey.ts';
import type { FabricConfig } from './fabricConfig.ts';
import { badValue } from './fabricConfigError.ts';
import { type KeyTable, noEffect, secret, used } from './keySpec.ts';
import { fieldsOf } from './values.ts';

type Section = 'peer.BCCSP' | 'General.BCCSP';

export function bccspKeys(section: Section): KeyTable {
  return {
    [`${section}.Default`]: used('text', 'SW', '`SW` for a key in the MSP folder, or `PKCS11` for one in an HSM'),
    [`${section}.PKCS11.Library`]: used('text', null),
    [`${section}.PKCS11.Label`]: used('text', null),
    [`${section}.PKCS11.Pin`]: secret(),
    [`${section}.PKCS11.AltID`]: used('text', null),
    [`${section}.PKCS11.KeyIds`]: used('structure', null),
    [`${section}.*`]: noEffect(
      'structure',
      null,
      "a node creates no keys, verifies in software, and finds key files in the MSP folder's keystore",
    ),
  };
}

/** Null if the key is in the MSP folder. @throws FabricConfigError */
export function pkcs11Settings(config: FabricConfig, section: Section): Pkcs11Settings | null {
  if (config.oneOf(`${section}.Default`, ['SW', 'PKCS11']) === 'SW') {
    return null;
  }
  return {
    library: config.value(`${section}.PKCS11.Library`, 'text'),
    label: config.value(`${section}.PKCS11.Label`, 'text'),
    // Secrets from files often end in a line feed, which would use up one of the token's few PIN attempts.
    pin: config.value(`${section}.PKCS11.Pin`, 'text').replace(/[\r\n]+$/, ''),
    keyIds: keyIds(config, `${section}.PKCS11.KeyIds`),
    altId: config.get(`${section}.PKCS11.AltID`, 'text'),
  };
}

function keyIds(config: FabricConfig, key: string): ReadonlyMap<string, string> {
  const invalid = () => badValue(`${key} must be a list of maps with the texts SKI and ID`);
  const list = config.get(key, 'structure') ?? [];
  if (!Array.isArray(list)) {
    throw invalid();
  }
  return new Map(
    list.map((entry: object | null) => {
      const fields = fieldsOf(entry);
      const [ski, id] = [fields.get('ski'), fields.get('id')];
      if (typeof ski !== 'string' || (typeof id !== 'string' && typeof id !== 'number')) {
        throw invalid();
      }
      return [ski.toLowerCase(), String(id)];
    }),
  );
}

import { type ContainerSettings, containerSettings } from '#config/fabric/containerSettings.ts';
import { CORE_KEYS } from '#config/fabric/coreKeys.ts';
import { FabricConfig } from '#config/fabric/fabricConfig.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

/** Keys of `core.yaml` as variables of the environment. */
export function coreVariables(keys: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(keys).map(([key, value]) => [`CORE_${key.replaceAll('.', '_').toUpperCase()}`, value]),
  );
}

/** The settings of a peer that has only these keys. */
export function containerSettingsOf(keys: Readonly<Record<string, string>>): ContainerSettings | null {
  using folder = temporaryFolder();
  const environment = { FABRIC_CFG_PATH: folder.path, ...coreVariables(keys) };
  return containerSettings(FabricConfig.load({ name: 'core', keys: CORE_KEYS, environment, workingFolder: '/' }));
}

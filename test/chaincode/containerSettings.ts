import { type ContainerSettings, containerSettings } from '#node/settings/containerSettings.ts';
import { CORE_KEYS } from '#node/settings/coreKeys.ts';
import { FabricConfig } from '#node/settings/fabricConfig.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

/** Converts keys of `core.yaml` to environment variables. */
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

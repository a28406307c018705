import { expect, it } from 'vitest';
import type { ContainerSettings } from '#node/settings/containerSettings.ts';
import { containerSettingsOf } from '#test/chaincode/containerSettings.ts';
import { platformOf } from './platforms.ts';

it.each([
  ['chaincode.golang.runtime', '$(BASE_DOCKER_NS)/fabric-baseos:$(ARCH)-$(BASE_VERSION)', 'golang'],
  ['chaincode.builder', '$(OTHER)/ccenv', 'golang'],
  ['chaincode.node.runtime', 'a/../b', 'node'],
])('refuses the invalid image setting %s: %s, but only when it builds chaincode of the type %s', (key, name, type) => {
  const settings = containerSettingsOf({ 'vm.endpoint': 'unix:///srv/engine.sock', [key]: name }) as ContainerSettings;
  const platform = (one: string) => platformOf({ type: one, path: '', label: 'notes' }, settings, {});
  expect(platform('java').runtime.name).toBe('hyperledger/fabric-javaenv:2.5');
  expect(() => platform(type)).toThrow(new RegExp(`^${key} is .* not the name of an image`));
});

it("gives a Go build the peer's module proxy, and otherwise leaves the choice to the builder's image", () => {
  const settings = containerSettingsOf({ 'vm.endpoint': 'unix:///srv/engine.sock' }) as ContainerSettings;
  const metadata = { type: 'golang', path: '', label: 'notes' };
  expect(platformOf(metadata, settings, { GOPROXY: 'off' }).variables['GOPROXY']).toBe('off');
  expect(platformOf(metadata, settings, {}).variables).not.toHaveProperty('GOPROXY');
});

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { CORE_KEYS } from './coreKeys.ts';
import { FabricConfig } from './fabricConfig.ts';
import { peerSettings } from './peerSettings.ts';

const folder = temporaryFolder();
afterAll(folder.remove);

function core(yaml: string, environment: Readonly<Record<string, string>> = {}): FabricConfig {
  writeFileSync(join(folder.path, 'core.yaml'), yaml);
  return FabricConfig.load({ name: 'core', keys: CORE_KEYS, environment, workingFolder: folder.path });
}

it.each([
  ['peer.handlers.authFilters', '', '[{ name: DefaultAuth, Library: /f.so }]', '/f.so'],
  ['peer.handlers.authFilters', '', '[{ name: DefaultAuth }, { name: Allowlist }]', 'Allowlist'],
  ['peer.handlers.authFilters', '', '{ library: /f.so }', '/f.so'],
  ['peer.handlers.decorators', '', '[{ library: /d.so }]', '/d.so'],
  ['peer.handlers.endorsers', '.escc.name', 'Strict', 'Strict'],
  ['peer.handlers.validators', '.VSCC.Name', 'Strict', 'Strict'],
  ['peer.handlers.validators', '.vscc.library', './v.ts', './v.ts'],
  ['chaincode.system', '.qscc', 'disable', 'disable qscc'],
  ['chaincode.system', '._lifecycle', 'false', 'disable _lifecycle'],
  ['chaincode.system', '', '{ _lifecycle: enable, cscc: enable }', 'disable qscc'],
])(
  'refuses %s%s: %s in the file and the environment, until ftl.acceptIgnored lists that key',
  (key, rest, value, named) => {
    const parts = `${key}${rest}`.split('.');
    const yaml = parts.reduceRight((inner, part) => `{ ${part}: ${inner} }`, value);
    const variable = { [`CORE_${parts.join('_').toUpperCase()}`]: value };
    const message = new RegExp(`^${key} .*${named}.*ftl.acceptIgnored.*CORE_FTL_ACCEPTIGNORED=${key}`);
    expect(() => core(yaml)).toThrow(message);
    expect(() => core('', variable)).toThrow(message);
    expect(() => core(yaml, { CORE_FTL_ACCEPTIGNORED: 'true, peer' })).toThrow(named);
    expect(core(yaml, { CORE_FTL_ACCEPTIGNORED: key.toUpperCase() }).warnings).toEqual([
      expect.stringContaining(named),
    ]);
    expect(core(`ftl: { acceptIgnored: [${key}] }`, variable).warnings).toEqual([expect.stringContaining(named)]);
  },
);

it.each(['', ', { name: TimeWindowCheck }'])("accepts the handlers of Fabric's sample files%s", (more) => {
  const yaml = `peer:
  handlers:
    authFilters: [{ name: DefaultAuth }, { name: ExpirationCheck }${more}]
    decorators: [{ name: DefaultDecorator }]
    endorsers: { escc: { name: DefaultEndorsement, library: } }
    validators: { vscc: { name: DefaultValidation, library: } }
chaincode: { system: { _lifecycle: enable, cscc: enable, lscc: enable, qscc: enable } }`;
  expect(core(yaml, { CORE_CHAINCODE_SYSTEM_LSCC: 'disable' }).warnings).toEqual([]);
});

it('loads the library of escc whatever the case of the names', () => {
  const config = core('peer: { handlers: { endorsers: { ESCC: { Name: Mine, Library: e.ts } } } }');
  expect(peerSettings(config, {}).endorsementPlugins['escc']).toBe(join(folder.path, 'e.ts'));
});

it('applies settings that come from a merge key of YAML', () => {
  const config = core('operations: { tls: &tls { clientAuthRequired: true } }\npeer: { tls: { <<: *tls } }');
  expect(config.value('peer.tls.clientAuthRequired', 'switch')).toBe(true);
});

it.each(['CapDrop: [ALL]', 'SecurityOpt: [no-new-privileges]', 'ReadonlyRootfs: true', 'Memory: 2147483648'])(
  "requires containers with the sample's endpoint and %s",
  (limit) => {
    const config = core(`vm: { endpoint: 'unix:///absent/var/run/docker.sock', docker: { hostConfig: { ${limit} } } }`);
    expect(peerSettings(config, {}).containers?.address).toEqual({ socketPath: '/absent/var/run/docker.sock' });
  },
);

it('does not load a vscc library if ftl.acceptIgnored lists the validators', () => {
  const accepted = { CORE_FTL_ACCEPTIGNORED: 'peer.handlers.validators' };
  const config = core('peer: { handlers: { validators: { vscc: { library: v.so } } } }', accepted);
  expect(peerSettings(config, {}).validationPlugins).toEqual({});
});

it("accepts the system chaincodes of Fabric 1.4's sample file, but not a list without any lifecycle", () => {
  expect(core('chaincode: { system: { cscc: enable, lscc: enable, qscc: enable } }').warnings).toEqual([]);
  expect(() => core('chaincode: { system: { cscc: enable, qscc: enable } }')).toThrow('disable _lifecycle');
});

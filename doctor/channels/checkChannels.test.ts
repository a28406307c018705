import { readFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { computeUpdate } from '#fabric/channel/computeUpdate.ts';
import { decodeConfig, encodeConfig } from '#fabric/channel/configGroup.ts';
import { encodeConfigUpdate } from '#fabric/channel/configUpdate.ts';
import { decodeToJson, encodeFromJson } from '#fabric/channel/json/protolator.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { ORDERER, type SetupFolder, setupFolder } from '#test/kit/organization/setupFolder.ts';
import { checkSetup } from '../checkSetup.ts';

const TLS = `${ORDERER}/tls`;

const found = (setup: SetupFolder, ...paths: string[]): string[] =>
  checkSetup(paths.length > 0 ? paths.map((one) => setup.at(one)) : [setup.path])
    .findings.filter(({ severity }) => severity !== 'note')
    .map(({ severity, code, file }) => `${severity} ${code} ${relative(setup.path, resolve(file))}`);
const reasons = (setup: SetupFolder) => checkSetup([setup.path]).notChecked.map(({ reason }) => reason);

const configOf = (setup: SetupFolder) =>
  ChannelBundle.fromBlock(BlockView.fromBytes(readFileSync(setup.at('trade.block')))).config;
const jsonOf = (setup: SetupFolder) => JSON.stringify(decodeToJson('common.Config', encodeConfig(configOf(setup))));
const cutOff = (setup: SetupFolder) => readFileSync(setup.at('trade.block')).subarray(0, 900);

function addEarlierBlock(setup: SetupFolder): void {
  using earlier = setupFolder();
  setup.write('old/trade.block', readFileSync(earlier.at('trade.block')));
}

/** Writes the update that leads to an edited configuration, as configtxlator does. */
function addUpdate(setup: SetupFolder, from: string, to: string): void {
  const edited = decodeConfig(encodeFromJson('common.Config', jsonOf(setup).replace(from, to)));
  const original = decodeConfig(encodeFromJson('common.Config', jsonOf(setup)));
  setup.write('config_update.pb', encodeConfigUpdate(computeUpdate('trade', original, edited)));
}

describe('blocks', () => {
  it('accepts the configurations that scripts leave beside a block', () => {
    using setup = setupFolder();
    setup.write('Org1MSPconfig.json', jsonOf(setup));
    setup.write('original_config.pb', encodeConfig(configOf(setup)));
    setup.write('Org1MSPmodified_config.json', jsonOf(setup).replace('SHA256', 'MD5'));
    setup.write(
      'config_block.json',
      JSON.stringify(decodeToJson('common.Block', readFileSync(setup.at('trade.block')))),
    );
    expect(found(setup)).toEqual([]);
    expect(checkSetup([setup.path]).checked.channels).toBe(1);
  });

  it('checks a configuration without its block', () => {
    using setup = setupFolder();
    setup.write('config.json', jsonOf(setup));
    setup.delete('trade.block');
    expect(checkSetup([setup.path])).toMatchObject({ ok: true, checked: { channels: 1 } });
  });

  it.for([
    ['3.1.5', 'warning'],
    ['3.1', 'warning'],
    ['3.1.6', 'error'],
  ])('reports a negative threshold, which only older releases accept, with the tag %s: %s', ([tag, severity]) => {
    using setup = setupFolder();
    setup.write('.env', `TAG=${tag}\n`);
    setup.write('config.json', jsonOf(setup).replace('"n":1', '"n":-1'));
    setup.delete('trade.block');
    expect(found(setup, '.', 'config.json')).toEqual([`${severity} channel_invalid config.json`]);
  });

  it('only warns of left-over blocks beside the one that fits', () => {
    using setup = setupFolder();
    addEarlierBlock(setup);
    setup.write('old/cut.block', cutOff(setup));
    expect(found(setup).toSorted()).toEqual([
      'warning block_invalid old/cut.block',
      'warning earlier_network old/trade.block',
    ]);
  });

  it('reports an error without nodes only for a block that was given by name', () => {
    using setup = setupFolder();
    setup.write('old/cut.block', cutOff(setup));
    expect(found(setup, 'old')).toEqual(['warning block_invalid old/cut.block']);
    expect(found(setup, 'old/cut.block')).toEqual(['error block_invalid old/cut.block']);
  });

  it('only warns if an update beside the block may have corrected it', () => {
    using setup = setupFolder();
    setup.delete('configtx.yaml');
    setup.edit('compose.yaml', '7050', '7055');
    expect(found(setup)).toContain('error endpoint trade.block');
    addUpdate(setup, 'orderer.ord.test:7050', 'orderer.ord.test:7055');
    expect(found(setup)).toContain('warning endpoint trade.block');
  });
});

describe('configtx.yaml', () => {
  it('reports material that is not generated once, together with the nodes', () => {
    using setup = setupFolder();
    for (const path of ['organizations', 'trade.block']) {
      setup.delete(path);
    }
    expect(found(setup)).toEqual([expect.stringMatching(/^warning path_missing /)]);
  });

  it('does not check absolute paths of a container', () => {
    using setup = setupFolder();
    setup.edit('configtx.yaml', ' organizations/', ' /container/organizations/');
    expect(found(setup)).toEqual([]);
    expect(reasons(setup)).toEqual([expect.stringContaining('absolute paths')]);
  });

  it('names a file without profiles as not checked', () => {
    using setup = setupFolder();
    setup.write('org3/configtx.yaml', 'Organizations:\n  - { Name: Org3, ID: Org3MSP, MSPDir: ../org3.test/msp }\n');
    expect(found(setup)).toEqual([]);
    expect(reasons(setup)).toEqual([expect.stringContaining('-printOrg')]);
  });

  it('reports an error for a wrong endpoint only while there is no working block', () => {
    using setup = setupFolder();
    setup.edit('configtx.yaml', 'orderer.ord.test:7050', 'orderer.ord.test:7055');
    expect(found(setup)).toEqual(['warning endpoint configtx.yaml']);
    setup.delete('trade.block');
    expect(found(setup)).toEqual(['error endpoint configtx.yaml']);
  });

  it("does not take Fabric's empty sample profile for a usable one", () => {
    using setup = setupFolder();
    setup.edit(
      'configtx.yaml',
      'Profiles:',
      "Profiles:\n  Sample: { Orderer: { Addresses: ['orderer.ord.test:7050'] } }",
    );
    setup.edit('configtx.yaml', `ServerTLSCert: ${TLS}/server.crt`, `ServerTLSCert: ${TLS}/other.crt`);
    expect(found(setup)).toEqual(['error path_missing configtx.yaml']);
  });

  it('reports solo as an error if the orderer runs Fabric 3', () => {
    using setup = setupFolder();
    setup.delete('trade.block');
    setup.edit('configtx.yaml', 'etcdraft', 'solo');
    expect(found(setup)).toEqual(['error fabric_3 configtx.yaml']);
  });
});

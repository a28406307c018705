import { expect, it } from 'vitest';
import { ORDERING, ORG, type SetupFolder, setupFolder } from '#test/kit/organization/setupFolder.ts';
import { PemFiles } from '../files/pemFiles.ts';
import { Findings } from '../findings.ts';
import { MspFolders } from '../msp/mspFolders.ts';
import type { Channel } from './channel.ts';
import { currentBlocks } from './currentBlocks.ts';
import { readBlocks } from './readBlocks.ts';

/** Compares blocks with both organisations' folders, whose MSP IDs no node tells. */
function compare(setup: SetupFolder, files: readonly string[], change = (block: Channel) => block) {
  const findings = new Findings();
  const inspection = { findings, pems: new PemFiles([], findings), now: new Date() };
  const msps = new MspFolders(inspection);
  [ORG, ORDERING].forEach((organization) => msps.load(setup.at(`${organization}/msp`)));
  const paths = files.map((file) => setup.at(file));
  const blocks = readBlocks(paths, findings, { servers: [], roots: paths, files: paths }).map(change);
  const current = currentBlocks(inspection, blocks, msps.all, { isLoaded: () => true, isLoadedAs: () => false });
  return { current, findings: findings.all };
}

it("assigns a folder to an organisation by its CA's unique name", () => {
  using setup = setupFolder();
  setup.replace(ORG);
  expect(compare(setup, ['trade.block'])).toMatchObject({
    current: [],
    findings: [{ code: 'earlier_network', problem: expect.stringContaining('the root CA of Org1MSP has') }],
  });
});

const asBootstrapBlock = (block: Channel): Channel => ({
  ...block,
  use: 'loaded',
  config: { ...block.config, system_channel: true },
});

it.each([
  ['an error', 'ordering organisation', ORDERING, 'error'],
  ['a warning', 'consortium', ORG, 'warning'],
])("gives %s for a system channel's outdated %s if a current block is in use", (_, __, organization, severity) => {
  using setup = setupFolder();
  setup.copy('trade.block', 'system.block');
  setup.replace(organization);
  const outdated = setup.at('system.block');
  // The other block defines only the organisation whose folder is unchanged.
  const keptKind = organization === ORG ? 'orderer' : 'peer';
  const { findings } = compare(setup, ['system.block', 'trade.block'], (block) =>
    block.file === outdated
      ? asBootstrapBlock(block)
      : { ...block, organizations: block.organizations.filter(({ kind }) => kind === keptKind) },
  );
  expect(findings).toMatchObject([{ severity, problem: expect.stringContaining('they cannot create a channel') }]);
});

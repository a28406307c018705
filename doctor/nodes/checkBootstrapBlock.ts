import { basename, dirname, join } from 'node:path';
import { common } from '@hyperledger/fabric-protos';
import { tryOr } from '#base/tryOr.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { isAtLeast, isBefore } from '#trace/releases/release.ts';
import { readBytes } from '../files/readFile.ts';
import { entryAt } from '../files/scanFolders.ts';
import { errorIf, Findings, shown } from '../findings.ts';
import { gapIn, isVacant, pathsNearby } from '../missingFolders.ts';
import { localPath, materialOf, namesIn } from './material.ts';
import type { NodePaths } from './nodePaths.ts';
import type { NodeSetup } from './nodeSetup.ts';
import { sharedName } from './sharedName.ts';

type Content = 'system channel' | 'application channel' | 'other block' | 'not a block' | 'unknown';

const METHOD = 'General.BootstrapMethod';
const DEFAULT_FILE = 'genesisblock';
const JOIN =
  'Set ORDERER_GENERAL_BOOTSTRAPMETHOD to none and ORDERER_CHANNELPARTICIPATION_ENABLED to true, and join channels with `osnadmin channel join`.';
const FLAWS = {
  'application channel': 'is the block of an application channel and has no consortiums',
  'other block': 'is not a configuration block',
  'not a block': 'is not a block',
} as const;

/** Checks the block that an orderer starts its system channel from. The check of its settings covers Fabric 3, which has none. */
export function checkBootstrapBlock(
  node: NodeSetup,
  nodes: readonly NodeSetup[],
  paths: NodePaths,
  findings: Findings,
): void {
  const { method, fileKey, file } = node.bootstrap;
  if (isAtLeast(node.source.release, '3') || !readsBlock(node)) {
    return;
  }
  const name = sharedName(node, nodes, (one) => [one.bootstrap, one.source.release, localPath(one, fileKey)]);
  const isNamed = node.given(fileKey) !== null;
  const location = node.source.locate(file ?? DEFAULT_FILE);
  const isMissing = typeof location === 'string' ? location === 'absent' : entryAt(location.path) === 'missing';
  if (!isNamed && isMissing && (typeof location === 'string' || !isBlockAwaited(location.path, node))) {
    reportUnnamedBlock(node, name, findings);
  } else if (method === 'file' && file !== null) {
    const path = paths.find(fileKey, 'file', file, (block) => isBlockAwaited(block, node));
    const origin = node.origin(fileKey).file;
    if (path !== null && typeof location !== 'string') {
      checkContent(node, name, path, [location.mount?.file ?? origin, origin], findings);
    }
  }
}

/** With a tag such as `latest`, the default method is `file` or `none`, depending on when the image was pulled. */
function reportUnnamedBlock(node: NodeSetup, name: string, findings: Findings): void {
  const { method } = node.bootstrap;
  const { release, isKnownImage, configFile } = node.source;
  const isLeftOut = node.given(METHOD) === null && node.given('General.GenesisMethod') === null;
  const dependsOnTag = isLeftOut && release === null && isKnownImage && configFile === null;
  if (method === 'file' || dependsOnTag) {
    const cause = isLeftOut
      ? `does not set ${METHOD}, which is file by default in Fabric 2`
      : 'has the BootstrapMethod file';
    findings.add(errorIf(!isLeftOut || (release !== null && node.isProven(METHOD))), {
      code: 'path_missing',
      file: node.origin(METHOD).file,
      problem: `${name} ${cause}, but it has no genesis block. A new orderer then panics.`,
      fix: canJoin(node)
        ? JOIN
        : `Set ${node.variableOf(node.bootstrap.fileKey)} to the genesis block of the system channel.`,
      related: [node.source.file],
    });
  }
}

/** @param settings the files that choose the block, the likeliest to be wrong first */
function checkContent(
  node: NodeSetup,
  name: string,
  path: string,
  settings: readonly string[],
  findings: Findings,
): void {
  const content = contentOf(path, findings);
  // The check of the channels reports a file that is named like a block, but is none.
  if (content === 'unknown' || content === 'system channel' || (content === 'not a block' && /\.block$/i.test(path))) {
    return;
  }
  findings.add('error', {
    code: 'block_invalid',
    file: settings[0]!,
    problem: `The bootstrap file of ${name}, ${shown(path)}, ${FLAWS[content]}. The orderer panics on it.`,
    fix:
      content === 'application channel' && canJoin(node)
        ? JOIN
        : 'Give the genesis block of the system channel, which configtxgen creates from a profile with Consortiums.',
    related: [path, ...settings],
  });
}

const canJoin = ({ source }: NodeSetup): boolean => !isBefore(source.release, '2.3');

/** From Fabric 2.3, an orderer that has a ledger does not open the block. */
function readsBlock(node: NodeSetup): boolean {
  const ledger = localPath(node, node.keys.ledger);
  return ledger === null || isBefore(node.source.release, '2.3') || isVacant(join(ledger, 'chains'));
}

/**
 * Scripts create the block after the certificates, and repositories often leave it out. But a system channel's block nearby shows
 * a wrong path, and a folder in its place shows that the orderer was started without it.
 */
function isBlockAwaited(path: string, node: NodeSetup): boolean {
  if (materialOf(node).length === 0) {
    return true;
  }
  const isMistyped = pathsNearby(gapIn(path))
    .filter((file) => /block|genesis/i.test(basename(file)))
    .some((file) => contentOf(file, new Findings()) === 'system channel');
  return entryAt(path) === 'missing' && !isMistyped && hasConfigtx(dirname(node.source.file));
}

const holdsConfigtx = (folder: string): boolean => namesIn(folder).some((name) => /^configtx.*\.ya?ml$/.test(name));

/** Whether a `configtx.yaml` lies in the folder, in one of the two above it, or in their folders for configuration. */
function hasConfigtx(folder: string): boolean {
  return ['.', '..', '../..']
    .map((up) => join(folder, up))
    .some(
      (one) =>
        holdsConfigtx(one) ||
        namesIn(one).some((name) => /config|artifact|channel/i.test(name) && holdsConfigtx(join(one, name))),
    );
}

function contentOf(file: string, findings: Findings): Content {
  const bytes = readBytes(file, findings);
  if (bytes === null) {
    return 'unknown';
  }
  const block = tryOr(() => BlockView.fromBytes(bytes), null);
  const type = tryOr(() => block?.envelopes[0]?.channelHeader.type, undefined);
  if (block === null || type === undefined) {
    return 'not a block';
  }
  if (type !== common.HeaderType.CONFIG) {
    return 'other block';
  }
  const bundle = tryOr(() => ChannelBundle.fromBlock(block, { skipsIdemix: true }), null);
  return bundle === null ? 'unknown' : bundle.consortiums === null ? 'application channel' : 'system channel';
}

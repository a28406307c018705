import { type GoRole, NEWER_YAML } from '#trace/releases/goKeys.ts';
import { isAtLeast } from '#trace/releases/release.ts';
import { finding, notJudged } from '../finding.ts';
import { idemixWithV3, legacyLifecycle, mixedVerdicts, oldConsensus, refusedConfigs } from './channelChecks.ts';
import { submitAcl } from './submitAcl.ts';
import { simulationLimit } from './simulationLimit.ts';
import { streamPools } from './streamPools.ts';
import { TEXTS } from './texts.ts';
import { type Check, type GoNode, named, settingAfter } from './upgrade.ts';

/** What a release changed, apart from its settings and capabilities, which have their own tables. */
interface ReleaseChange {
  readonly since: string;
  /** Absent if it concerns peers and orderers. */
  readonly role?: GoRole;
  /** For nodes that would get the change. */
  readonly onUpgrade?: Check;
  /** For nodes that would lose it. */
  readonly onDowngrade?: Check;
}

const systemChannel: Check = (upgrade, nodes) => {
  const having = nodes.filter((node) => settingAfter(upgrade, node, 'General.BootstrapMethod') === 'file');
  return having.length > 0 ? [finding('error', 'system_channel', TEXTS.systemChannel({ nodes: named(having) }))] : [];
};

const stricterYaml =
  (file: string): Check =>
  () => [notJudged(TEXTS.stricterYaml({ file }))];

/** The oldest release whose changes the table has. */
export const OLDEST_JUDGED = '2.2.0';

const RELEASE_CHANGES: readonly ReleaseChange[] = [
  {
    since: '2.3.0',
    role: 'orderer',
    onDowngrade: () => [finding('warning', 'participation', TEXTS.noParticipation())],
  },
  { since: '2.4.0', role: 'peer', onDowngrade: () => [finding('warning', 'no_gateway', TEXTS.noGateway())] },
  {
    since: '3.0.0',
    role: 'orderer',
    onUpgrade: systemChannel,
    onDowngrade: () => [finding('warning', 'system_channel', TEXTS.bootstrapDefault())],
  },
  { since: NEWER_YAML.peer, role: 'peer', onUpgrade: stricterYaml('core.yaml') },
  { since: NEWER_YAML.orderer, role: 'orderer', onUpgrade: stricterYaml('orderer.yaml') },
  { since: '3.0.0', role: 'orderer', onUpgrade: oldConsensus },
  { since: '3.0.0', role: 'peer', onUpgrade: legacyLifecycle },
  { since: '3.0.0', role: 'peer', onUpgrade: () => [finding('info', 'time_window', TEXTS.timeWindow())] },
  { since: '3.1.6', role: 'peer', onUpgrade: submitAcl },
  { since: '3.1.6', role: 'orderer', onUpgrade: streamPools },
  { since: '3.1.6', role: 'peer', onUpgrade: simulationLimit },
  { since: '3.1.6', role: 'peer', onUpgrade: () => [notJudged(TEXTS.packages())] },
  { since: '3.1.6', onUpgrade: refusedConfigs, onDowngrade: idemixWithV3 },
  { since: '3.1.6', role: 'peer', onUpgrade: mixedVerdicts, onDowngrade: mixedVerdicts },
];

/**
 * The checks of the changes that lie between the nodes' releases and the target, each with its nodes. A node of an unknown release may lie
 * on either side. If no node of a role is known, as with blocks alone, the checks run without nodes.
 */
export function* checksBetween(all: readonly GoNode[], target: string, isAnyKnown: (role?: GoRole) => boolean) {
  for (const { since, role, onUpgrade, onDowngrade } of RELEASE_CHANGES) {
    const isGained = isAtLeast(target, since);
    const check = isGained ? onUpgrade : onDowngrade;
    const nodes = all.filter(
      (node) => (role ?? node.role) === node.role && (!node.release || isAtLeast(node.release, since) !== isGained),
    );
    if (check !== undefined && (nodes.length > 0 || !isAnyKnown(role))) {
      yield { check, nodes };
    }
  }
}

import { changesOfTransition, together } from '#trace/changes/nodeChanges.ts';
import { compareReleases } from '#trace/releases/release.ts';
import type { Rollout } from '#trace/settings/transitions.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Narrative } from './narrative.ts';

const TEXTS = defineTexts('incident.rollout', {
  upgrade: ['{how} to {release}', '{how}至 {release}'],
  up: ['Upgrade of {node}', '{node} 升级'],
  down: ['Downgrade of {node}', '{node} 降级'],
  rollingUp: ['Rolling upgrade', '滚动升级'],
  rollingDown: ['Rolling downgrade', '滚动降级'],
  other: ['Switch of {node}', '{node} 切换'],
  rollingOther: ['Rolling switch', '滚动切换'],
  edit: ['Rolling restart with a change of {names}', '伴随 {names} 变更的滚动重启'],
  settings: ['settings', '设置'],
  newDefaults: [
    'The release brought {count} new defaults.',
    '新版本带来了 {count} 项新的默认值。',
    'The release brought {count} new default.',
  ],
  unedited: ['FTL saw no edited setting.', 'FTL 未发现被修改的设置。'],
  withLeader: [
    'The transactions that are on their way to a leader can be lost when it stops. Restart the leader last, at a quiet time, and let applications submit again.',
    '领导者停止时，正发往它的交易可能会丢失。请在业务空闲时最后重启领导者，并让应用程序重新提交。',
  ],
  otherwise: [
    'If this was planned, nothing is left to do. `ftl settings` shows what each node runs now.',
    '若这是计划内的操作，则无需处理。`ftl settings` 会显示各节点当前运行的版本和设置。',
  ],
});

const MAX_NAMES = 2;
const ROLLING = { up: 'rollingUp', down: 'rollingDown', other: 'rollingOther' } as const;

/** NaN unless both are releases of one program. */
function orderOf(first = '', second = ''): number {
  const areOfFtl = first.startsWith('ftl-') && second.startsWith('ftl-');
  return areOfFtl ? compareReleases(first.slice(4), second.slice(4)) : compareReleases(first, second);
}

function titleOf({ isOfRelease, transitions }: Rollout, node: string): Text {
  const { after, edits } = transitions.find((one) => one.node === node)!;
  if (!isOfRelease) {
    const list = edits.map(({ name }) => ({ quote: name, by: node }));
    return TEXTS.edit({ names: list.length > MAX_NAMES ? TEXTS.settings() : { list } });
  }
  // The other program and a development build are neither earlier nor later, and nodes may come from both sides.
  const orders = transitions.map((one) => orderOf(one.after.release, one.before.release));
  const way = orders.every((one) => one > 0) ? 'up' : orders.every((one) => one < 0) ? 'down' : 'other';
  const how = transitions.length === 1 ? TEXTS[way]({ node: { node } }) : TEXTS[ROLLING[way]]();
  return TEXTS.upgrade({ how, release: { quote: after.release!, by: node } });
}

/** @param step the words for the restart of `node`, which cost most */
export function rolloutNarrative(rollout: Rollout, node: string, step: Narrative, wasLeader: boolean): Narrative {
  const { release, settings } = Object.groupBy(
    rollout.transitions.flatMap(changesOfTransition),
    ({ aspect }) => aspect,
  );
  const isCompared = rollout.transitions.every(({ before, after }) => before.settings && after.settings);
  const count = new Set(rollout.transitions.flatMap(({ newDefaults }) => newDefaults.map(({ key }) => key))).size;
  const edited = settings ? together(settings).text : isCompared ? TEXTS.unedited() : null;
  return {
    title: titleOf(rollout, node),
    statements: [
      release ? together(release).text : null,
      count === 0 ? edited : paragraph(TEXTS.newDefaults({ count }), edited),
      ...step.statements,
    ],
    nextStep: wasLeader ? TEXTS.withLeader() : TEXTS.otherwise(),
  };
}

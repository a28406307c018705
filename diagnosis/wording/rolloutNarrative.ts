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
  edit: ['Rolling restart to change {names}', '为变更 {names} 而进行的滚动重启'],
  settings: ['settings', '设置'],
  newDefaults: [
    'The release brought {count} new defaults.',
    '新版本带来了 {count} 项新的默认值。',
    'The release brought {count} new default.',
  ],
  unedited: ['FTL saw no edited setting.', 'FTL 未发现被修改的设置。'],
  withLeader: [
    'Raft loses the transactions that are on their way to a leader when it stops. Restart the leader last, at a quiet time, and let applications submit again.',
    'Raft 的领导者停止时，正发往它的交易会丢失。请在业务空闲时最后重启领导者，并让应用程序重新提交。',
  ],
  otherwise: [
    'If this was planned, nothing is left to do. `ftl settings` shows what each node runs now.',
    '若这是计划内的操作，则无需处理。`ftl settings` 会显示各节点当前运行的版本和设置。',
  ],
});

const MAX_NAMES = 2;

function titleOf({ isOfRelease, transitions }: Rollout, node: string): Text {
  const { before, after, edits } = transitions.find((one) => one.node === node)!;
  if (!isOfRelease) {
    const list = edits.map(({ name }) => ({ quote: name, by: node }));
    return TEXTS.edit({ names: list.length > MAX_NAMES ? TEXTS.settings() : { list } });
  }
  const isDown = compareReleases(after.release, before.release) < 0;
  const single = TEXTS[isDown ? 'down' : 'up']({ node: { node } });
  const how = transitions.length === 1 ? single : TEXTS[isDown ? 'rollingDown' : 'rollingUp']();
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

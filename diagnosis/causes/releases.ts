import { type AffectedReleases, endsOf, isAffected } from '#trace/releases/affectedReleases.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';

const TEXTS = defineTexts('cause.defect', {
  range: ['{first} to {last}', '{first} 至 {last}'],
  releases: ['{affected}; fixed in {fixed}', '{affected}；已在 {fixed} 中修复'],
  certain: [
    'This is a known defect of Fabric {release}, the release that the node logged.',
    '这是 Fabric {release}（节点日志所示版本）的已知缺陷。',
  ],
  conditional: [
    'If the node runs Fabric {affected}, this is a known defect.',
    '若节点的版本属于 Fabric {affected}，则这是一个已知缺陷。',
  ],
  possible: [
    'In Fabric {affected}, a defect can also cause this: {defect}. It is fixed in {fixed}.',
    '在 Fabric {affected} 中，一个缺陷也可能导致此错误：{defect}。该缺陷已在 {fixed} 中修复。',
  ],
  upgrade: ['Upgrade the node: the defect is fixed in {fixed}.', '请升级节点：该缺陷已在 {fixed} 中修复。'],
  check: [
    'Check the release with `peer version` or `orderer version`. If it is affected, upgrade: the defect is fixed in {fixed}.',
    '请用 `peer version` 或 `orderer version` 确认版本。若受影响，请升级：该缺陷已在 {fixed} 中修复。',
  ],
});

/** The sentences about a defect, for a release that does not rule it out. */
export function defectTexts(releases: AffectedReleases, release = '') {
  const fixed = { list: [...releases.fixedIn] };
  const affected = {
    list: releases.affected.map(endsOf).map(([first, last]) => (last ? TEXTS.range({ first, last }) : first)),
  };
  const isKnown = isAffected(releases, release) === true;
  const own = release.replace(/^v/, '');
  return {
    statement: isKnown ? TEXTS.certain({ release: own }) : TEXTS.conditional({ affected }),
    remedy: (isKnown ? TEXTS.upgrade : TEXTS.check)({ fixed }),
    releases: TEXTS.releases({ affected, fixed }),
    asPossibleReason: (defect: Text) => TEXTS.possible({ affected: isKnown ? own : affected, defect, fixed }),
  };
}

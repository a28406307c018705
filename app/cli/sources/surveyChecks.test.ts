import { expect, it } from 'vitest';
import type { NodeSources } from '#server/sources/schemas.ts';
import { surveyChecks } from './surveyChecks.ts';

const withoutLog = (kind: NodeSources['kind']): NodeSources => ({
  id: kind,
  name: kind,
  msp: null,
  kind,
  isExternal: false,
  log: { state: 'lacking', step: { message: 'Add it.', translations: { 'zh-CN': '请添加。' } }, lastRecordAt: null },
  blocks: { state: 'none', step: null, channels: [] },
  metrics: { state: 'none', step: null },
  container: null,
});

it('notes the missing log of a peer, but not of a chaincode, whose log a survey never reads', () => {
  const checks = surveyChecks({ inventories: [], nodes: [withoutLog('peer'), withoutLog('chaincode')] });
  expect(checks.filter(({ verdict }) => verdict === 'note').map(({ text }) => text)).toEqual([
    'FTL lacks the log of peer. Add it.',
  ]);
});

it.each([true, false])('fails for unread nodes unless blocks were read (%s)', (hasBlocks) => {
  const checks = surveyChecks({ inventories: [], nodes: [withoutLog('peer')], status: { read: { hasBlocks } } });
  expect(checks.some(({ verdict }) => verdict === 'bad')).toBe(!hasBlocks);
});

import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import type { Commit } from '../trace.ts';
import { listOf } from './wording.ts';

const TEXTS = defineTexts('adoptedCodes', {
  adopted: [
    'Not validated independently on {peers}, because an endorser takes the validation codes from its committer.',
    '{peers} 未独立验证：背书节点的验证码取自其提交节点。',
  ],
});

/** Names the endorsers that copied their committer's codes, because they would otherwise look like a majority in a finding. */
export function adoptedCodes(commits: readonly Commit[]): readonly Text[] {
  const endorsers = commits.filter(({ role }) => role === 'endorser').map(({ peer }) => peer);
  return endorsers.length === 0 ? [] : [TEXTS.adopted({ peers: listOf(endorsers.toSorted()) })];
}

import { nodePath } from '../shared/api/client.ts';
import { useLeaders } from '../shared/api/leaders.ts';
import { useNodes } from '../shared/api/monitoring.ts';
import { isWeakening, useRuleChanges } from '../shared/api/ruleChanges.ts';
import { commonName } from '../shared/model/names.ts';
import { serverText } from '../shared/model/serverText.ts';
import { userText } from '../shared/model/userText.ts';
import { type Change, leaderChanges } from './model/changes.ts';
import { overviewTexts } from './texts.ts';

const nameOf = (id: string) => userText(commonName(id));

/** Changes to the rules in the time range, new leaders and restarts. Data that cannot be loaded is left out. */
export function useChanges(range: { readonly from: string; readonly to: string }): Change[] {
  const text = overviewTexts.useText();
  const updates = useRuleChanges(range).data?.items ?? [];
  const nodes = useNodes().data?.items ?? [];
  const terms = useLeaders().data?.items ?? [];
  return [
    ...updates
      .filter(({ block }) => block > 0)
      .map((update) => {
        const { channel, block, at, chaincode, changes } = update;
        const head = text(chaincode === null ? 'configUpdate' : 'definition', { channel: userText(channel), block });
        const sentences = changes.map(({ message, translations }) => serverText(message, translations).text);
        const path = `/changes?${new URLSearchParams(range)}`;
        return { at, words: `${head}: ${sentences.join(' ')}`, path, isWeakening: isWeakening(update) };
      }),
    ...leaderChanges(terms).map(({ channel, node, from: at }) => ({
      at,
      words: text('newLeader', { channel, node: nameOf(node) }),
      path: nodePath(node),
    })),
    ...nodes.flatMap(({ id, starts }) =>
      starts.slice(1).map((at) => ({ at, words: text('restart', { node: nameOf(id) }), path: nodePath(id) })),
    ),
  ];
}

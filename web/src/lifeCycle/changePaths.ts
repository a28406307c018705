import { statePath } from '#trace/pagePaths.ts';

interface Place {
  readonly channel: string;
  readonly chaincode: string;
}

/** Opens the versions that match a filter of changes, as a question about tables. An answer about the past links to the same block. */
export const changesPath = (
  answer: Place & { readonly block: number; readonly lastBlock: number },
  q: string,
): string =>
  statePath(answer, {
    view: 'changes',
    q: q || undefined,
    block: answer.block < answer.lastBlock ? String(answer.block) : undefined,
  });

/** The form for a rule on the changes that match a filter. */
export const changeRulePath = ({ channel, chaincode }: Place, search: string): string =>
  `/rules?${new URLSearchParams({ changes: chaincode, channel, search })}`;

import type { LineageFields } from '#ledger/lineage/lineageFields.ts';
import { useMappingChange, useSavedLineageFields } from '../../shared/mappings/queries.ts';
import { typedName } from '../../shared/parts/useTypedName.ts';
import type { RecallPage } from '../../../../server/lineage/schemas.ts';
import { useChooseFields } from './lineageQueries.ts';
import { CHOICES } from './model/choice.ts';

export type ChoicePlace = Pick<RecallPage, 'channel' | 'chaincode' | 'chosenBy' | 'saved' | 'choice'>;

/**
 * Keeps a changed choice of fields with one click. It saves the choice for a user who may do so, and otherwise puts it into the address.
 * A choice that came with the address stays there, because a click must not save what somebody else has put into a link.
 */
export function useKeepChoice({ channel, chaincode, chosenBy, saved }: ChoicePlace) {
  const decider = useSavedLineageFields({ channel, chaincode }).data?.decider;
  const choose = useChooseFields();
  const change = useMappingChange('saveLineageChoice', () => {});
  function keep(choice: LineageFields): void {
    const by = decider?.name === null ? { by: typedName().trim() } : {};
    if (decider?.mayDecide === true && by.by !== '' && chosenBy !== 'request') {
      const fields = CHOICES.some((part) => choice[part]?.length) ? choice : null;
      change.mutate({ body: { channel, chaincode, fields, seen: saved?.at ?? null, ...by } });
    } else {
      choose(choice);
    }
  }
  return { keep, isPending: change.isPending, error: change.error };
}

import type { Saved } from '#ledger/assets/answers.ts';
import type { SavedChoices } from '#ledger/assets/savedMapping.ts';
import { readerChoices } from '#store/ledgerIndex/readerChoices.ts';
import { CHOICES_CHANGED, type ChoiceChange, choicesSavedBy } from '#store/savedChoices.ts';
import { EVERYTHING } from '#trace/rules/rule.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { isBound } from '#trace/visibility.ts';
import type { AssetsContext } from '../assets/openAssets.ts';
import { type ChaincodeChoice, channelOfChaincode } from '../contents/chaincodeChannel.ts';
import { type Principal, requireOperator } from '../http/principal.ts';
import { invalidInput } from '../http/problems.ts';
import { deciderOf } from '../journal/decisionSchemas.ts';
import type { RulesContext } from '../rules/ownRules.ts';

const TEXTS = defineTexts('changeChoices', {
  change: ['save mappings and fields of lineage', '保存映射和溯源字段'],
});

export const ENTITLED = `Only operators with the right to see contents may do so. What an account without limits saves applies to all who see the whole channel. What a limited account saves applies only to accounts with the same limits.`;

export type ChoicesContext = AssetsContext & RulesContext;

export const refusal = (path: string, message: Text) => invalidInput([{ path, ...messageOf(message) }], 'body');

export const rightsToSave = (principal: Principal) => ({
  decider: deciderOf(principal),
  isLimited: isBound(principal.visibility),
});

interface OpenChoices {
  readonly channel: string;
  /** All that applies to the user. */
  readonly applying: SavedChoices;
  /** Those that the user may change. The others were saved by an account without limits. */
  readonly own: SavedChoices;
}

/**
 * Lets an operator with the right to see contents change the saved choices of a chaincode that it can see. It writes one entry of the
 * journal.
 * @param decide returns the change. It may run more than once.
 * @throws ApiProblem `forbidden`, `chaincode_not_found`
 */
export async function changeChoices(
  principal: Principal,
  { store, contents, rules }: ChoicesContext,
  request: ChaincodeChoice & { readonly by?: string | undefined },
  decide: (choices: OpenChoices) => Omit<ChoiceChange, 'channel' | 'chaincode'>,
): Promise<{ readonly before: SavedChoices; readonly saved: Saved }> {
  requireOperator(principal, TEXTS.change());
  contents.require();
  const { chaincode, by } = request;
  const channel = await channelOfChaincode(store, request);
  const { organizations, channels } = principal.visibility ?? EVERYTHING;
  const scope = { organizations, channels };
  // The journal of a limited account hides these entries, so they go to the journal of the whole store.
  return rules.journal.add(principal, async () => {
    const applying = (await readerChoices(store, channel))(chaincode);
    const own = (await choicesSavedBy(rules.storeFor(EVERYTHING), scope, channel))(chaincode);
    const content = { channel, chaincode, scope, ...decide({ channel, applying, own }) };
    return { by, kind: CHOICES_CHANGED, subject: `chaincode/${channel}/${chaincode}`, content, before: applying };
  });
}

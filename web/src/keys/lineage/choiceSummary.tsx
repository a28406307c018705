import type { LineageFields } from '#ledger/lineage/lineageFields.ts';
import { userText } from '../../shared/model/userText.ts';
import { CHOICES } from './model/choice.ts';
import { lineageTexts } from './texts.ts';

/** Exactly what a user has chosen, so that none of FTL's guesses passes for a part of it. */
export function ChoiceSummary({ choice }: { readonly choice: LineageFields }) {
  const text = lineageTexts.useText();
  return CHOICES.filter((part) => choice[part]?.length).map((part) => (
    <div key={part} className="muted">
      {text(`part_${part}`)} <bdi className="mono">{userText(choice[part]!.join(', '))}</bdi>
    </div>
  ));
}

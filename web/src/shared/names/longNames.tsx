import type { Account } from '#ledger/names/account.ts';
import { accountLabel } from '#ledger/names/accountLabel.ts';
import { withShortNames } from '#ledger/wording/shortNames.ts';
import { withKeyLabels } from '#trace/keys/keysInValues.ts';
import { shortName } from '#trace/texts/shortName.ts';
import { userText } from '../model/userText.ts';
import { RawToggle } from './rawToggle.tsx';
import { namesTexts } from './texts.ts';

/** A name that a client chose, bounded and safe to display. */
export const shownName = (name: string): string => userText(shortName(name));

export const shownLabel = (account: Account): string => userText(withKeyLabels(accountLabel(withShortNames(account))));

/** A button that shows the whole text of a shortened name. Renders nothing if the name is shown whole. */
export function WholeName({ of }: { readonly of: string }) {
  const text = namesTexts.useText();
  return shortName(of) === of ? null : (
    <RawToggle label={text('showWhole', { name: shownName(of) })}>
      <bdi className="mono">{userText(of)}</bdi>
    </RawToggle>
  );
}

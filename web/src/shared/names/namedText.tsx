import type { ClientId } from '#trace/clientIds/clientId.ts';
import { splitAtClientIds, type TextPiece } from '#trace/clientIds/splitAtClientIds.ts';
import { userText } from '../model/userText.ts';
import { AccountName } from './accountName.tsx';
import { useAccount } from './useAccount.ts';

interface Passive {
  /** Shows only the names, for use inside a link or a button. */
  readonly isPassive?: boolean | undefined;
}

interface Props extends Passive {
  readonly text: string;
  /** The text is escaped as keys are in traces. */
  readonly isKey?: boolean;
}

/** Text from users, with each client ID in it shown as the client's name. */
export const NamedText = ({ text, isKey, isPassive }: Props) => (
  <NamedPieces pieces={splitAtClientIds(text, isKey)} isPassive={isPassive} />
);

export const NamedPieces = ({ pieces, isPassive }: Passive & { readonly pieces: readonly TextPiece[] }) =>
  pieces.map(({ text, client }, index) =>
    // oxlint-disable-next-line react/no-array-index-key -- Clients can repeat, and never move.
    client === null ? userText(text) : <ClientName key={index} client={client} isPassive={isPassive} />,
  );

function ClientName({ client, isPassive }: Passive & { readonly client: ClientId }) {
  return <AccountName account={useAccount(client)} isPassive={isPassive} />;
}

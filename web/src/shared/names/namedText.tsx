import { Fragment, type ReactNode } from 'react';
import type { ClientId } from '#trace/clientIds/clientId.ts';
import { type ShownPiece, shownPieces } from '#trace/clientIds/shownPieces.ts';
import { shortParts } from '#trace/keys/keysInValues.ts';
import { userText } from '../model/userText.ts';
import { AccountName } from './accountName.tsx';
import { KeyBoxes } from './keyBoxes.tsx';
import { useAccount } from './useAccount.ts';

interface Passive {
  /** Shows only the names, for use inside a link or a button. */
  readonly isPassive?: boolean | undefined;
}

interface Options extends Passive {
  /** Shows the text between the client IDs. */
  readonly plain?: (text: string) => ReactNode;
}

interface Props extends Options {
  readonly text: string;
  /** The text is escaped as keys are in traces. */
  readonly isKey?: boolean;
}

/** Text from users, with each client ID in it shown as the client's name, and each composite key as its parts. */
export const NamedText = ({ text, isKey, ...options }: Props): ReactNode => (
  <NamedPieces pieces={shownPieces(text, isKey)} {...options} />
);

export const NamedPieces = ({
  pieces,
  isPassive,
  plain = userText,
}: Options & { readonly pieces: readonly ShownPiece[] }) =>
  pieces.map(({ text, client, parts }, index) => (
    // oxlint-disable-next-line react/no-array-index-key -- Pieces can repeat, and never move.
    <Fragment key={index}>
      {parts !== undefined ? (
        <KeyBoxes
          parts={shortParts(parts)}
          title={parts.join(' / ')}
          show={(part) => <NamedText text={part} isPassive={isPassive} />}
        />
      ) : client === null ? (
        plain(text)
      ) : (
        <ClientName client={client} isPassive={isPassive} />
      )}
    </Fragment>
  ));

function ClientName({ client, isPassive }: Passive & { readonly client: ClientId }) {
  return <AccountName account={useAccount(client)} isPassive={isPassive} />;
}

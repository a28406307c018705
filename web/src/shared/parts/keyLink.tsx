import { Fragment, useContext } from 'react';
import { Link } from 'react-router';
import { clientIdsIn } from '#trace/clientIds/splitAtClientIds.ts';
import { keyParts } from '../../../../trace/keys/keyParts.ts';
import { keyPath } from '../model/paths.ts';
import { userText } from '../model/userText.ts';
import { AreLinked } from './nodeLink.tsx';
import { NamedText } from '../names/namedText.tsx';
import { RawToggle } from '../names/rawToggle.tsx';
import { namesTexts } from '../names/texts.ts';

interface Props {
  readonly channel: string;
  readonly namespace: string;
  /** For private data, whose key is a hash. */
  readonly collection?: string | undefined;
  /** The key, as traces write it. */
  readonly name: string;
}

/** A key, which links to its history. */
export function KeyLink({ channel, namespace, collection, name }: Props) {
  if (!useContext(AreLinked) || channel === '' || namespace === '') {
    return <KeyText name={name} />;
  }
  const to = keyPath({ channel, namespace, key: name, ...(collection !== undefined && { collection }) });
  return (
    <>
      <Link to={to} className="node-link">
        <KeyText name={name} isPassive />
      </Link>
      {clientIdsIn(name, true).length > 0 && (
        <RawToggle label={namesTexts.text('showKey')}>
          <bdi className="mono">{userText(name)}</bdi>
        </RawToggle>
      )}
    </>
  );
}

/** Shows a key, and a composite key as its parts. The boxes distinguish separate parts from a slash within a part. */
export function KeyText({ name, isPassive }: Pick<Props, 'name'> & { readonly isPassive?: boolean }) {
  const parts = keyParts(name);
  if (parts === null) {
    return <bdi className="mono">{name === '' ? '""' : <NamedText text={name} isKey isPassive={isPassive} />}</bdi>;
  }
  return (
    <span className="mono" title={userText(name)}>
      {[parts.objectType, ...parts.attributes].map((part, index) => (
        // oxlint-disable-next-line react/no-array-index-key -- Parts can repeat, and never move.
        <Fragment key={index}>
          {index > 0 && <span className="key-slash"> / </span>}
          <bdi className="key-part">
            <NamedText text={part} isKey isPassive={isPassive} />
          </bdi>
        </Fragment>
      ))}
    </span>
  );
}

import { Fragment, useContext } from 'react';
import { Link } from 'react-router';
import { keyParts } from '../../../../trace/keys/keyParts.ts';
import { keyPath } from '../model/paths.ts';
import { userText } from '../model/userText.ts';
import { AreLinked } from './nodeLink.tsx';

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
    <Link to={to} className="node-link">
      <KeyText name={name} />
    </Link>
  );
}

/** Shows a key, and a composite key as its parts. The boxes distinguish separate parts from a slash within a part. */
export function KeyText({ name }: Pick<Props, 'name'>) {
  const parts = keyParts(name);
  if (parts === null) {
    return <bdi className="mono">{name === '' ? '""' : userText(name)}</bdi>;
  }
  return (
    <span className="mono" title={userText(name)}>
      {[parts.objectType, ...parts.attributes].map((part, index) => (
        // oxlint-disable-next-line react/no-array-index-key -- Parts can repeat, and never move.
        <Fragment key={index}>
          {index > 0 && <span className="key-slash"> / </span>}
          <bdi className="key-part">{userText(part)}</bdi>
        </Fragment>
      ))}
    </span>
  );
}

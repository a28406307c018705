import { useContext } from 'react';
import { Link } from 'react-router';
import { clientIdsIn } from '#trace/clientIds/splitAtClientIds.ts';
import { shortParts } from '#trace/keys/keysInValues.ts';
import { keyParts } from '../../../../trace/keys/keyParts.ts';
import { keyPath } from '../model/paths.ts';
import { userText } from '../model/userText.ts';
import { AreLinked } from './nodeLink.tsx';
import { KeyBoxes } from '../names/keyBoxes.tsx';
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

interface TextProps extends Pick<Props, 'name'> {
  readonly isPassive?: boolean;
  /** Leaves out the package name before an object type. */
  readonly isShort?: boolean;
}

/** Shows a key, and a composite key as its parts. */
export function KeyText({ name, isPassive, isShort = false }: TextProps) {
  const parts = keyParts(name);
  if (parts === null) {
    return <bdi className="mono">{name === '' ? '""' : <NamedText text={name} isKey isPassive={isPassive} />}</bdi>;
  }
  const all = [parts.objectType, ...parts.attributes];
  const show = (part: string) => <NamedText text={part} isKey isPassive={isPassive} />;
  return <KeyBoxes parts={isShort ? shortParts(all) : all} title={name} show={show} />;
}

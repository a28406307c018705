import { type ReactNode, useContext } from 'react';
import { Link } from 'react-router';
import { commonName } from '../model/names.ts';
import { identityPath } from '../model/paths.ts';
import { userText } from '../model/userText.ts';
import { AreLinked } from './nodeLink.tsx';

interface Props {
  readonly id: string;
  /** The client's short name; by default its ID. */
  readonly children?: ReactNode;
}

/** A client's name, which links to its page. `Org1MSP/client` stands for a client whose name is unknown or hidden, and has no page. */
export function IdentityLink({ id, children }: Props) {
  const name = children ?? userText(id);
  if (!useContext(AreLinked) || commonName(id) === 'client' || commonName(id) === id) {
    return <span title={userText(id)}>{name}</span>;
  }
  return (
    <Link to={identityPath(id)} title={userText(id)} className="node-link">
      {name}
    </Link>
  );
}

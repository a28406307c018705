import { createContext, type ReactNode, useContext } from 'react';
import { Link } from 'react-router';
import { nodePath } from '../api/client.ts';
import { partsTexts } from './texts.ts';
import { useNodeName } from './useNodeNames.ts';

/** False where nodes are named that this FTL may not know, such as in a file. Their names are then not links. */
export const AreLinked = createContext(true);

interface Props {
  readonly id: string;
  /** By default the node's short name. */
  readonly children?: ReactNode;
}

/** A node's name, which links to its page. */
export function NodeLink({ id, children }: Props) {
  const text = partsTexts.useText();
  if (!useContext(AreLinked)) {
    return <span title={id}>{children ?? id}</span>;
  }
  return (
    <Link to={nodePath(id)} title={text('nodeHint', { id })} className="node-link">
      {children ?? <NodeName id={id} />}
    </Link>
  );
}

export const NodeName = ({ id }: Pick<Props, 'id'>) => useNodeName()(id);

import { Link } from 'react-router';
import { keyLabel } from '../../../trace/keys/keyParts.ts';
import { useIncident } from '../shared/api/incidents.ts';
import type { Dimension } from '../shared/api/types.ts';
import { incidentText } from '../shared/incidents/incidentWords.ts';
import { formatValue } from '../shared/metrics/panel.ts';
import { commonName } from '../shared/model/names.ts';
import { channelPath, incidentPath, keysPath, organizationPath, searchPath } from '../shared/model/paths.ts';
import { withToken } from '../shared/model/query.ts';
import { userText } from '../shared/model/userText.ts';
import { IdentityLink } from '../shared/parts/identityLink.tsx';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { differenceTexts } from './texts.ts';

/** A value in words, as a link to the page that tells more about it. */
export function DimensionValue({ dimension, value }: { readonly dimension: Dimension; readonly value: string }) {
  const text = differenceTexts.useText();
  const link = (to: string, name = value) => (
    <Link to={to} className="node-link">
      {userText(name)}
    </Link>
  );
  switch (dimension) {
    case 'incident':
      return <IncidentTitle id={value} />;
    case 'client':
      return <IdentityLink id={value}>{userText(commonName(value))}</IdentityLink>;
    case 'organization':
      return link(organizationPath(value));
    case 'channel':
      return link(channelPath(value));
    case 'function':
      return link(searchPath(withToken('', 'function', value.slice(value.indexOf('.') + 1))));
    case 'endorser':
    case 'orderer':
      return <NodeLink id={value} />;
    case 'keyPrefix': {
      const slash = value.indexOf('/');
      const [namespace, prefix] = [value.slice(0, slash), value.slice(slash + 1)];
      return prefix === ''
        ? link(keysPath({ namespace }), text('noPrefix', { namespace }))
        : link(keysPath({ namespace, prefix }), `${namespace} / ${keyLabel(prefix)}…`);
    }
    case 'size':
      break;
  }
  const bytes = Number(value);
  return text('sizes', { from: formatValue(bytes, 'bytes'), to: formatValue(2 * bytes, 'bytes') });
}

function IncidentTitle({ id }: { readonly id: string }) {
  const { data } = useIncident(id);
  return (
    <Link to={incidentPath(id)} className="node-link">
      {userText(data === undefined ? id : incidentText(data, 'title'))}
    </Link>
  );
}

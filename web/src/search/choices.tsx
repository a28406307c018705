import { useState } from 'react';
import { Link } from 'react-router';
import { keyLabel } from '../../../trace/keys/keyParts.ts';
import { nodePath, tracePath } from '../shared/api/client.ts';
import { useChannels } from '../shared/api/channels.ts';
import { useKeys } from '../shared/api/keys.ts';
import { usePrivateKeys } from '../shared/api/usePrivateKeys.ts';
import { useNodes } from '../shared/api/monitoring.ts';
import type { TraceConditions, TraceSummary } from '../shared/api/types.ts';
import { commonName, shortTxId } from '../shared/model/names.ts';
import { parseQuery } from '../shared/model/parseQuery.ts';
import { blockPath, keyPath, keysPath, searchPath } from '../shared/model/paths.ts';
import { withToken } from '../shared/model/query.ts';
import { QueryError } from '../shared/parts/inlineError.tsx';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import { choicesOf, keyNamed, statesNamed } from './model/choices.ts';
import { filtersFor } from './model/plainWords.ts';
import { userText } from '../shared/model/userText.ts';
import { readPasted, shortIdText } from '../shared/model/pasted.ts';
import { useBlocksWithHash, useTotal } from './searchQueries.ts';
import { searchTexts } from './texts.ts';
import { useRecordsNamed } from './useRecordsNamed.ts';
import { mspIdsOf } from '../shared/model/mspIds.ts';
import { Redirect } from '../shared/parts/redirect.tsx';

interface Choice {
  readonly to: string;
  readonly label: string;
  /** The search whose matches are counted. */
  readonly counted?: TraceConditions;
}

interface Props {
  readonly text: string;
  readonly isEmpty: boolean;
  readonly rows: readonly TraceSummary[];
}

/** Offers other interpretations of the search text: pages, and more exact searches. */
export function Choices({ text, isEmpty, rows }: Props) {
  const words = searchTexts.useText();
  const channels = useChannels().data?.items ?? [];
  const nodes = useNodes().data?.items ?? [];
  const pasted = readPasted(text);
  const { codes, shortIds, txIds } = pasted;
  // Pages and logs shorten hashes too. A block is looked up only if no transaction ID has this prefix.
  const blockHash = pasted.blockHash ?? (isEmpty ? pasted.idStart : null);
  const isText = parseQuery(text).filter.text !== undefined;
  const [isThorough, setThorough] = useState(false);
  const hashed = useBlocksWithHash(blockHash, isThorough);
  const hasOlder = hashed.data?.hasOlder === true;
  const states = statesNamed(text);
  const { blocks, nodes: fitting, organizations } = choicesOf(text, pasted, { channels, nodes });
  const meant = filtersFor(text, mspIdsOf(nodes));
  const keys = useKeyChoices(text, rows);
  // A client's name also finds the transactions that only mention the client in their contents.
  const signers = [...new Set(rows.flatMap(({ creator }) => creator ?? []))].filter(
    (id) => commonName(id).toLowerCase() === text.trim().toLowerCase(),
  );
  const links: readonly Choice[] = [
    ...signers.map((id) => ({
      to: searchPath(withToken('', 'client', id)),
      label: words('choiceSigned', { name: userText(id) }),
      counted: { participant: id },
    })),
    ...keys,
    ...(meant === null ? [] : [{ to: searchPath(meant), label: words('choiceSearch', { search: userText(meant) }) }]),
    // Link to single IDs only within free text, because a plain list of IDs is already a search for those transactions.
    ...(pasted.blockHash === null && isText ? txIds : []).map((id) => ({
      to: tracePath(undefined, id),
      label: words('choiceTransaction', { id: shortTxId(id) }),
    })),
    ...shortIds.map((id) => ({
      to: searchPath(shortIdText(id)),
      label: words('choiceIds', { id: `${id.start}…${id.end}` }),
    })),
    ...[...blocks, ...(hashed.data?.items ?? [])].map(({ channel, number }) => ({
      to: blockPath(channel, number),
      label: words('choiceBlock', { channel, number }),
    })),
    ...fitting.map((id) => ({ to: nodePath(id), label: words('choiceNode', { name: id }) })),
    ...organizations.flatMap((name) => [
      { to: searchPath(`org:${name}`), label: words('choiceStarted', { name }), counted: { startedBy: name } },
      { to: searchPath(`endorsedby:${name}`), label: words('choiceEndorsed', { name }), counted: { endorsedBy: name } },
    ]),
    ...(states.length === 0
      ? []
      : [
          {
            to: searchPath(`state:${states.join(',')}`),
            label: words('choiceState', { state: text.trim() }),
            counted: { state: states },
          },
        ]),
    ...codes.map((code) => ({ to: searchPath(`code:${code}`), label: words('choiceCode', { code }) })),
  ];
  const isLooking = blockHash !== null && hashed.isFetching;
  // Say that no block has this hash only if the list is empty. Beside a transaction with this ID, the note would be misread.
  const isNowhere = isEmpty && hashed.data?.items.length === 0 && (pasted.blockHash !== null || hasOlder);
  if (isEmpty && links.length === 1 && hashed.data?.items.length === 1) {
    return <Redirect to={links[0]!.to} />;
  }
  if (links.length === 0 && !isLooking && !isNowhere && !hashed.isError) {
    return null;
  }
  return (
    <nav className="choices" aria-label={words('choices')}>
      {links.length > 0 && <span className="muted">{words(isEmpty ? 'onlyChoices' : 'choices')}</span>}
      {links.map(({ to, label, counted }) => (
        <Link key={to} to={to}>
          {label}
          {counted !== undefined && <Count of={counted} />}
        </Link>
      ))}
      {isLooking && <span className="muted">{words('lookingForBlock')}</span>}
      {isNowhere && <span className="muted">{words(hasOlder ? 'noNewBlock' : 'noBlock')}</span>}
      {isNowhere && hasOlder && <LinkButton onClick={() => setThorough(true)}>{words('searchOlderBlocks')}</LinkButton>}
      <QueryError query={hashed} />
    </nav>
  );
}

const MAX_KEYS = 5;

/** Offers the keys with this name. Without any, it offers those with this attribute, and the list of keys with this prefix. */
function useKeyChoices(text: string, rows: readonly TraceSummary[]): readonly Choice[] {
  const words = searchTexts.useText();
  const prefix = keyNamed(text);
  const { data: found = [], isSuccess } = useKeys(prefix === null ? null : { prefix }, MAX_KEYS);
  const named = found.filter(({ key }) => key === prefix || keyLabel(key) === prefix);
  const records = useRecordsNamed(isSuccess && named.length === 0 ? prefix : null, rows).slice(0, MAX_KEYS);
  const hashed = (usePrivateKeys(prefix).data ?? []).filter(({ key }) => key !== prefix).slice(0, MAX_KEYS);
  const ofPrivate = hashed.map((name) => ({
    to: keyPath(name),
    label: userText(
      words('choicePrivateKey', {
        collection: name.collection ?? '',
        chaincode: name.namespace,
        channel: name.channel,
      }),
    ),
  }));
  const ofNamed = [...named, ...records].map((name) => ({
    to: keyPath(name),
    label: userText(words('choiceKey', { name: keyLabel(name.key), chaincode: name.namespace, channel: name.channel })),
  }));
  if (prefix !== null && found.length > 0 && named.length === 0) {
    const list = { to: keysPath({ prefix }), label: words('choiceKeys', { prefix: userText(prefix) }) };
    return [...ofNamed, list, ...ofPrivate];
  }
  return [...ofNamed, ...ofPrivate];
}

function Count({ of }: { readonly of: TraceConditions }) {
  const total = useTotal(of).data;
  return total === undefined ? null : ` (${total.isExact ? '' : '> '}${total.count.toLocaleString('en')})`;
}

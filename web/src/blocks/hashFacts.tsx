import { CopyOutlined } from '@ant-design/icons';
import { Button } from 'antd';
import { type ReactNode, useState } from 'react';
import { Link } from 'react-router';
import type { BlockDetails } from '../shared/api/types.ts';
import { useNodeName } from '../shared/parts/useNodeNames.ts';
import { blockPath } from '../shared/model/paths.ts';
import { userText } from '../shared/model/userText.ts';
import { commitHashes } from './model/peerRows.ts';
import { blockTexts } from './texts.ts';

/** Shows the block's hashes, each with the result of its check. */
export function HashFacts({ block }: { readonly block: BlockDetails }) {
  const text = blockTexts.useText();
  const { channel, number, hash, previousHash, dataHash } = block;
  const hashes = commitHashes(block.commits);
  const before = { number: number - 1 };
  return (
    <dl className="hashes">
      <Hash name={text('blockHash')} value={hash}>
        <BlockHashCheck block={block} />
      </Hash>
      <Hash name={text('previousHash')} value={previousHash === '' ? null : previousHash}>
        {number === 0 ? (
          <Check>{text('previousNone')}</Check>
        ) : previousHash === null ? (
          <Check>{text('hashUnknown')}</Check>
        ) : (
          <Link to={blockPath(channel, number - 1)}>
            {block.previousHashMatches === null ? (
              <Check>{text('previousNotChecked', before)}</Check>
            ) : block.previousHashMatches ? (
              <Check tone="good">{text('previousMatches', before)}</Check>
            ) : (
              <Check tone="bad">{text('previousDiffers', before)}</Check>
            )}
          </Link>
        )}
      </Hash>
      <Hash name={text('dataHash')} value={dataHash}>
        {dataHash === null ? (
          <Check>{text('hashUnknown')}</Check>
        ) : block.dataHashMatches === true ? (
          <Check tone="good">{text('dataMatches')}</Check>
        ) : (
          <Check>{text('dataNotChecked')}</Check>
        )}
      </Hash>
      <Hash name={text('signatures')} value={null}>
        <SignatureCheck signatures={block.signatures} />
      </Hash>
      <Hash name={text('validation')} value={null}>
        {block.faults?.some(({ tx }) => tx !== undefined) === true ? (
          <Check tone="bad">{text('validationDiffers')}</Check>
        ) : block.transactionsVerified ? (
          <Check tone="good">{text('validationConfirmed')}</Check>
        ) : (
          <Check>{text('validationOpen')}</Check>
        )}
      </Hash>
      <Hash name={text('commitHash')} value={hashes.length > 1 ? null : (hashes[0]?.[0] ?? block.commitHash ?? null)}>
        {hashes.length === 0 && block.commitHash !== undefined ? (
          <Check>{text('commitHashCollected')}</Check>
        ) : (
          <CommitHashCheck hashes={hashes} />
        )}
      </Hash>
    </dl>
  );
}

function SignatureCheck({ signatures }: Pick<BlockDetails, 'signatures'>) {
  const text = blockTexts.useText();
  if (signatures === null) {
    return <Check>{text('signaturesUnknown')}</Check>;
  }
  const { state, reason } = signatures;
  const tone = { verified: 'good', invalid: 'bad', not_checked: 'unknown' } as const;
  return (
    <>
      <Check tone={tone[state]}>{text(`signatures_${state}`)}</Check>
      {reason !== undefined && <span lang="en"> {userText(reason)}</span>}
    </>
  );
}

function BlockHashCheck({ block: { hashes, collected } }: { readonly block: BlockDetails }) {
  const text = blockTexts.useText();
  const [only, ...others] = hashes;
  if (only === undefined) {
    return <Check>{text('hashUnknown')}</Check>;
  }
  if (others.length > 0) {
    return (
      <>
        <Check tone="bad">{text('hashConflict')}</Check>
        <Sides sides={hashes.map(({ hash, nodes }) => [hash, nodes])} />
      </>
    );
  }
  const count = only.nodes.length;
  if (!collected) {
    return <Check>{text('hashReported', { count })}</Check>;
  }
  return <Check tone="good">{count === 0 ? text('hashCollected') : text('hashAlsoReported', { count })}</Check>;
}

function CommitHashCheck({ hashes }: { readonly hashes: readonly [string, readonly string[]][] }) {
  const text = blockTexts.useText();
  const [only, ...others] = hashes;
  if (only === undefined) {
    return <Check>{text('commitUnknown')}</Check>;
  }
  if (others.length > 0) {
    return (
      <>
        <Check tone="bad">{text('commitDiffers')}</Check>
        <Sides sides={hashes} />
      </>
    );
  }
  const count = only[1].length;
  return <Check {...(count > 1 && { tone: 'good' as const })}>{text('commitSame', { count })}</Check>;
}

/** Lists conflicting hashes, each with the nodes that report it. */
function Sides({ sides }: { readonly sides: readonly (readonly [hash: string, nodes: readonly string[]])[] }) {
  const text = blockTexts.useText();
  const nameOf = useNodeName();
  return (
    <ul className="sides">
      {sides.map(([hash, nodes]) => (
        <li key={hash} title={hash}>
          {text('hashOf', {
            hash: `${hash.slice(0, 16)}…`,
            nodes: nodes.map(nameOf).join(', ') || text('collectedBlock'),
          })}
        </li>
      ))}
    </ul>
  );
}

interface HashProps {
  readonly name: string;
  readonly value: string | null;
  readonly children: ReactNode;
}

function Hash({ name, value, children }: HashProps) {
  const text = blockTexts.useText();
  const [copied, setCopied] = useState(false);
  const showCopied = () => {
    setCopied(true);
    window.setTimeout(() => setCopied(false), 1500);
  };
  // Without permission to use the clipboard, nothing is copied, and the button does not claim success.
  const copy = () => void navigator.clipboard.writeText(value ?? '').then(showCopied, () => undefined);
  return (
    <div>
      <dt>{name}</dt>
      <dd>
        {value !== null && (
          <span className="hash-value">
            <code>{value}</code>
            <Button size="small" type="text" aria-label={text('copy', { name })} onClick={copy}>
              {copied ? `✔ ${text('copied')}` : <CopyOutlined />}
            </Button>
          </span>
        )}
        {children}
      </dd>
    </div>
  );
}

const SYMBOLS = { good: '✔', bad: '✘', unknown: '–' } as const;

function Check({ tone = 'unknown', children }: { readonly tone?: keyof typeof SYMBOLS; readonly children: string }) {
  return (
    <span className={`hash-check ${tone}-text`}>
      <span aria-hidden="true">{SYMBOLS[tone]}</span> {children}
    </span>
  );
}

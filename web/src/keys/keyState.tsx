import { Fragment } from 'react';
import { shownPieces } from '#trace/clientIds/shownPieces.ts';
import type { MAX_KEY_COUNT } from '../../../trace/keys/keyHistory.ts';
import type { KeyHistory } from '../shared/api/types.ts';
import { ContentsHint } from '../shared/contents/contentsHint.tsx';
import { ContentValue } from '../shared/contents/contentValue.tsx';
import { formatCount } from '../shared/model/countWords.ts';
import { commonName } from '../shared/model/names.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { isNumberedPath } from '#trace/contents/protobuf/numberedFields.ts';
import { trailsOf } from './model/history.ts';
import { said } from './model/inWords.ts';
import { RecordFields } from './record/recordFields.tsx';
import { recordTexts } from './record/texts.ts';
import { keyTexts } from './texts.ts';
import { NamedPieces } from '../shared/names/namedText.tsx';
import { firstPieces } from '../shared/names/firstPieces.ts';

interface Props {
  readonly history: KeyHistory;
  /** Null for now. */
  readonly block: number | null;
  /** Shows the value field by field, and for a deleted key its last value. */
  readonly showsFields?: boolean;
}

/** Shows a key's current value or its value after a block, and who wrote it. An uncertain value is called the last known one. */
export function KeyState({ history, block, showsFields = false }: Props) {
  const text = keyTexts.useText();
  const { namespace, version, isCertain, contents, privateData } = history;
  const isWritten = version !== null && version.action !== 'delete';
  const when = block === null ? (isCertain ? 'now' : 'lastKnown') : isCertain ? 'afterBlock' : 'lastKnownAt';
  const deletion = version?.action === 'delete' ? history.items.find(({ txId }) => txId === version.txId) : undefined;
  return (
    <>
      <div className="key-state">
        <b>{text(when, { block: block ?? 0 })}</b>{' '}
        {version?.value ? (
          showsFields ? (
            <RecordFields value={version.value} />
          ) : (
            <ContentValue value={version.value} />
          )
        ) : version !== null && privateData !== undefined ? (
          said(privateData)
        ) : (
          text(isWritten ? 'exists' : version !== null ? 'isDeleted' : isCertain ? 'isAbsent' : 'noVersion')
        )}
      </div>
      {showsFields && deletion?.valueBefore && (
        <div>
          <span className="muted">{recordTexts.text('beforeDeletion')}</span>{' '}
          <RecordFields value={deletion.valueBefore} />
        </div>
      )}
      {version !== null && (
        <p>
          {text(isWritten ? 'writtenBy' : version.isPurge === true ? 'purgedBy' : 'deletedBy', {
            client: version.creator === null ? text('unknownClient') : userText(commonName(version.creator)),
            block: version.block,
            time: formatDateTime(version.time).slice(0, 19),
          })}
        </p>
      )}
      {contents === 'private' && (
        <p className="muted">
          {text('private')} {privateData?.note && said(privateData.note)}
        </p>
      )}
      {(contents === 'no_right' || contents === 'not_stored') && (
        <ContentsHint reason={contents} chaincode={namespace} />
      )}
    </>
  );
}

const TRAIL_TEXTS = { unknown: 'trailUnknown', absent: 'trailAbsent', earlier: 'trailEarlier' } as const;

/** `Owner  Ann → Max → Zoe`: the history of each field at a glance. */
export function FieldTrails({ history: { items, isCertain } }: Pick<Props, 'history'>) {
  const text = keyTexts.useText();
  const trails = trailsOf(items, isCertain);
  return (
    trails.length > 0 && (
      <dl className="key-trails">
        {trails.map(({ field, steps }) => (
          <div key={field}>
            <dt>{text('trail', { field: userText(field) })}</dt>
            <dd>
              {steps.map((step, n) => (
                // oxlint-disable-next-line react/no-array-index-key -- A block can have several steps.
                <Fragment key={n}>
                  {n > 0 && ' → '}
                  {step.kind === 'value' ? (
                    <bdi title={text('since', { block: step.block })}>
                      <NamedPieces pieces={firstPieces(shownPieces(step.text), 80)} />
                    </bdi>
                  ) : (
                    <i className="muted">
                      {text(step.kind === 'absent' && isNumberedPath(field) ? 'trailZero' : TRAIL_TEXTS[step.kind])}
                    </i>
                  )}
                </Fragment>
              ))}
            </dd>
          </div>
        ))}
      </dl>
    )
  );
}

/** `41 versions · 215 failed attempts` */
export function countsText({ counts }: KeyHistory): string {
  const { text } = keyTexts;
  const counted = (name: 'versions' | 'failed') => {
    const count = counts?.[name] ?? 0;
    return text(`${name}Count`, { count, number: `${count >= MAX_COUNT ? '≥ ' : ''}${formatCount(count)}` });
  };
  return `${counted('versions')} · ${counted('failed')}`;
}

/** The API's counts stop here. */
const MAX_COUNT = 250_000 satisfies typeof MAX_KEY_COUNT;

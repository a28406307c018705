import { Button, Checkbox } from 'antd';
import { type ReactNode, useState } from 'react';
import { useSearchParams } from 'react-router';
import type { LineageItem } from '#ledger/lineage/answers.ts';
import { guessedDescent, isFollowed, isInColumn, ROLES } from '#ledger/lineage/guesses.ts';
import { CONNECTED_CUT, lifeText, meaningText, unknownGroupText } from '#ledger/lineage/lineageText.ts';
import { keyLabel } from '#trace/keys/keyParts.ts';
import type { RecallPage } from '../../../../server/lineage/schemas.ts';
import { addressOf } from '../../shared/api/client.ts';
import { ContentsHint } from '../../shared/contents/contentsHint.tsx';
import { useWording } from '../../shared/i18n/i18n.ts';
import { SaveLineageChoice } from '../../shared/mappings/saveLineageChoice.tsx';
import { formatCount } from '../../shared/model/countWords.ts';
import { formatMinute } from '../../shared/model/time.ts';
import { userText } from '../../shared/model/userText.ts';
import { QueryError } from '../../shared/parts/inlineError.tsx';
import { TableHead } from '../../shared/parts/tableHead.tsx';
import { usePutAddress } from '../../shared/parts/usePutAddress.ts';
import { ReportHead, ReportPart } from '../../shared/report/reportHead.tsx';
import { ReportLoading } from '../../shared/report/reportLoading.tsx';
import { useSession } from '../../shared/session/useSession.ts';
import { Caveats } from './caveats.tsx';
import { ChoiceSummary } from './choiceSummary.tsx';
import { ConnectedGroups, startsOpen } from './connectedGroups.tsx';
import { useChooseFields, useLineageAddress, useRecallList } from './lineageQueries.ts';
import { mayLackDescendants, nearestFirst } from './model/records.ts';
import { RecallTable, RecordState } from './recallTable.tsx';
import { recallTexts } from './recallTexts.ts';
import { columnsOf, FieldName, RecordLink, roleHeading, RoleValue } from './recordParts.tsx';
import { lineageTexts } from './texts.ts';
import './lineage.css';

const counted = (count: number) => ({ count, number: formatCount(count) });

/** `/reports/keys/:channel/:namespace?key=…&view=recall`: the existing descendants of a record, and all connected records, to print. */
export function RecallReport() {
  const text = lineageTexts.useText();
  const { language } = useWording();
  const { query, hasChoice, recordPath } = useLineageAddress();
  const [put, choose] = [usePutAddress(), useChooseFields()];
  const steps = Number(useSearchParams()[0].get('steps')) || 1;
  const answer = useRecallList(steps);
  const [hasFields, setHasFields] = useState(false);
  const recall = answer.data;
  const lacksRight = useSession().data?.contents === false;
  if (lacksRight || query.key === '' || recall?.hasContents === false || (answer.isError && recall === undefined)) {
    return (
      <section className="panel pad stack">
        <h1>{text('recall')}</h1>
        {answer.isError ? (
          <QueryError query={answer} />
        ) : query.key === '' ? (
          <p>{text('noRecord')}</p>
        ) : (
          <ContentsHint reason={lacksRight ? 'no_right' : 'not_stored'} chaincode={query.chaincode} />
        )}
      </section>
    );
  }
  if (recall === undefined) {
    return <ReportLoading className="panel pad" rows={12} />;
  }
  const { record, items, connected } = recall;
  const added = connected.groups.flatMap(({ settled, records }) => (settled === 'recalled' ? records : []));
  const inView = connected.groups.filter((group) => startsOpen(group, recall)).flatMap(({ records }) => records);
  const links = items.map(({ link }) => link);
  const isGuessed = guessedDescent(links, recall.linkingFields).length > 0;
  const times = [...items, ...added].map(({ last }) => Date.parse(last.time)).toSorted((a, b) => a - b);
  return (
    <article className="report panel recall-report">
      <ReportHead
        title={text('recall')}
        fileName={`FTL recall ${query.chaincode} ${keyLabel(query.key).slice(0, 60)}`}
        back={recordPath(query.key)}
        backText={text('back')}
        from={times[0] ?? null}
        to={times.at(-1) ?? null}
        tools={
          <>
            <Button href={addressOf('exportRecallList', { ...query, steps })} download>
              {text('csv')}
            </Button>
            <Checkbox checked={hasFields} onChange={({ target }) => setHasFields(target.checked)}>
              {text('showFields')}
            </Checkbox>
          </>
        }
      />
      <Facts recall={recall} />
      <Conclusion recall={recall} isGuessed={isGuessed} />
      <div className="stack">
        <QueryError query={answer} />
        {recall.unknownGroups.length > 0 && (
          <p className="warn-text">
            {recall.unknownGroups.map((id) => unknownGroupText(userText(id))[language]).join(' ')}
          </p>
        )}
        <Caveats
          of={recall}
          records={[record ?? [], items, inView].flat()}
          links={links}
          gap={connected.isCut && CONNECTED_CUT[language]}
        />
        {hasChoice && (
          <SaveLineageChoice
            channel={recall.channel}
            chaincode={recall.chaincode}
            fields={recall.chosenBy === 'request' ? recall.choice : null}
            onSaved={() => choose(null)}
          />
        )}
      </div>
      {items.length > 0 && <Items {...{ items, hasFields, isGuessed }} />}
      <ConnectedGroups
        {...{ recall, hasFields }}
        isLoading={answer.isPlaceholderData}
        onNextStep={() => put({ steps: String(steps + 1) })}
      />
      <FollowedFields recall={recall} />
    </article>
  );
}

/** It says "no record" only if nothing at all is connected. */
function Conclusion({ recall, isGuessed }: { readonly recall: RecallPage; readonly isGuessed: boolean }) {
  const text = lineageTexts.useText();
  const own = recallTexts.useText();
  const { record, items, deleted, overwritten, connected } = recall;
  const found = mayLackDescendants(recall) ? 'recallAtLeast' : 'recallFound';
  const added = connected.groups.reduce((all, { settled, count }) => all + (settled === 'recalled' ? count : 0), 0);
  const isOpen = connected.isCut || connected.hasMoreSteps || connected.groups.some(({ settled }) => settled === null);
  const isAlone = connected.groups.length === 0 && !connected.isCut;
  const sentences = [
    record === null && text('noRecord'),
    items.length > 0 && text(isGuessed ? `guessed_${found}` : found, counted(items.length)),
    record !== null && items.length + added === 0 && (isAlone ? text('recallNone') : own('unproved')),
    deleted > overwritten && own('deletedDescendants', counted(deleted - overwritten)),
    overwritten > 0 && own('overwrittenDescendants', counted(overwritten)),
    added > 0 && own('addedCount', counted(added)),
    items.length + added > 0 && isOpen && own('alsoConnected'),
  ];
  return <p className="report-conclusion">{sentences.filter(Boolean).join(' ')}</p>;
}

function Facts({ recall: { record, key, chaincode, channel, lastBlock } }: { readonly recall: RecallPage }) {
  const text = lineageTexts.useText();
  const roles = record?.exists === true ? columnsOf([record], ROLES) : [];
  const facts: [label: string, value: ReactNode][] = [
    [text('recalled'), <RecalledRecord key="record" name={key} record={record} />],
    ...roles.map((column): [string, ReactNode] => [
      roleHeading(column),
      <RoleValue key="role" of={record!} column={column} />,
    ]),
    [text('chaincode'), userText(chaincode)],
    [text('channel'), userText(channel)],
    [text('ledger'), text('upToBlock', { block: lastBlock })],
  ];
  return (
    <table className="report-facts">
      <tbody>
        {Object.entries(facts).map(([row, [label, value]]) => (
          <tr key={row}>
            <th scope="row">{label}</th>
            <td>{value}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** A recall is about one of the records that have had a key, so the reader must see that there are others. */
function RecalledRecord({ name, record }: { readonly name: string; readonly record: RecallPage['record'] }) {
  const text = recallTexts.useText();
  const put = usePutAddress();
  const { language } = useWording();
  const life = record?.life;
  const other = (label: 'earlierLife' | 'laterLife', number: number) => (
    <Button size="small" onClick={() => put({ life: String(number), steps: null })}>
      {text(label)}
    </Button>
  );
  return (
    <>
      <RecordLink name={name} life={life?.number} /> {record && <RecordState of={record} />}
      {life && (
        <div>
          {lifeText(life)[language]} {life.number > 1 && other('earlierLife', life.number - 1)}{' '}
          {!life.isLast && other('laterLife', life.number + 1)}
        </div>
      )}
    </>
  );
}

const byHolder = (some: readonly LineageItem[]) => [...Map.groupBy(some, ({ holder }) => holder?.account.id).values()];

interface ItemsProps {
  readonly items: readonly LineageItem[];
  readonly hasFields: boolean;
  readonly isGuessed: boolean;
}

/** The records are in the order of their holders, because each holder is contacted once. */
function Items({ items, hasFields, isGuessed }: ItemsProps) {
  const text = lineageTexts.useText();
  const rows = byHolder(items.toSorted(nearestFirst)).flat();
  return (
    <>
      {columnsOf(items, ['holder']).map((column) => (
        <ReportPart
          key={String(column.field)}
          title={column.field === null ? text('byHolder') : recallTexts.text('byField', { field: roleHeading(column) })}
        >
          <table className="recall-holders">
            <TableHead
              columns={['holder', 'count']}
              text={(name) => (name === 'count' ? text(name) : roleHeading(column))}
            />
            <tbody>
              {byHolder(
                rows.filter((row) => isInColumn(row, column) || (row.holder === null && column.field === null)),
              ).map((held) => (
                <tr key={held[0]!.key}>
                  <td>{held[0]!.holder === null ? text('unknown') : <RoleValue of={held[0]!} column={column} />}</td>
                  <td>{formatCount(held.length)}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </ReportPart>
      ))}
      <ReportPart title={text('allRecords')}>
        <RecallTable className="recall-items" {...{ rows, hasFields, isGuessed }} />
      </ReportPart>
    </>
  );
}

function FollowedFields({ recall: { linkingFields, chosenBy, saved, choice } }: { readonly recall: RecallPage }) {
  const text = lineageTexts.useText();
  const { language } = useWording();
  const guessed = linkingFields.filter((field) => isFollowed(field) && field.rule !== 'chosen');
  return (
    <ReportPart title={text('followed')}>
      <p>
        {text(`chosenBy_${chosenBy}`)}{' '}
        {saved && text('savedBy', { by: userText(saved.by), at: formatMinute(saved.at) })}
      </p>
      <ChoiceSummary choice={choice} />
      {chosenBy !== 'ftl' && guessed.length > 0 && <p>{text('stillGuessed')}</p>}
      {guessed.map(({ id, meaning }) => (
        <div key={id} className="muted">
          <FieldName name={id} /> ({meaningText(meaning)[language]})
        </div>
      ))}
    </ReportPart>
  );
}

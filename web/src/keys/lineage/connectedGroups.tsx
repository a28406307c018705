import { Button, Tag } from 'antd';
import { Fragment, useId, useState } from 'react';
import type { ConnectedGroup } from '#ledger/lineage/answers.ts';
import { connectionText } from '#ledger/lineage/lineageText.ts';
import type { RecallPage } from '../../../../server/lineage/schemas.ts';
import { useWording } from '../../shared/i18n/i18n.ts';
import { formatCount } from '../../shared/model/countWords.ts';
import { userText } from '../../shared/model/userText.ts';
import { shownName } from '../../shared/names/longNames.tsx';
import { InlineError } from '../../shared/parts/inlineError.tsx';
import { LinkButton } from '../../shared/parts/linkButton.tsx';
import { ReportPart } from '../../shared/report/reportHead.tsx';
import { recordsText } from './model/captions.ts';
import { withGroup } from './model/settleGroup.ts';
import { RecallTable } from './recallTable.tsx';
import { recallTexts } from './recallTexts.ts';
import { useKeepChoice } from './useKeepChoice.ts';
import './recall.css';

interface Props {
  readonly recall: RecallPage;
  readonly hasFields: boolean;
  /** Whether the page still shows the answer to an earlier choice. */
  readonly isLoading: boolean;
  readonly onNextStep: () => void;
}

/** Without descendants, the directly connected records are the best answer that the page has. Nothing says which group matters most. */
export const startsOpen = ({ settled, step, isHub }: ConnectedGroup, { items, connected }: RecallPage): boolean =>
  settled === 'recalled' ||
  (items.length === 0 && settled === null && step === 1 && (!isHub || connected.groups[0]!.isHub));

/** The groups that a user has added to the recall, and then all other connected records, step by step. */
export function ConnectedGroups({ recall, hasFields, isLoading, onNextStep }: Props) {
  const text = recallTexts.useText();
  const { keep, isPending, error } = useKeepChoice(recall);
  const { groups, hasMoreSteps } = recall.connected;
  const steps = Map.groupBy(groups, ({ step }) => step);
  const list = (own: readonly ConnectedGroup[]) =>
    own.map((group) => (
      <Group
        key={`${group.id} ${group.settled}`}
        {...{ group, hasFields }}
        isOpenAtFirst={startsOpen(group, recall)}
        isBusy={isPending || isLoading}
        onSettle={(wanted) => keep(withGroup(recall, group, wanted))}
      />
    ));
  const further = [...steps].filter(([step]) => step > 0);
  return (
    <>
      {error !== null && <InlineError error={error} />}
      {steps.has(0) && <ReportPart title={text('added')}>{list(steps.get(0)!)}</ReportPart>}
      {further.length > 0 && (
        <ReportPart title={text('connected')}>
          <p className="muted screen-only">{text('connectedHint')}</p>
          {further.map(([step, own]) => (
            <Fragment key={step}>
              {step > 1 && <h3>{text('step', { step })}</h3>}
              {step === 2 && <p className="muted screen-only">{text('stepHint')}</p>}
              {list(own)}
            </Fragment>
          ))}
          {hasMoreSteps && (
            <p className="recall-next">
              {text('moreSteps')}{' '}
              <Button size="small" loading={isLoading} onClick={onNextStep}>
                {text('nextStep')}
              </Button>
            </p>
          )}
        </ReportPart>
      )}
    </>
  );
}

interface GroupProps {
  readonly group: ConnectedGroup;
  readonly hasFields: boolean;
  readonly isOpenAtFirst: boolean;
  readonly isBusy: boolean;
  readonly onSettle: (wanted: ConnectedGroup['settled']) => void;
}

/** Paper has the records of a closed group too, so this is not a <details> element. */
function Group({ group, hasFields, isOpenAtFirst, isBusy, onSettle }: GroupProps) {
  const text = recallTexts.useText();
  const { language } = useWording();
  const [isOpen, setOpen] = useState(isOpenAtFirst);
  const [titleId, listId] = [useId(), useId()];
  const { count, isCut, kind, isHub, settled, step, records } = group;
  const size = isCut ? text('atLeast', { records: recordsText(count) }) : recordsText(count);
  const button = (label: 'belongs' | 'belongsNot' | 'undo', wanted: ConnectedGroup['settled']) => (
    <Button size="small" disabled={isBusy} aria-describedby={titleId} onClick={() => onSettle(wanted)}>
      {text(label)}
    </Button>
  );
  return (
    <fieldset className="recall-group" aria-labelledby={titleId}>
      <div className="recall-group-head">
        <span id={titleId}>
          <LinkButton aria-expanded={isOpen} aria-controls={listId} onClick={() => setOpen(!isOpen)}>
            <span aria-hidden className="screen-only">
              {isOpen ? '▾ ' : '▸ '}
            </span>
            {size}
          </LinkButton>{' '}
          {kind !== '' && <bdi>({shownName(kind)})</bdi>}{' '}
          <span className="muted">{userText(connectionText(group)[language])}</span>{' '}
          {isHub && <Tag title={text('hubHint')}>{text('hub')}</Tag>}{' '}
          {settled === 'notRecalled' && <Tag>{text('excluded')}</Tag>}
        </span>
        <span className="recall-settle">
          {settled !== null && button('undo', null)}
          {settled === null && step === 1 && button('belongs', 'recalled')}
          {settled === null && step === 1 && button('belongsNot', 'notRecalled')}
        </span>
      </div>
      <div id={listId} className={isOpen ? undefined : 'recall-closed'}>
        <RecallTable className="recall-connected" rows={records} hasFields={hasFields} />
        {records.length < count && (
          <p className="muted">{text('firstOfGroup', { number: formatCount(records.length) })}</p>
        )}
      </div>
    </fieldset>
  );
}

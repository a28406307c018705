import { Button, Checkbox, Select } from 'antd';
import { Link, useSearchParams } from 'react-router';
import { moreColumnsText, stateDatingText, unknownStateText } from '#ledger/tables/stateText.ts';
import { renderIn } from '#trace/texts/render.ts';
import type { StatePage as State } from '../../../server/state/schemas.ts';
import { paths } from '../shared/api/client.ts';
import { ContentsHint } from '../shared/contents/contentsHint.tsx';
import { Omissions } from '../shared/contents/omissions.tsx';
import { useWording } from '../shared/i18n/i18n.ts';
import { keysPath } from '../shared/model/paths.ts';
import { formatMinute } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { PendingPart, QueryError } from '../shared/parts/inlineError.tsx';
import { Notice } from '../shared/parts/states.tsx';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { useSession } from '../shared/session/useSession.ts';
import { StateControls } from './stateControls.tsx';
import { isIndexing, PAGE, SELECTION, type Selection, useLedgerState, useStateChaincodes } from './stateQueries.ts';
import { GroupTable, KeyValueTable } from './stateTables.tsx';
import { stateTexts } from './texts.ts';
import './state.css';

/** `/state?chaincode=…&block=…`: the keys and values of a chaincode as a table. */
export function StatePage() {
  usePageTitle(stateTexts.useText()('title'));
  const session = useSession();
  if (session.data === undefined) {
    return <PendingPart query={session} className="panel pad" />;
  }
  // Nothing is requested without the right, because each refusal would be an entry in the audit trail.
  return session.data.contents ? <ChaincodeState /> : <NoValues reason="no_right" />;
}

function NoValues(props: Parameters<typeof ContentsHint>[0]) {
  const text = stateTexts.useText();
  return (
    <Notice symbol="∅" title={text('noValues')}>
      <ContentsHint {...props} />
      <Link to={keysPath()}>{text('toKeys')}</Link>
    </Notice>
  );
}

function ChaincodeState() {
  const text = stateTexts.useText();
  const [params, setParams] = useSearchParams();
  const put = usePutAddress();
  const withSystem = params.get('system') === 'true';
  const list = useStateChaincodes(withSystem);
  const { items = [], isIndexing: mayGrow = false } = list.data ?? {};
  const named = { channel: params.get('channel') || null, chaincode: params.get('chaincode') || null };
  const place = named.chaincode === null ? (items[0] ?? named) : named;
  const selection = Object.fromEntries(SELECTION.map((name) => [name, params.get(name) || null])) as Selection;
  const offset = Number(params.get('offset')) || 0;
  const query = useLedgerState({ ...place, ...selection, offset });
  const { data: state } = query;
  if (list.data === undefined) {
    return <PendingPart query={list} className="panel pad" />;
  }
  if (place.chaincode === null) {
    return mayGrow ? <Omissions items={[{ kind: 'indexing' }]} /> : <NoValues reason="not_stored" />;
  }
  const labelOf = ({ chaincode, channel }: typeof named) => userText([chaincode, channel].filter(Boolean).join(' · '));
  return (
    <div className="stack state-page">
      <section className="panel pad stack">
        <div className="header-line">
          <h1>{text('state')}</h1>
          <Select
            showSearch
            className="state-chaincode"
            aria-label={text('chaincode')}
            value={labelOf(state ?? place)}
            options={items.map((one) => ({ value: labelOf(one) }))}
            onChange={(label) =>
              setParams({ ...items.find((one) => labelOf(one) === label), ...(withSystem && { system: 'true' }) })
            }
          />
          <Checkbox
            checked={withSystem}
            onChange={({ target }) => put({ ...place, system: target.checked ? 'true' : null })}
          >
            {text('system')}
          </Checkbox>
          {state?.hasContents && (
            <Button className="state-export" href={paths.stateCsv({ ...place, ...selection })} download>
              {text('csv')}
            </Button>
          )}
        </div>
        <StateControls
          selection={selection}
          columns={state?.allColumns ?? []}
          onChange={(changes) => put({ ...place, ...changes, offset: null })}
        />
      </section>
      {state === undefined ? (
        <PendingPart query={query} className="panel pad" paragraph={{ rows: 8, width: '100%' }} />
      ) : (
        <div className="stack" aria-busy={query.isPlaceholderData}>
          <QueryError query={query} />
          <Result state={state} selection={selection} offset={offset} />
        </div>
      )}
    </div>
  );
}

function Result({
  state,
  selection,
  offset,
}: {
  readonly state: State;
  readonly selection: Selection;
  readonly offset: number;
}) {
  const text = stateTexts.useText();
  const put = usePutAddress('push');
  const { channel, chaincode, block, count, nextOffset } = state;
  const { language } = useWording();
  const [unknown, dating] = [unknownStateText(state), stateDatingText(state, formatMinute)];
  if (!state.hasContents && !isIndexing(state)) {
    return <NoValues reason="not_stored" chaincode={chaincode} />;
  }
  // Further pages stay at this block, because new blocks would shift the rows.
  const turnTo = (next: number) =>
    put({ channel, chaincode, offset: String(next), ...(selection.time === null && { block: String(block) }) });
  return (
    <>
      <Omissions items={state.omissions} />
      <section className="panel" aria-label={text('state')}>
        <div className="pad state-count" aria-live="polite">
          <b>{unknown === null ? text('count', { count, block: String(block) }) : renderIn(language, unknown)}</b>
          {dating !== null && <p className="muted">{text('dating', { period: renderIn(language, dating) })}</p>}
          {state.moreColumns && <p className="muted">{renderIn(language, moreColumnsText())}</p>}
          {state.unknownColumns.map((name) => (
            <p key={name}>
              {text('unknownColumn', {
                name: userText(name),
                columns: userText(['key', ...state.allColumns].join(', ')),
              })}
            </p>
          ))}
        </div>
        {state.groups !== null && count > 0 && <GroupTable state={state} />}
        {state.items.length > 0 && (
          <KeyValueTable
            state={state}
            selection={selection}
            onSort={(sort, order) => put({ sort, order, offset: null })}
          />
        )}
        {(offset > 0 || nextOffset !== null) && (
          <div className="pages">
            <Button disabled={offset === 0} onClick={() => turnTo(Math.max(0, offset - PAGE))}>
              {text('previous')}
            </Button>
            <Button disabled={nextOffset === null} onClick={() => turnTo(nextOffset ?? 0)}>
              {text('next')}
            </Button>
          </div>
        )}
      </section>
    </>
  );
}

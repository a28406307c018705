import { Button, Input, Select, Skeleton } from 'antd';
import { useId, useState } from 'react';
import { nodeParams } from '../shared/api/inputs.ts';
import type { LogSpecState, NodeHealth } from '../shared/api/types.ts';
import { useSeen } from '../shared/api/useSeen.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { InlineError, QueryError } from '../shared/parts/inlineError.tsx';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import { PlainForm } from '../shared/parts/plainForm.tsx';
import { useNow } from '../shared/parts/useNow.ts';
import { logSpecTexts } from './logSpecTexts.ts';
import { changeWords, costsMuch, LOG_SPEC_CHOICES, MINUTES } from './model/logSpec.ts';
import { useChangeLogSpec, useLogSpec } from './nodeQueries.ts';

const EXAMPLE = 'gossip=debug:info';

interface Props {
  readonly id: string;
  readonly kind: 'peer' | 'orderer';
  readonly health: NodeHealth['health'];
  /** The log specification that FTL has set temporarily. The node itself does not confirm it. */
  readonly change: LogSpecState['change'];
  /** Undefined while loading. */
  readonly mayChange: boolean | undefined;
}

/** Shows a node's log specification. Operators can change it temporarily. */
export function LogSpecControl({ id, kind, health, change, mayChange }: Props) {
  const text = logSpecTexts.useText();
  const state = useLogSpec(id, health === 'ok' || health === 'failing');
  const now = useNow(10_000);
  if (health === 'unreachable') {
    return (
      <div className="log-spec">
        <p className="muted">{text('unreachable')}</p>
        {change !== null && <p className="changed">{changeWords({ change }, now)}</p>}
      </div>
    );
  }
  if (state.isPending) {
    return <Skeleton active title={false} paragraph={{ rows: 2 }} />;
  }
  return (
    <div className="log-spec">
      <QueryError query={state} />
      {state.data && <Current id={id} state={state.data} mayChange={mayChange === true} />}
      {state.data && mayChange === true && (
        <ChangeForm id={id} kind={kind} version={state.data.change?.until ?? null} />
      )}
      {mayChange === false && <p className="muted">{text('onlyOperators')}</p>}
    </div>
  );
}

interface CurrentProps {
  readonly id: string;
  readonly state: LogSpecState;
  readonly mayChange: boolean;
}

function Current({ id, state, mayChange }: CurrentProps) {
  const now = useNow(10_000);
  const text = logSpecTexts.useText();
  const back = useChangeLogSpec('deleteLogSpec', id);
  const words = changeWords(state, now);
  return (
    <div className="log-spec-now" aria-live="polite">
      <p>{logSpecTexts.rich('current', { spec: <code data-log-spec={state.spec}>{state.spec}</code> })}</p>
      {state.change !== null && words !== null && (
        <p className="changed" title={text('until', { time: formatDateTime(state.change.until) })}>
          {words}{' '}
          {mayChange && (
            <Button
              size="small"
              loading={back.isPending}
              onClick={() => back.mutate({ ...nodeParams(id), seen: state.change!.until })}
            >
              {text('restoreNow')}
            </Button>
          )}
        </p>
      )}
      {back.isError && <InlineError error={back.error} />}
    </div>
  );
}

function ChangeForm({ id, kind, version }: Pick<Props, 'id' | 'kind'> & { readonly version: string | null }) {
  const text = logSpecTexts.useText();
  const change = useChangeLogSpec('putLogSpec', id);
  const [spec, setSpec] = useState('');
  const [minutes, setMinutes] = useState<number>(MINUTES[1]);
  const seen = useSeen(spec === '' ? undefined : version, change.error);
  const cost = useId();
  return (
    <PlainForm
      className="log-spec-form"
      onSubmit={() => {
        if (spec.trim() !== '') {
          change.mutate(
            { ...nodeParams(id), body: { spec: spec.trim(), minutes, seen } },
            { onSuccess: () => setSpec('') },
          );
        }
      }}
    >
      <p>
        {text('logMore')}
        {LOG_SPEC_CHOICES[kind].map(({ label, spec: choice }, index) => (
          <span key={choice}>
            {index > 0 && text('comma')}
            <LinkButton onClick={() => setSpec(choice)}>{text(label)}</LinkButton>
          </span>
        ))}
        {text('orOwn')}
      </p>
      <div className="log-spec-fields">
        <Input
          value={spec}
          onChange={(event) => setSpec(event.target.value)}
          aria-label={text('specification')}
          aria-describedby={cost}
          placeholder={EXAMPLE}
          spellCheck={false}
          autoComplete="off"
          maxLength={2048}
          className="mono"
        />
        <Select
          aria-label={text('forHowLong')}
          value={minutes}
          onChange={setMinutes}
          options={MINUTES.map((value) => ({
            value,
            label: value < 60 ? text('minutes', { number: value }) : text('hours', { number: value / 60 }),
          }))}
        />
        <Button htmlType="submit" type="primary" loading={change.isPending} disabled={spec.trim() === ''}>
          {text('change')}
        </Button>
      </div>
      {change.isError && <InlineError error={change.error} />}
      <p id={cost} className={costsMuch(spec) ? 'cost loud' : 'cost muted'}>
        <span aria-hidden="true">{'⚠ '}</span>
        {text('cost')}
      </p>
    </PlainForm>
  );
}

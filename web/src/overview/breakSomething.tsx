import { useQueryClient } from '@tanstack/react-query';
import { Button } from 'antd';
import type { Answer } from '../shared/api/types.ts';
import { useApi, useApiMutation } from '../shared/api/useApi.ts';
import { formatClock } from '../shared/model/time.ts';
import { InlineError, PendingPart } from '../shared/parts/inlineError.tsx';
import { useLimits } from '../shared/session/useSession.ts';
import { waysInTexts } from './waysInTexts.ts';

type State = Answer<'getDemonstration'>;

const KEY = ['demonstration'];
/** Other visitors and the automatic repair change the state too. */
const REFRESH_MS = 2000;

/** The buttons that break the demonstration network and repair it. */
export function BreakSomething() {
  const text = waysInTexts.useText();
  const queries = useQueryClient();
  const isLimited = useLimits() !== null;
  const query = useApi(KEY, 'getDemonstration', {}, { enabled: !isLimited, refetchInterval: REFRESH_MS });
  const onSuccess = async (state: State): Promise<void> => {
    // An answer that is still on its way describes the state before this change.
    await queries.cancelQueries({ queryKey: KEY });
    queries.setQueryData(KEY, state);
  };
  const breaking = useApiMutation('breakDemonstration', { onSuccess });
  const repairing = useApiMutation('repairDemonstration', { onSuccess });
  // Each action clears the outcome of the other, which no longer describes the network.
  const cause = (kind: State['offered'][number]['kind']): void => {
    repairing.reset();
    breaking.mutate({ body: { kind } });
  };
  const repair = (): void => {
    breaking.reset();
    repairing.mutate({});
  };
  if (isLimited) {
    return <p className="muted">{text('onlyOperators')}</p>;
  }
  if (query.data === undefined || query.error !== null) {
    return <PendingPart query={query} paragraph={{ rows: 2 }} />;
  }
  const { phase, mayBreak, offered, fault } = query.data;
  const { error } = fault === null ? breaking : repairing;
  return (
    <>
      <div aria-live="polite">
        {fault === null ? (
          <p>{text(repairing.isSuccess ? 'repaired' : 'breakHint')}</p>
        ) : (
          <CurrentFault fault={fault} />
        )}
      </div>
      <div className="way-actions">
        {!mayBreak ? (
          <span className="muted">{text('onlyOperators')}</span>
        ) : fault !== null ? (
          <Button type="primary" loading={repairing.isPending || fault.state === 'repairing'} onClick={repair}>
            {text('repair')}
          </Button>
        ) : phase === 'running' ? (
          offered.map(({ kind }) => (
            <Button key={kind} disabled={breaking.isPending} onClick={() => cause(kind)}>
              {text(kind)}
            </Button>
          ))
        ) : (
          <span className="muted">{text(phase)}</span>
        )}
      </div>
      {error !== null && <InlineError error={error} />}
    </>
  );
}

function CurrentFault({ fault }: { readonly fault: NonNullable<State['fault']> }) {
  const text = waysInTexts.useText();
  const { kind, target, state, repairAt } = fault;
  return (
    <>
      <p>
        <b className="way-fault">{text(`${kind}_now`, { target })}</b> {text(`${kind}_watch`)}
      </p>
      <p className="muted">{text(state, { time: formatClock(repairAt).slice(0, 'hh:mm:ss'.length) })}</p>
    </>
  );
}

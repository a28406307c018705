import { useQueryClient } from '@tanstack/react-query';
import { Button } from 'antd';
import { useApiMutation } from '../shared/api/useApi.ts';
import type { AlertList } from '../shared/api/types.ts';
import { serverText } from '../shared/model/serverText.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { alertsTexts } from './texts.ts';

type Destinations = NonNullable<AlertList['destinations']>;

/** Lists the destinations of FTL's alerts, with a button that sends a test alert. */
export function AlertDestinations({ destinations }: { readonly destinations: Destinations }) {
  const text = alertsTexts.useText();
  const queries = useQueryClient();
  const test = useApiMutation('sendTestAlert', {
    onSuccess: () => queries.invalidateQueries({ queryKey: ['alerts'] }),
  });
  const isAccepted = test.data?.destinations.every(({ problem }) => problem === null);
  return (
    <Panel title={text('notifications')} className="pad">
      <ul className="alert-history">
        {destinations.map((destination, index) => (
          // The index is the key, because two webhooks may have the same address once their paths are removed.
          // oxlint-disable-next-line react/no-array-index-key
          <Destination key={index} {...destination} />
        ))}
      </ul>
      <Button loading={test.isPending} onClick={() => test.mutate({})}>
        {text('sendTest')}
      </Button>{' '}
      <output>{isAccepted !== undefined && text(isAccepted ? 'testAccepted' : 'testFailed')}</output>
      {test.isError && <InlineError error={test.error} />}
    </Panel>
  );
}

function Destination({ address, format, lastSentAt, problem, problemTranslations }: Destinations[number]) {
  const text = alertsTexts.useText();
  return (
    <li>
      <code>{format}</code> <span className="mono">{address}</span>{' '}
      {problem === null ? (
        <span className="muted">
          {lastSentAt === null
            ? text('nothingSent')
            : text('lastSent', { time: formatDateTime(lastSentAt).slice(0, 19) })}
        </span>
      ) : (
        <b>✘ {serverText(problem, problemTranslations).text}</b>
      )}
    </li>
  );
}

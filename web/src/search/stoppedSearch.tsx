import { Button } from 'antd';
import type { TraceList } from '../shared/api/types.ts';
import { formatDuration, formatMinute } from '../shared/model/time.ts';
import { searchTexts } from './texts.ts';

interface Props {
  readonly searchedTo: NonNullable<TraceList['searchedTo']>;
  readonly isLoading: boolean;
  readonly onContinue: () => void;
}

/** Says how far a search got before it stopped early because no index supports it. */
export function StoppedSearch({ searchedTo: { startedAt, durationUs, block }, isLoading, onContinue }: Props) {
  const text = searchTexts.useText();
  const place = [
    startedAt !== undefined && formatMinute(startedAt),
    durationUs !== undefined && formatDuration(durationUs),
    block !== undefined && text('stoppedBlock', { number: block }),
  ].find((one) => one !== false);
  return (
    <p className="panel pad">
      <output>{place === undefined ? text('stopped') : text('stoppedAt', { place })}</output>{' '}
      <Button loading={isLoading} onClick={onContinue}>
        {text('searchRest')}
      </Button>
    </p>
  );
}

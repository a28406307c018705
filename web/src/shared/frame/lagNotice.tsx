import { useStatus } from '../api/incidents.ts';
import { formatCount } from '../model/countWords.ts';
import { formatDuration } from '../model/time.ts';
import { frameTexts } from './texts.ts';

const duration = (seconds: number): string => formatDuration(seconds * 1e6);

/** Shown on every page while FTL is behind, because lists and figures then lack the latest transactions. */
export function LagNotice() {
  const text = frameTexts.useText();
  const { data, isError } = useStatus();
  if (isError || data?.lag === undefined) {
    return null;
  }
  const { summarising, reading } = data.lag;
  const sentences = [
    reading !== null && text('readingFor', { duration: duration(reading.seconds) }),
    reading?.bytes != null && text('unreadBytes', { megabytes: formatCount(Math.ceil(reading.bytes / 1e6)) }),
    summarising?.transactions != null &&
      text('waiting', { count: summarising.transactions, shown: formatCount(summarising.transactions) }),
    summarising?.seconds != null && text('waitingFor', { duration: duration(summarising.seconds) }),
    text(reading === null ? 'listsBehind' : 'allBehind'),
  ];
  // This is not an ARIA live region, because screen readers would announce its figures every few seconds.
  return (
    <p className="lag-notice" role="note">
      <b>
        <span aria-hidden="true">⚠ </span>
        {text('behind')}
      </b>{' '}
      {sentences.filter((one) => one !== false).join(' ')}
    </p>
  );
}

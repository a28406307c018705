import { Button, Segmented, Select } from 'antd';
import { useChannels } from '../shared/api/channels.ts';
import { CALL_KINDS, type CallKind } from '../shared/map/calls.ts';
import { ALL_STEPS, type NetworkRange } from './model/networkRange.ts';
import { networkTexts } from '../shared/map/texts.ts';

const SHOWS = ['all', ...CALL_KINDS] as const;
export type Show = 'all' | CallKind;

/** From the page's URL. */
export const showOf = (params: { get(name: string): string | null }): Show =>
  SHOWS.find((one) => one === params.get('show')) ?? 'all';

interface Props {
  readonly channel: string | null;
  readonly show: Show;
  readonly range: NetworkRange;
  /** Updates the page's URL. */
  readonly put: (changes: Readonly<Record<string, string | null>>) => void;
  readonly onRange: (range: Partial<NetworkRange>) => void;
}

/** Selects the channel and the kind of calls. */
export function NetworkChoices({ channel, show, range, put, onRange }: Props) {
  const text = networkTexts.useText();
  const channels = useChannels();
  const names = (channels.data?.items ?? []).map((one) => one.channel);
  // Add the selected channel to the options if the list lacks it.
  const listed = channel === null || names.includes(channel) ? names : [...names, channel];
  return (
    <div className="network-choices">
      <h1>{text('title')}</h1>
      <Select
        aria-label={text('channel')}
        value={channel ?? ''}
        onChange={(value) => put({ channel: value === '' ? null : value, node: null, call: null })}
        options={[{ value: '', label: text('allChannels') }, ...listed.map((value) => ({ value, label: value }))]}
        popupMatchSelectWidth={false}
      />
      <Segmented
        aria-label={text('whichCalls')}
        value={show}
        onChange={(value) => put({ show: value === 'all' ? null : value, call: null })}
        options={SHOWS.map((one) => ({ value: one, label: text(`show_${one}`) }))}
      />
      {range.until !== null && (
        <Button size="small" onClick={() => onRange({ until: null, steps: ALL_STEPS })}>
          {text('backToLatest')}
        </Button>
      )}
    </div>
  );
}

import { Button, Checkbox, Input, Select } from 'antd';
import { useSearchParams } from 'react-router';
import { isUnit, lastUnit, type Period } from '#diagnosis/report/period.ts';
import { DEFAULT_TARGET } from '#diagnosis/report/target.ts';
import { useChannels } from '../shared/api/channels.ts';
import { timeZone } from '../shared/model/timeZone.ts';
import { userText } from '../shared/model/userText.ts';
import { daysOf } from './model/reportPeriod.ts';
import { reportsTexts } from './texts.ts';

const LISTED_MONTHS = 36;

/** Reads the address itself, because a click follows the blur of the target's field before the page is drawn again. */
const changed = (changes: Readonly<Record<string, string>>) =>
  new URLSearchParams(
    Object.entries({ ...Object.fromEntries(new URLSearchParams(location.search)), ...changes }).filter(
      ([, value]) => value,
    ),
  );

/** Selects the subject of a report. The URL holds every choice, and the time picker selects any other period. */
export function ReportChoices({ period, now }: { readonly period: Period; readonly now: number }) {
  const text = reportsTexts.useText();
  const [params, setParams] = useSearchParams();
  const channels = useChannels().data?.items.filter(({ channel }) => channel !== '') ?? [];
  const month = isUnit('month', period, timeZone()) ? daysOf(period).from.slice(0, 7) : null;
  const today = new Date(now);
  const months = Array.from({ length: LISTED_MONTHS }, (_, n) =>
    new Date(Date.UTC(today.getFullYear(), today.getMonth() - n)).toISOString().slice(0, 7),
  );
  return (
    <div className="report-tools">
      {(['month', 'quarter'] as const).map((unit) => (
        <Button key={unit} onClick={() => setParams(changed(daysOf(lastUnit(unit, now, timeZone()))))}>
          {text(unit)}
        </Button>
      ))}
      <Select<string>
        aria-label={text('otherMonth')}
        placeholder={text('otherMonth')}
        value={month}
        onChange={(value) => setParams(changed({ from: value, to: value }))}
        options={months.map((value) => ({ value }))}
        popupMatchSelectWidth={false}
      />
      <Select
        aria-label={text('channel')}
        value={params.get('channel') ?? ''}
        onChange={(channel) => setParams(changed({ channel }))}
        options={[
          { value: '', label: text('all') },
          ...channels.map(({ channel }) => ({ value: channel, label: userText(channel) })),
        ]}
        popupMatchSelectWidth={false}
      />
      <label>
        {text('target')}{' '}
        <Input
          type="number"
          step="any"
          placeholder={String(DEFAULT_TARGET)}
          key={params.get('target')}
          defaultValue={params.get('target') ?? ''}
          onPressEnter={({ currentTarget }) => currentTarget.blur()}
          onBlur={({ target }) => setParams(changed({ target: target.value }), { replace: true })}
        />
      </label>
      {(['appendix', 'quotes'] as const).map((name) => (
        <Checkbox
          key={name}
          checked={params.get(name) === 'true'}
          onChange={({ target }) => setParams(changed({ [name]: target.checked ? 'true' : '' }))}
        >
          {text(name)}
        </Checkbox>
      ))}
    </div>
  );
}

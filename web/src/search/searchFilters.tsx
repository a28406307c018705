import { Select } from 'antd';
import type { FindingCatalogue } from '../shared/api/types.ts';
import { findingTitle } from '../shared/model/findingTitles.ts';
import { parseQuery } from '../shared/model/parseQuery.ts';
import { tokenValue, tokenValues, withToken } from '../shared/model/query.ts';
import { isoOf } from '../shared/model/time.ts';
import { pickedTime, pickerTime, ZonedDatePicker } from '../shared/parts/zonedDatePicker.ts';
import { OutcomeFilter } from './outcomeFilter.tsx';
import { searchTexts } from './texts.ts';

const SPANS = { '15min': 'minutes', '1h': 'hour', today: 'today', '24h': 'day', '7d': 'week' } as const;

const absolute = (time: string | number | null) =>
  typeof time === 'string' && /^\d/.test(time) ? pickerTime(Date.parse(time)) : null;

interface Props {
  readonly text: string;
  readonly onChange: (text: string) => void;
  readonly organizations: readonly string[];
  readonly channels: readonly string[];
  readonly findings: FindingCatalogue['items'];
}

/** The common filters as select lists. Each only adds its token to the search text. */
export function SearchFilters({ text, onChange, organizations, channels, findings }: Props) {
  const words = searchTexts.useText();
  const { filter, since, until } = parseQuery(text, { organizations });
  const span = since !== null && absolute(since) === null && until === null ? tokenValue(text, 'since') : undefined;
  const spans = Object.entries(SPANS).map(([value, label]) => ({ value, label: words(label) }));
  const titleOf = (code: string) => {
    const item = findings.find((one) => one.code === code);
    return item === undefined ? code : findingTitle(item.code, item.title);
  };
  return (
    <div className="filters">
      <NameFilter
        label={words('organization')}
        placeholder={words('anyOrganization')}
        options={organizations}
        values={[filter.startedBy ?? []].flat()}
        onChange={(value) => onChange(withToken(text, 'org', value))}
      />
      <NameFilter
        label={words('channel')}
        placeholder={words('anyChannel')}
        options={channels}
        values={tokenValues(text, 'channel')}
        onChange={(value) => onChange(withToken(text, 'channel', value))}
      />
      <OutcomeFilter text={text} onChange={onChange} />
      <NameFilter
        label={words('finding')}
        placeholder={words('anyFinding')}
        options={findings.map((item) => item.code)}
        values={tokenValues(text, 'finding')}
        titleOf={titleOf}
        onChange={(value) => onChange(withToken(text, 'finding', value))}
      />
      <Select
        aria-label={words('time')}
        placeholder={words('anyTime')}
        allowClear
        value={span ?? null}
        onChange={(value: string | undefined) => onChange(withToken(withToken(text, 'until', null), 'since', value))}
        options={
          span === undefined || span in SPANS ? spans : [...spans, { value: span, label: words('last', { span }) }]
        }
        popupMatchSelectWidth={false}
      />
      <ZonedDatePicker.RangePicker
        aria-label={words('range')}
        showTime
        allowEmpty={[true, true]}
        placeholder={[words('from'), words('to')]}
        value={[absolute(since), absolute(until)]}
        onChange={(range) => {
          const [from, to] = (range ?? [null, null]).map((day) => (day === null ? null : isoOf(pickedTime(day))));
          onChange(withToken(withToken(text, 'since', from), 'until', to));
        }}
      />
    </div>
  );
}

interface NameFilterProps {
  readonly label: string;
  readonly placeholder: string;
  readonly options: readonly string[];
  readonly values: readonly string[];
  readonly titleOf?: (value: string) => string;
  readonly onChange: (value: string | undefined) => void;
}

/** Selects one name. Several names in the search text are shown together. */
function NameFilter({ label, placeholder, options, values, titleOf, onChange }: NameFilterProps) {
  const [first] = values;
  const value = values.length > 1 ? values.join(', ') : first;
  // The selected value is always among the options.
  const shown = value === undefined || options.includes(value) ? options : [...options, value];
  return (
    <Select
      aria-label={label}
      placeholder={placeholder}
      allowClear
      value={value ?? null}
      onChange={onChange}
      options={shown.map((one) => ({ value: one, label: titleOf?.(one) ?? one }))}
      popupMatchSelectWidth={false}
    />
  );
}

import { Select } from 'antd';
import { FINDING_CODES } from '#trace/findings/codes.ts';
import { findingTitle } from '../shared/model/findingTitles.ts';
import { parseQuery } from '../shared/model/parseQuery.ts';
import { tokenValues, withToken } from '../shared/model/query.ts';
import { OutcomeFilter } from './outcomeFilter.tsx';
import { searchTexts } from './texts.ts';

interface Props {
  readonly text: string;
  readonly onChange: (text: string) => void;
  readonly organizations: readonly string[];
  readonly channels: readonly string[];
}

function titleOfCode(code: string): string {
  const known = FINDING_CODES.find((one) => one === code);
  return known === undefined ? code : findingTitle(known);
}

/** The common filters as select lists. Each only adds its token to the search text. */
export function SearchFilters({ text, onChange, organizations, channels }: Props) {
  const words = searchTexts.useText();
  const { filter } = parseQuery(text, { organizations });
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
        options={FINDING_CODES}
        values={tokenValues(text, 'finding')}
        titleOf={titleOfCode}
        onChange={(value) => onChange(withToken(text, 'finding', value))}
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
  // Add the selected value to the options if the list lacks it.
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

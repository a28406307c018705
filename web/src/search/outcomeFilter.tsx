import { Select } from 'antd';
import { codeLook, stateLook, TX_STATES } from '../shared/model/outcome.ts';
import { parseQuery } from '../shared/model/parseQuery.ts';
import { tokenValues, withToken } from '../shared/model/query.ts';
import { searchTexts } from './texts.ts';

const CODES = ['MVCC_READ_CONFLICT', 'PHANTOM_READ_CONFLICT', 'ENDORSEMENT_POLICY_FAILURE', 'DUPLICATE_TXID'];
const WRONG = 'is:wrong';

interface Props {
  readonly text: string;
  readonly onChange: (text: string) => void;
}

/** Filters by state, by validation code, or for problems. All options put their token into the search text. */
export function OutcomeFilter({ text, onChange }: Props) {
  const words = searchTexts.useText();
  const { filter } = parseQuery(text);
  const state = filter.state?.toString();
  const code = state === undefined ? tokenValues(text, 'code').join(',').toUpperCase() : '';
  const value =
    state !== undefined ? `state:${state}` : code !== '' ? `code:${code}` : filter.hasProblem === true ? WRONG : null;
  const states = state === undefined || TX_STATES.some((one) => one === state) ? TX_STATES : [...TX_STATES, state];
  const codes = code === '' || CODES.includes(code) ? CODES : [...CODES, code];
  const choose = (chosen: string | undefined) => {
    const [key = '', values] = chosen?.split(':') ?? [];
    const rest = ['code', 'state', 'is'].reduce((query, one) => withToken(query, one, null), text);
    const next = chosen === undefined ? rest : withToken(rest, key, values?.split(','));
    // `is:purge` is not an outcome, so it stays.
    onChange(tokenValues(text, 'is').some((one) => /^purge/i.test(one)) ? `${next} is:purge`.trim() : next);
  };
  return (
    <Select
      aria-label={words('outcome')}
      placeholder={words('anyOutcome')}
      allowClear
      value={value}
      onChange={choose}
      options={[
        { value: WRONG, label: `⚠ ${words('somethingWrong')}` },
        {
          label: words('states'),
          options: states.map((one) => ({ value: `state:${one}`, label: one.split(',').map(stateLabel).join(', ') })),
        },
        {
          label: words('codes'),
          options: codes.map((one) => ({ value: `code:${one}`, label: one.split(',').map(codeLabel).join(', ') })),
        },
      ]}
      popupMatchSelectWidth={false}
    />
  );
}

function stateLabel(state: string): string {
  const known = TX_STATES.find((one) => one === state);
  return known === undefined ? state : `${stateLook(known).symbol} ${stateLook(known).label}`;
}

const codeLabel = (code: string): string => `${codeLook(code).symbol} ${codeLook(code).label}`;

import { useLocation, useSearchParams } from 'react-router';
import { useKeepChoice, useKeptChoice } from './keptChoice.tsx';
import { choiceOfPage, paramsWith, usualOf } from './pageChoice.ts';
import { RangeMenu } from './rangeMenu.tsx';

/** The time range of the page. On a page without a range, the picker is disabled and shows the range that the next page will get. */
export function TimePicker() {
  const { pathname } = useLocation();
  const [params, setParams] = useSearchParams();
  const kept = useKeptChoice();
  const keep = useKeepChoice();
  const usual = usualOf(pathname);
  return (
    <RangeMenu
      choice={usual === null ? { ...kept, written: null } : choiceOfPage(pathname, params)}
      usual={usual ?? 'automatic'}
      isDisabled={usual === null}
      onChoose={(choice) => {
        keep(choice);
        setParams(paramsWith(pathname, params, choice), { replace: true, preventScrollReset: true });
      }}
    />
  );
}

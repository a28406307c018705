import { Select } from 'antd';
import { useEffect, useMemo, useState } from 'react';
import { useLocation } from 'react-router';
import { offsetOf, offsetText } from '../../../../base/timeZone.ts';
import { currentLanguage, TAGS } from '../i18n/i18n.ts';
import {
  browserTimeZone,
  changeTimeZone,
  isBrowserTimeZone,
  showTimeZone,
  useTimeZone,
  ZONE_PARAMETER,
  zoneInAddress,
} from '../model/timeZone.ts';
import { usePutAddress } from '../parts/usePutAddress.ts';
import { frameTexts } from './texts.ts';
import { hasLocalTimes } from './localTimes.ts';

const BROWSER = 'browser';

/** Names the zone of all times on the page, and changes it. The choice is kept in the browser. */
export function TimeZoneSwitch() {
  const text = frameTexts.useText();
  const zone = useTimeZone();
  const put = usePutAddress();
  const { search } = useLocation();
  const [isOpen, setOpen] = useState(false);
  const language = currentLanguage();
  const others = useMemo(() => (isOpen ? zonesOf(TAGS[language]) : []), [isOpen, language]);
  const browser = browserTimeZone();
  return (
    <Select
      className="time-zone"
      aria-label={text('timeZone')}
      title={text('timesIn', { zone })}
      value={isBrowserTimeZone() ? BROWSER : zone}
      labelRender={() => zone.replaceAll('_', ' ')}
      showSearch={{ optionFilterProp: 'words' }}
      notFoundContent={text('noTimeZone')}
      popupMatchSelectWidth={320}
      // The dropdown is rendered inside the settings popup, because a click outside closes that popup.
      getPopupContainer={(select: HTMLElement) => select.parentElement ?? select}
      placement="bottomRight"
      onOpenChange={setOpen}
      onChange={(chosen: string) => {
        changeTimeZone(chosen === BROWSER ? null : chosen);
        if (new URLSearchParams(search).has(ZONE_PARAMETER)) {
          put({ [ZONE_PARAMETER]: chosen === BROWSER ? browser : chosen });
        }
      }}
      options={[
        {
          value: BROWSER,
          label: text('browserTimeZone', { zone: browser }),
          words: text('browserTimeZone', { zone: browser }),
        },
        ...others,
      ]}
    />
  );
}

/** UTC first, then all zones that the browser knows, with their names in the user's language for the search. */
function zonesOf(tag: string) {
  const now = Date.now();
  return ['UTC', ...Intl.supportedValuesOf('timeZone').filter((name) => name !== 'UTC')].map((name) => {
    const offset = `UTC${offsetText(offsetOf(name, now))}`;
    const format = new Intl.DateTimeFormat(tag, { timeZone: name, timeZoneName: 'longGeneric' });
    const usual = format.formatToParts(now).find(({ type }) => type === 'timeZoneName')?.value ?? '';
    const shown = name.replaceAll('_', ' ');
    return {
      value: name,
      words: `${shown} ${name} ${offset} ${usual}`,
      label: (
        <span className="time-zone-choice">
          <span>{shown}</span> <span className="muted">{offset}</span>
        </span>
      ),
    };
  });
}

/** Adds the time zone to a URL that has a date, so that everyone who opens the URL sees the same time range. */
export function useZoneInAddress(): void {
  const { search } = useLocation();
  const put = usePutAddress();
  const zone = useTimeZone();
  const named = zoneInAddress(search);
  useEffect(() => {
    if (named !== null) {
      showTimeZone(named);
    }
  }, [named]);
  const isMissing = named === null && hasLocalTimes(search);
  useEffect(() => {
    if (isMissing) {
      put({ [ZONE_PARAMETER]: zone });
    }
    // oxlint-disable-next-line react/exhaustive-deps -- `put` is a new function in each render.
  }, [isMissing, zone]);
}

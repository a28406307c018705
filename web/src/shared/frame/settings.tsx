import { offsetOf, offsetText } from '../../../../base/timeZone.ts';
import { useTimeZone } from '../model/timeZone.ts';
import { Popup } from '../parts/popup.tsx';
import { useNow } from '../parts/useNow.ts';
import { frameTexts } from './texts.ts';
import { TimeZoneSwitch, useZoneInAddress } from './timeZoneSwitch.tsx';

const GEAR = '⚙';

/** The time zone. The button names the zone, because all times on the page depend on it. */
export function Settings() {
  const text = frameTexts.useText();
  const zone = useTimeZone();
  const offset = offsetOf(zone, useNow(60_000));
  useZoneInAddress();
  const short = offset === 0 ? 'UTC' : `UTC${offsetText(offset).replace(/(?<=[+-])0|:00$/g, '')}`;
  return (
    <Popup
      className="settings"
      title={text('timesIn', { zone })}
      button={
        <>
          <span className="visually-hidden">{text('settings')} </span>
          {short} <span aria-hidden="true">{GEAR}</span>
        </>
      }
    >
      {() => (
        <>
          <span aria-hidden="true">{text('timeZone')}</span>
          <TimeZoneSwitch />
        </>
      )}
    </Popup>
  );
}

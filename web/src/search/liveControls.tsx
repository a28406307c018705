import { Button, Switch } from 'antd';
import { searchTexts } from './texts.ts';
import type { LiveRows } from './useLiveRows.ts';
import type { SearchAddress } from './useSearchAddress.ts';

const LIVE_WORDS = { off: 'liveOff', connecting: 'liveConnecting', open: 'live' } as const;

export function LiveSwitch({ address, live }: { readonly address: SearchAddress; readonly live: LiveRows }) {
  const words = searchTexts.useText();
  return (
    <div className="live">
      <Switch
        size="small"
        checked={address.isLive}
        disabled={!address.canBeLive}
        onChange={address.setLive}
        aria-label={words('liveSwitch')}
      />
      <span className={`live-state ${live.connection}`}>{words(LIVE_WORDS[live.connection])}</span>
    </div>
  );
}

/** The buttons above the list that show new rows, and that reload the list after missed updates. */
export function LiveButtons({ live }: { readonly live: LiveRows }) {
  const words = searchTexts.useText();
  const { waiting } = live;
  return (
    <>
      {waiting > 0 && !live.isEmpty && (
        <output className="new-rows">
          <Button type="primary" shape="round" onClick={live.showWaiting}>
            {words('newRows', { count: waiting })}
          </Button>
        </output>
      )}
      {live.hasMissedUpdates && (
        <output className="new-rows">
          <Button shape="round" onClick={live.reload}>
            {words('missed')}
          </Button>
        </output>
      )}
    </>
  );
}

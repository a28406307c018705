import { useMemo, useState } from 'react';
import type { TraceSummary } from '../shared/api/types.ts';
import type { LiveConnection } from '../shared/live/liveStream.ts';
import { useTraceEvents } from '../shared/live/useTraceEvents.ts';
import { admit, type LiveState, NO_LIVE, receive, rowKey, settlingRange, shownRows } from './model/live.ts';
import { useMissedRows } from './searchQueries.ts';
import type { SearchAddress } from './useSearchAddress.ts';
import type { SearchResults } from './useSearchResults.ts';
import { useSettling } from './useSettling.ts';

export type LiveRows = ReturnType<typeof useLiveRows>;

/** Each search starts without live rows. */
function useLiveState(searchKey: string) {
  const [state, setState] = useState<LiveState>(NO_LIVE);
  const [keyOfState, setKeyOfState] = useState(searchKey);
  if (keyOfState !== searchKey) {
    setKeyOfState(searchKey);
    setState(NO_LIVE);
  }
  return [state, setState] as const;
}

/** Keeps the listed rows up to date. While the live switch is on, it also collects new matching transactions. */
export function useLiveRows(
  { isLive, sorting }: SearchAddress,
  { searchKey, list, listed, conditions }: SearchResults,
) {
  const [state, setState] = useLiveState(searchKey);
  const [hasMissedUpdates, setHasMissedUpdates] = useState(false);
  const rows = useMemo(() => shownRows(state, listed), [state, listed]);
  const onScreen = useMemo(() => new Set(rows.map(rowKey)), [rows]);
  const isOnScreen = (row: TraceSummary) => onScreen.has(rowKey(row));
  const isEmpty = list.isSuccess && rows.length === 0;
  const isNewestFirst = sorting.sort === 'startedAt' && sorting.order === 'desc';
  const lastListed = isNewestFirst && list.hasNextPage ? listed.at(-1) : undefined;

  const update = (received: readonly TraceSummary[], isMatching?: boolean) =>
    setState((before) => {
      const next = received.reduce((known, row) => receive(known, row, { onScreen, isMatching, lastListed }), before);
      // Show new rows at once if the list is empty, because there is no scroll position to preserve.
      return isEmpty ? admit(next) : next;
    });
  const updateOnScreen = (received: readonly TraceSummary[]) => update(received.filter(isOnScreen));

  // Without live updates, transactions in progress are still followed until they are complete.
  const settling = useMemo(() => settlingRange(listed), [listed]);
  const inProgress = rows.some(({ settlesAt }) => settlesAt !== null) ? settling : null;
  const stream = useTraceEvents(isLive ? conditions : inProgress, {
    onTrace: (row, isMatching) => (isLive ? update([row], isMatching) : updateOnScreen([row])),
    onGap: () => setHasMissedUpdates(isLive),
  });
  const connection = connectionOf(isLive, stream);
  useSettling(rows, updateOnScreen);

  useMissedRows(connection === 'open' && isNewestFirst ? conditions : null, (newest, isAll) => {
    // Unless the newest rows reach back to the list, further rows may lie between the two.
    if (isAll || isEmpty || newest.some(isOnScreen)) {
      update(newest.toReversed(), true);
    } else {
      setHasMissedUpdates(true);
    }
  });

  const reload = () => {
    setHasMissedUpdates(false);
    setState(NO_LIVE);
    void list.refetch();
  };
  // Add new rows at the top only if the newest come first. In any other order, reload the list.
  const showWaiting = () => (isNewestFirst ? setState(admit) : reload());
  // A page that was loaded since may already show a row that waits.
  const waiting = state.waiting.filter((row) => !isOnScreen(row)).length;
  return { rows, isEmpty, state, waiting, connection, hasMissedUpdates, reload, showWaiting };
}

/** The state that the live switch shows. The stream starts only after the list is loaded, which counts as connecting. */
function connectionOf(isLive: boolean, stream: LiveConnection): LiveConnection {
  if (!isLive) {
    return 'off';
  }
  return stream === 'off' ? 'connecting' : stream;
}

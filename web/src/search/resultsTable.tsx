import { type GetRef, Table } from 'antd';
import { type UIEvent, useEffect, useMemo, useRef, useState } from 'react';
import { useLocation, useNavigate } from 'react-router';
import type { TraceSummary } from '../shared/api/types.ts';
import { displayNames } from '../shared/model/names.ts';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import { useWidth } from '../shared/parts/useWidth.ts';
import { rowKey } from './model/live.ts';
import { commonScale } from './model/stageBar.ts';
import { type AddedColumns, fittingColumns, linkOf, narrowColumns } from './resultColumns.tsx';
import { searchTexts } from './texts.ts';

export interface Sorting {
  readonly sort: (typeof SORTS)[number];
  readonly order: 'asc' | 'desc';
}
interface Props {
  readonly rows: readonly TraceSummary[];
  readonly added: AddedColumns;
  /** Keys of rows that arrived live. They are highlighted. */
  readonly fresh: ReadonlySet<string>;
  /** Keys of rows that no longer match the search. */
  readonly unmatched: ReadonlySet<string>;
  readonly sorting: Sorting;
  readonly onSort: (sorting: Sorting) => void;
  /** Whether scrolling loads more rows. */
  readonly more: boolean;
  readonly isAtEnd: boolean;
  readonly loadingMore: boolean;
  readonly failedMore: boolean;
  readonly onMore: () => void;
}

const HEADER = 44;
const NEAR_END = 600;
/** Below this width in pixels, rows are shown as cards. */
const NARROW = 700;
export const SORTS = ['startedAt', 'durationUs', 'block'] as const;

/** The list's scroll offset in pixels for each browser history entry, so that Back restores the position. */
const places = new Map<string, number>();

/** The results as one long table. Only visible rows are rendered, and the next page is loaded before the user reaches the end. */
export function ResultsTable({
  rows,
  added,
  fresh,
  unmatched,
  sorting,
  onSort,
  more,
  isAtEnd,
  loadingMore,
  failedMore,
  onMore,
}: Props) {
  const navigate = useNavigate();
  const [now] = useState(Date.now);
  const text = searchTexts.useText();
  const box = useRef<HTMLDivElement>(null);
  const table = useRef<GetRef<typeof Table>>(null);
  const { key: entry } = useLocation();
  const [place] = useState(() => places.get(entry));
  useEffect(() => {
    if (place !== undefined) {
      table.current?.scrollTo({ top: place });
    }
  }, [place]);
  const width = useWidth(box);
  const size = useSpace(box);
  const scale = useMemo(() => commonScale(rows), [rows]);
  const names = useMemo(
    () => displayNames(rows.flatMap((row) => (row.creator === null ? row.endorsers : [row.creator, ...row.endorsers]))),
    [rows],
  );
  // A page shorter than the screen never scrolls, so the next one is loaded at once.
  const short = rows.length * 40 < size.height;
  useEffect(() => {
    if (short && more && !loadingMore && !failedMore) {
      onMore();
    }
  }, [short, more, loadingMore, failedMore, onMore]);

  const isNarrow = width > 0 && width < NARROW;
  const context = { now, scaleUs: scale, names, added };
  const columns = isNarrow
    ? narrowColumns(context)
    : fittingColumns(context, width).map((column) => Object.assign(column, sorterOf(column.key, sorting)));

  const scrolled = (event: UIEvent<HTMLElement>) => {
    const { scrollTop, scrollHeight, clientHeight } = event.currentTarget;
    places.set(entry, scrollTop);
    if (more && !loadingMore && scrollHeight - scrollTop - clientHeight < NEAR_END) {
      onMore();
    }
  };
  return (
    <div className="panel results" ref={box}>
      <Table<TraceSummary>
        ref={table}
        virtual
        size="small"
        rowKey={rowKey}
        columns={columns}
        dataSource={[...rows]}
        pagination={false}
        showHeader={!isNarrow}
        scroll={{
          x: Math.max(
            width,
            columns.reduce((all, column) => all + Number(column.width ?? 0), 0),
          ),
          y: size.height,
        }}
        showSorterTooltip={false}
        rowClassName={(row) =>
          ['row', fresh.has(rowKey(row)) && 'fresh', unmatched.has(rowKey(row)) && 'unmatched']
            .filter(Boolean)
            .join(' ')
        }
        onRow={(row) => ({
          onClick: (event) => {
            if (!(event.target instanceof Element && event.target.closest('a, .field-cell button, .client-id'))) {
              void navigate(linkOf(row));
            }
          },
        })}
        onChange={(_page, _filters, sorter) => {
          const one = Array.isArray(sorter) ? sorter[0] : sorter;
          const sort = SORTS.find((key) => key === one?.columnKey);
          if (sort !== undefined) {
            onSort({ sort, order: one?.order === 'ascend' ? 'asc' : 'desc' });
          }
        }}
        onScroll={scrolled}
      />
      <output className="results-foot">
        {text('shown', { count: rows.length })}
        {loadingMore && text('loadingMore')}
        {isAtEnd && text('end')}
        {unmatched.size > 0 && text('unmatched', { count: unmatched.size })}
        {failedMore && (
          <>
            {text('failedMore')} <LinkButton onClick={onMore}>{text('tryAgain')}</LinkButton>
          </>
        )}
      </output>
    </div>
  );
}

/** The properties of a column that can be sorted. */
function sorterOf(key: unknown, { sort, order }: Sorting) {
  const shown = order === 'asc' ? ('ascend' as const) : ('descend' as const);
  return SORTS.some((one) => one === key)
    ? { sorter: true, sortOrder: sort === key ? shown : null, sortDirections: ['descend' as const, 'ascend' as const] }
    : {};
}

/** Height available for the rows, down to the bottom of the window. */
function useSpace(box: React.RefObject<HTMLDivElement | null>): { height: number } {
  const [height, setHeight] = useState(500);
  useEffect(() => {
    const measure = () => {
      const top = box.current?.getBoundingClientRect().top ?? 200;
      // On a phone, the rows get most of the window once the user has scrolled to them.
      const least = window.innerWidth < NARROW ? window.innerHeight * 0.75 : 240;
      setHeight(Math.max(least, window.innerHeight - top - HEADER - 48));
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(document.body);
    window.addEventListener('resize', measure);
    return () => {
      observer.disconnect();
      window.removeEventListener('resize', measure);
    };
  }, [box]);
  return { height };
}

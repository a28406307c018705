import { type RefObject, useEffect, useState } from 'react';

/** The current width of an element in whole pixels; 0 until it is measured. A collapsed element keeps its last width. */
export const useWidth = (box: RefObject<HTMLElement | null>): number => useLength(box, 'width');
export const useHeight = (box: RefObject<HTMLElement | null>): number => useLength(box, 'height');

function useLength(box: RefObject<HTMLElement | null>, side: 'width' | 'height'): number {
  const [length, setLength] = useState(0);
  useEffect(() => {
    if (box.current === null) {
      return undefined;
    }
    // Ignore a size of 0, because a full-page screenshot collapses the window for a moment, which must not discard the drawing.
    const observer = new ResizeObserver(([entry]) =>
      setLength((last) => Math.floor(entry?.contentRect[side] ?? 0) || last),
    );
    observer.observe(box.current);
    return () => observer.disconnect();
  }, [box, side]);
  return length;
}

import { useDeferredValue, useEffect, useState } from 'react';
import { hasPendingWork, setAnswering, watchPendingWork } from './pendingWork.ts';

const ACTIONS = ['click', 'pointerup', 'keydown', 'input', 'change', 'focusout', 'drop', 'popstate'] as const;

const nextTask = () => new Promise((resolve) => setTimeout(resolve));
const nextFrame = () => new Promise((resolve) => requestAnimationFrame(resolve));

/**
 * Marks the page's root with `data-busy` from each action of the user until its answer is drawn. Browser tests wait for this mark.
 * `aria-busy` joins it only if there is something to wait for, because a screen reader would otherwise say "busy" after every key.
 * `index.html` begins with both.
 */
export function BusyMark({ root }: { readonly root: HTMLElement }) {
  const [asked, setAsked] = useState<(() => void) | null>(null);
  // React draws a deferred value last, even after a navigation, during which it keeps showing the page before.
  const drawn = useDeferredValue(asked);
  useEffect(() => drawn?.(), [drawn]);
  useEffect(() => keepMark(root, () => new Promise((resolve) => setAsked(() => resolve))), [root]);
  return null;
}

/** @param rendered resolves when React has drawn all updates so far */
function keepMark(root: HTMLElement, rendered: () => Promise<void>): void {
  let hasChanged = false;
  let isChecking = false;
  async function removeWhenDrawn(): Promise<void> {
    isChecking = true;
    while (hasChanged && !hasPendingWork()) {
      hasChanged = false;
      // Queries tell their components in the next task.
      await nextTask();
      await rendered();
      // Charts and graphs learn their width in the next frame.
      await nextFrame();
      await nextTask();
      await rendered();
    }
    isChecking = false;
    if (!hasPendingWork()) {
      setAnswering(false);
      root.removeAttribute('data-busy');
      root.removeAttribute('aria-busy');
    }
  }
  function update(): void {
    if (!root.hasAttribute('data-busy')) {
      return;
    }
    hasChanged = true;
    if (hasPendingWork()) {
      root.setAttribute('aria-busy', 'true');
    } else if (!isChecking) {
      void removeWhenDrawn();
    }
  }
  function begin(): void {
    setAnswering(true);
    root.toggleAttribute('data-busy', true);
    update();
  }
  for (const action of ACTIONS) {
    window.addEventListener(action, begin, { capture: true });
  }
  watchPendingWork(update);
  update();
}

/** The usual limit for a double click, which also serves for a key. */
const DOUBLE_PRESS_MS = 500;

/**
 * Discards the rest of the gesture that has just started an action: the further clicks of a double click, and Enter or Space if it is held
 * or pressed again at once. The server often answers before the second click, which would then send the change again, or hit the button
 * that has moved under the pointer.
 */
export function ignoreRestOfGesture(): void {
  const focused = document.activeElement;
  let pressedAt = performance.now();
  const gesture = new AbortController();
  const options = { capture: true, signal: gesture.signal };
  const discardIf = (isRepeat: boolean, event: Event): void => {
    if (isRepeat) {
      event.preventDefault();
      event.stopPropagation();
    } else {
      gesture.abort();
    }
  };
  const onKey = (event: KeyboardEvent): void => {
    const isAgain = event.target === focused && event.timeStamp - pressedAt < DOUBLE_PRESS_MS;
    pressedAt = event.timeStamp;
    discardIf((event.key === 'Enter' || event.key === ' ') && (event.repeat || isAgain), event);
  };
  window.addEventListener('click', (event) => discardIf(event.detail > 1, event), options);
  window.addEventListener('keydown', onKey, options);
  window.addEventListener('input', () => gesture.abort(), options);
}

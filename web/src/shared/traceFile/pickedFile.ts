import { useSyncExternalStore } from 'react';

interface Picked {
  /** Changes even when the same file is chosen again. */
  readonly id: number;
  readonly file: File;
}

let picked: Picked | null = null;
const listeners = new Set<() => void>();

/** Remembers the chosen file until the page is reloaded, so that Back leads to it again. It never leaves the browser. */
export function pickFile(file: File): void {
  picked = { id: (picked?.id ?? 0) + 1, file };
  for (const listener of listeners) {
    listener();
  }
}

export const usePickedFile = (): Picked | null =>
  useSyncExternalStore(
    (changed) => {
      listeners.add(changed);
      return () => listeners.delete(changed);
    },
    () => picked,
  );

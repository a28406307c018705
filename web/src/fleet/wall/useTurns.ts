import { useEffect, useEffectEvent, useState } from 'react';
import type { ListedNetwork } from '../../shared/api/types.ts';
import { enterNetwork, networkAddress } from '../../shared/fleet/networkAddress.ts';

/** Whether the rotation is paused. It is kept outside React, so that it persists when another network is shown. */
let isHeld = false;

/**
 * Shows one network after the other. The space bar pauses, the arrow keys go to the next and the previous one.
 *
 * @returns whether it is paused
 */
export function useTurns(networks: readonly ListedNetwork[], everyMs: number | null): boolean {
  const [isPaused, setPaused] = useState(isHeld);
  const go = useEffectEvent((step: 1 | -1) => {
    const at = networks.findIndex(({ path }) => path === networkAddress());
    const next = networks[(at + step + networks.length) % networks.length];
    if (next !== undefined && networks.length > 1) {
      enterNetwork(next.path, `/${window.location.search}`);
    }
  });
  useEffect(() => {
    if (isPaused || everyMs === null) {
      return undefined;
    }
    const timer = window.setInterval(() => go(1), everyMs);
    return () => window.clearInterval(timer);
  }, [isPaused, everyMs]);
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      if (event.key === ' ') {
        event.preventDefault();
        isHeld = !isHeld;
        setPaused(isHeld);
      } else if (event.key === 'ArrowRight' || event.key === 'ArrowLeft') {
        go(event.key === 'ArrowRight' ? 1 : -1);
      }
    };
    document.addEventListener('keydown', press);
    return () => document.removeEventListener('keydown', press);
  }, []);
  return isPaused;
}

import type { GraphOptions } from '@antv/g6';

export const FONT =
  'system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", "Liberation Sans", "DejaVu Sans", sans-serif';

/** Options that all graphs share: no layout, no animation, and no draggable elements. */
export const STILL = {
  animation: false,
  autoResize: false,
  zoomRange: [0.05, 2.5],
  padding: 14,
  background: 'transparent',
  // Dragging also starts on boxes and lines, because a large graph has little background.
  behaviors: [{ type: 'drag-canvas', enable: true }],
} satisfies GraphOptions;

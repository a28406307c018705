/** Events that announce that an API response has changed. They carry no data. */
export const NOTICES = ['nodes', 'alerts', 'metrics', 'statistics', 'health', 'incidents'] as const;
export type Notice = (typeof NOTICES)[number];
/** The events that a listener may request. */
export const LIVE_EVENTS = ['trace', 'block', ...NOTICES, 'store'] as const;
export type LiveEvent = (typeof LIVE_EVENTS)[number];

import { redact } from './redaction.ts';

/**
 * Shortens an error message. First shortens long IDs, then omits the middle, because Go appends the cause at the end (`outer: inner`).
 */
export function excerptOf(error: string, maxLength: number): string {
  if (error.length <= maxLength) {
    return error;
  }
  // A cut could separate a secret from the name by which it is found.
  const text = redact(error).replaceAll(LONG_ID, '$1…');
  if (text.length <= maxLength) {
    return text;
  }
  const window = text.slice(-Math.floor(maxLength * END_SHARE));
  // If possible, the kept tail starts at the beginning of a nested message.
  const start = window.indexOf(': ') + 2;
  const end = window.slice(start >= 2 && start < window.length / 2 ? start : 0).replace(/^[\udc00-\udfff]/, '');
  return `${text.slice(0, maxLength - end.length - 1).replace(/[\ud800-\udbff]$/, '')}…${end}`;
}

/** Transaction IDs, package IDs and hashes. Fabric's own logs also shorten them to 8 characters. */
const LONG_ID = /\b([0-9a-f]{8})[0-9a-f]{24,}\b/g;
const END_SHARE = 0.6;

import { hash } from 'node:crypto';

const MAX_LENGTH = 238;
const PART_LENGTH = 50;

/**
 * The database of a namespace (`namespaces.ts`), named as a Go peer names it. CouchDB allows neither capitals nor dots, and only so many
 * characters.
 * @param channel with the peer's prefix, if it has one
 */
export function namespaceDatabase(channel: string, namespace: string): string {
  const escaped = namespace.replaceAll(/[A-Z]/g, (capital) => `$${capital.toLowerCase()}`);
  const whole = `${channel}_${escaped}`;
  if (whole.length <= MAX_LENGTH) {
    return withoutDots(whole);
  }
  const parts = escaped.split('$$').map(shortened);
  const kept = parts.length === 2 ? parts.join('$$') : parts[0];
  return withoutDots(`${shortened(channel)}_${kept}(${hash('sha256', `${channel}_${namespace}`)})`);
}

/** The database with a channel's savepoint and its list of namespaces. Unless shortened, its name equals the empty namespace's. */
export function metadataDatabase(channel: string): string {
  return withoutDots(
    channel.length < MAX_LENGTH ? `${channel}_` : `${shortened(channel)}(${hash('sha256', channel)})_`,
  );
}

const shortened = (part: string): string => part.slice(0, PART_LENGTH);
const withoutDots = (name: string): string => name.replaceAll('.', '$');

import { randomBytes } from 'node:crypto';
import { chownSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Writes the token with which Prometheus reads FTL's metrics to one file for each of the two services. An existing token is kept.
 *
 * @param folder contains a subfolder for each service
 * @param owner the user ID that owns FTL's file. Prometheus runs as another user, and no other service can see its folder.
 */
export function makeMetricsToken(folder: string, owner: number | undefined): void {
  const own = join(folder, 'ftl', 'metrics-token');
  const token = existsSync(own) ? readFileSync(own, 'utf8') : randomBytes(32).toString('hex');
  mkdirSync(join(folder, 'prometheus'), { recursive: true });
  writeFileSync(own, token, { mode: 0o600 });
  writeFileSync(join(folder, 'prometheus', 'ftl-token'), token, { mode: 0o644 });
  if (owner !== undefined) {
    chownSync(own, owner, owner);
  }
}

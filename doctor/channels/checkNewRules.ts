import { CURRENT_RULES, olderVerdictText } from '#fabric/validation/ruleSets.ts';
import { isAtLeast, isExact } from '#trace/releases/release.ts';
import type { Findings, Severity } from '../findings.ts';
import type { Server } from '../tls/server.ts';
import { type Channel, howToChange } from './channel.ts';

/**
 * Reports a configuration that only older releases accept.
 * @param proven the severity of a flaw that stops the channel
 */
export function checkNewRules(
  channel: Channel,
  servers: readonly Server[],
  proven: Severity,
  findings: Findings,
): void {
  const { file, title, refusal } = channel;
  if (refusal === undefined) {
    return;
  }
  // An image with the tag `3.1` may have been pulled before that release.
  const releases = servers.map(({ node }) => node?.source.release).filter(isExact);
  const isRefused = releases.some((release) => isAtLeast(release, CURRENT_RULES));
  findings.add(isRefused ? proven : 'warning', {
    code: 'channel_invalid',
    file,
    problem: `The configuration of ${title} is ${olderVerdictText('accepted', 'refuses it', refusal)}.`,
    fix: `Correct this part while the nodes run an older release: ${howToChange(channel)}.`,
  });
}

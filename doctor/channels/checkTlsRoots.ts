import { join } from 'node:path';
import { errorIf, shown } from '../findings.ts';
import type { Inspection } from '../inspection.ts';
import type { Server } from '../tls/server.ts';
import { distrust, tlsAuthoritiesOf, isLeftOver } from '../tls/trust.ts';
import { type Defined, definedIn, howToChange, isInUse } from './channel.ts';

/** Nodes trust the TLS CAs of all organisations in a section of the channel. */
export function checkTlsRoots(
  { findings, now }: Inspection,
  { tls, kind, node }: Server,
  accepted: readonly Defined[],
): void {
  if (tls === null || findings.hasError(tls.file)) {
    return;
  }
  const refusals = accepted.map(({ channel, mspId, folder, msp }) => {
    const trusted = definedIn([channel])
      .filter((one) => one.kind === kind || one.mspId === mspId)
      .flatMap((one) => tlsAuthoritiesOf(one.msp));
    return {
      channel,
      mspId,
      folder,
      hasNone: msp.tlsRoots.length === 0,
      reason: distrust(tls.certificates, trusted, now),
    };
  });
  if (refusals.every(({ reason }) => reason !== null)) {
    const { channel, mspId, folder, hasNone, reason } = refusals[0]!;
    const definition = folder === null ? channel.file : join(folder, 'tlscacerts');
    if (folder === null || !findings.hasErrorBelow(definition)) {
      // Without the node's settings, TLS may be off.
      findings.add(errorIf(node !== null && isInUse(channel)), {
        code: 'tls_untrusted',
        file: hasNone ? definition : tls.file,
        problem: hasNone
          ? `${mspId} has no TLS CA in ${channel.title}, so other nodes do not trust its nodes.`
          : `The TLS CAs of ${mspId} in ${channel.title} (${shown(definition)}) do not verify this certificate: ${reason}.`,
        isLeftOver: !hasNone && isLeftOver(reason),
        fix: `Use a TLS CA that is in the organisation's tlscacerts. If you add one, ${howToChange(channel)}.`,
        related: hasNone ? [channel.file] : [definition],
      });
    }
  }
}

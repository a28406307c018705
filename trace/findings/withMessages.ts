import { messageOf } from '../texts/render.ts';
import type { BareFinding, BareTrace, Finding, Trace } from '../trace.ts';
import { type CauseCatalogue, explained } from './explanation.ts';

/** Returns the trace with its texts rendered as sentences. */
export function withMessages(trace: BareTrace, catalogue: CauseCatalogue): Trace {
  const findings = trace.findings.map((finding) => withMessage({ ...finding, text: explained(finding, catalogue) }));
  return { ...trace, policy: withReason(trace.policy), findings };
}

export function withReason(policy: BareTrace['policy']): Trace['policy'] {
  const reason = policy.text && messageOf(policy.text);
  return { ...policy, reason: reason?.message ?? null, ...(reason && { translations: reason.translations }) };
}

export function withMessage({ code, severity, text, records, identities }: Omit<BareFinding, 'errors'>): Finding {
  return { code, severity, ...messageOf(text), text, records, ...(identities && { identities }) };
}

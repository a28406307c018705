import { whyApplied } from '../policies/whyApplied.ts';
import { messageOf } from '../texts/render.ts';
import type { AppliedPolicy, BareAppliedPolicy, BareFinding, BareTrace, Finding, Trace } from '../trace.ts';
import { type CauseCatalogue, explained } from './explanation.ts';

/** Returns the trace with its texts rendered as sentences. */
export function withMessages(trace: BareTrace, catalogue: CauseCatalogue): Trace {
  const findings = trace.findings.map((finding) => withMessage({ ...finding, text: explained(finding, catalogue) }));
  return { ...trace, policy: withReason(trace.policy), findings };
}

export function withReason({ applied, ...policy }: BareTrace['policy']): Trace['policy'] {
  const reason = policy.text && messageOf(policy.text);
  return {
    ...policy,
    reason: reason?.message ?? null,
    ...(reason && { translations: reason.translations }),
    ...(applied && { applied: applied.map(withWhy) }),
  };
}

export function withWhy(policy: BareAppliedPolicy): AppliedPolicy {
  const { message, translations } = messageOf(whyApplied(policy));
  return { ...policy, reason: message, translations };
}

export function withMessage({ code, severity, text, records, identities }: Omit<BareFinding, 'errors'>): Finding {
  return { code, severity, ...messageOf(text), text, records, ...(identities && { identities }) };
}

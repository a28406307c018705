import { useRules } from '../shared/api/rules.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { RuleCounts } from '../shared/rules/ruleCounts.tsx';
import { findingsTexts } from './texts.ts';

/** Leads to the findings of own rules. It is absent while the user sees no rule. */
export function RulesSection() {
  const text = findingsTexts.useText();
  const list = useRules();
  const rules = list.data?.items ?? [];
  return rules.length === 0 && !list.isError ? null : (
    <section aria-labelledby="h-of-rules">
      <h2 id="h-of-rules">{text('ofRules')}</h2>
      {list.isError && <InlineError error={list.error} onRetry={() => void list.refetch()} />}
      {rules.length > 0 && <RuleCounts rules={rules} />}
    </section>
  );
}

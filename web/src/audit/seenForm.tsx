import { Checkbox, Input } from 'antd';
import { useState } from 'react';
import type { RegisterKind } from '../shared/api/types.ts';
import { isoOf } from '../shared/model/time.ts';
import { readTime } from '../shared/model/timeZone.ts';
import type { FormProps } from './addForm.tsx';
import { DecisionForm } from './decisionFields.tsx';
import { REGISTER_KINDS } from './model/registerItem.ts';
import { auditTexts } from './texts.ts';

/** Registers everything that was seen until now, or until a chosen time. */
export function SeenForm({ register: { needsName, unregistered }, onClose }: FormProps) {
  const text = auditTexts.useText();
  const [kinds, setKinds] = useState<readonly RegisterKind[]>(['organization', 'identity', 'chaincode']);
  const [until, setUntil] = useState('');
  const limit = readTime(until) ?? Infinity;
  const chosen = unregistered.filter(
    ({ kind, removed, firstSeenAt }) =>
      kinds.includes(kind) && removed === null && firstSeenAt !== null && Date.parse(firstSeenAt) <= limit,
  );
  return (
    <DecisionForm
      needsName={needsName}
      action={text('preview', { count: chosen.length })}
      isDisabled={chosen.length === 0}
      onClose={onClose}
      updateOf={(decision) => ({
        what: 'addSeen',
        kinds,
        ...(limit !== Infinity && { until: isoOf(limit) }),
        ...decision,
      })}
    >
      <div className="audit-fields">
        <Checkbox.Group
          aria-label={text('kinds')}
          value={[...kinds]}
          onChange={setKinds}
          options={REGISTER_KINDS.map((value) => ({ value, label: text(value) }))}
        />
        <label>
          {text('until')}
          <Input type="datetime-local" value={until} onChange={({ target }) => setUntil(target.value)} />
        </label>
      </div>
      <p className="muted">{text('untilPlain')}</p>
    </DecisionForm>
  );
}

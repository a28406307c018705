import { Button, Modal } from 'antd';
import { useState } from 'react';
import { useNavigate } from 'react-router';
import type { Entry } from '../../shared/api/worthALook.ts';
import { useReturnedFocus } from '../../shared/decisions/useReturnedFocus.ts';
import { useMayOperate } from '../../shared/session/useSession.ts';
import { inWords, ruleFormPath } from './entryWords.ts';
import { entryTexts } from './texts.ts';

/** Opens the form for a rule with an exact draft of the entry. Before any other draft, it says what that draft selects. */
export function RuleButton({ entry }: { readonly entry: Entry }) {
  const text = entryTexts.useText();
  const [navigate, mayOperate] = [useNavigate(), useMayOperate()];
  const [isWarning, setWarning] = useState(false);
  const button = useReturnedFocus(isWarning);
  const drafts = entry.reports.filter(({ rule }) => rule !== null);
  const { rule, ruleWarning } = drafts.find((one) => one.ruleWarning === null) ?? drafts[0] ?? {};
  if (!mayOperate || !rule) {
    return null;
  }
  const open = () => void navigate(ruleFormPath(rule));
  return (
    <>
      <Button ref={button} size="small" onClick={ruleWarning ? () => setWarning(true) : open}>
        {text('makeRule')}
      </Button>
      {isWarning && ruleWarning && (
        <Modal
          open
          title={text('makeRule')}
          okText={text('openDraft')}
          cancelText={text('cancel')}
          closable={false}
          onOk={open}
          onCancel={() => setWarning(false)}
        >
          <p>{inWords(ruleWarning)}</p>
        </Modal>
      )}
    </>
  );
}

import { Button } from 'antd';
import { accountTexts } from './texts.ts';

interface Props {
  readonly question: string;
  readonly action: string;
  readonly isPending: boolean;
  readonly onYes: () => void;
  readonly onNo: () => void;
}

/** Asks for confirmation before a destructive action. */
export function Sure({ question, action, isPending, onYes, onNo }: Props) {
  const text = accountTexts.useText();
  return (
    <fieldset className="account-sure">
      <legend>{question}</legend>
      <div className="account-actions">
        <Button danger type="primary" loading={isPending} onClick={onYes}>
          {action}
        </Button>
        <Button onClick={onNo}>{text('cancel')}</Button>
      </div>
    </fieldset>
  );
}

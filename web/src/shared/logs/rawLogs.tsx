import { useState } from 'react';
import { loadedLater } from '../parts/loadedLater.tsx';
import { useSession } from '../session/useSession.ts';
import type { LogSubject } from './useLogLines.ts';
import { logTexts } from './texts.ts';

const LogView = loadedLater(async () => (await import('./logView.tsx')).LogView);

/** Sends no request until it is opened, because each read and each refusal is an entry in the audit trail. */
export function RawLogs({ title, ...subject }: LogSubject & { readonly title?: string }) {
  const text = logTexts.useText();
  const [isOpen, setOpen] = useState(false);
  const isAllowed = useSession().data?.rawLogs === true;
  return (
    <details className="panel pad" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <b>{title ?? text('title')}</b>
      </summary>
      {isOpen &&
        (isAllowed ? (
          <LogView key={subject.txId ?? subject.at} {...subject} />
        ) : (
          <p className="muted">{text('noRight')}</p>
        ))}
    </details>
  );
}

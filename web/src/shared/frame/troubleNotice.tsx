import { Alert } from 'antd';
import { useServerHealth, useStoreFault } from '../api/health.ts';
import { serverText } from '../model/serverText.ts';
import { ErrorAlert } from '../parts/errorAlert.tsx';
import { frameTexts } from './texts.ts';

/** Problems that do not keep records from being collected and shown. */
const HARMLESS_TO_DATA: ReadonlySet<string> = new Set([
  'audit-trail',
  'configuration',
  'contents-mask',
  'evidence-key',
  'new-network',
  'otlp-export',
  'sign-in',
  'tls',
]);

/** These notices do not mean that FTL is faulty. A mask may be correct, and its field just rare. */
const NOTICES = new Set(['configuration', 'contents-mask', 'evidence-key', 'genesis-block', 'new-network']);

/** Shown on every page while FTL itself is unhealthy or no longer responds, because the latest data may be missing. */
export function TroubleNotice() {
  const text = frameTexts.useText();
  const { troubles, isGone } = useServerHealth();
  const storeFault = useStoreFault();
  // The health check comes later, but it may know the reason.
  if (isGone || !(storeFault === null || troubles.some(({ component }) => component === 'store'))) {
    return (
      <ErrorAlert>
        <b>{text(isGone ? 'gone' : storeFault === 'timeout' ? 'storeTimeout' : 'storeError')}</b>{' '}
        <span>{text('outdated')}</span>
      </ErrorAlert>
    );
  }
  if (troubles.length === 0) {
    return null;
  }
  const reasons = troubles.map(
    ({ component, reason, translations }) => `${component}: ${serverText(reason, translations).text}`,
  );
  if (troubles.every(({ component }) => NOTICES.has(component))) {
    return (
      <Alert
        className="inline-error"
        type={troubles.every(({ component }) => component === 'new-network') ? 'info' : 'warning'}
        showIcon
        closable
        title={text('troublesOnly', { troubles: reasons.join('; ') })}
      />
    );
  }
  const isComplete = troubles.every(({ component }) => HARMLESS_TO_DATA.has(component));
  return (
    <ErrorAlert>
      <b>{text('unhealthy')}</b>{' '}
      <span>{text(isComplete ? 'troublesOnly' : 'troubles', { troubles: reasons.join('; ') })}</span>
    </ErrorAlert>
  );
}

import type { Trace } from '../../shared/api/types.ts';
import { formatDuration } from '../../shared/model/time.ts';
import { userText } from '../../shared/model/userText.ts';
import { spanTexts } from './texts.ts';
import { NamedText } from '../../shared/names/namedText.tsx';

/** What the application says about its own calls to the gateway. */
export function ReportedCalls({ report }: { readonly report: NonNullable<Trace['application']> }) {
  const text = spanTexts.useText();
  const named = (name: string | null) => (name === null ? text('unknownName') : userText(name));
  const values = {
    creator: named(report.creator),
    called: `${named(report.chaincode)}.${named(report.function)}`,
    duration: formatDuration(report.waitedUs),
  };
  return (
    <div className="reported-calls pad">
      <p>{report.isContradicted ? text('contradicted') : text('calledAndWaited', values)}</p>
      <ul>
        {report.calls.map(({ record, operation, address, gateway, durationUs, status, code, error, details }) => (
          <li key={record}>
            {text(operation)} → {userText(gateway ?? address)} · {formatDuration(durationUs)} ·{' '}
            <b className={status === 'OK' && (code ?? 'VALID') === 'VALID' ? '' : 'bad-text'}>
              {userText(code ?? status)}
            </b>{' '}
            <NamedText text={error ?? ''} />
            {[...new Set(details.map((one) => `${one.address} (${one.msp}): ${one.message}`))].map((line) => (
              <div key={line}>
                <NamedText text={line} />
              </div>
            ))}
          </li>
        ))}
      </ul>
      <p className="muted">{text('claims')}</p>
    </div>
  );
}

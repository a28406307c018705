import type { Answer } from '../api/types.ts';
import { serverText } from '../model/serverText.ts';
import { settingsTexts } from './texts.ts';
import './settings.css';

type Warning = Answer<'getSettings'>['groups'][number]['columns'][number]['warnings'][number];

const said = ({ message, translations }: Omit<Warning, 'details'>): string => serverText(message, translations).text;

/** What is known against releases. Each warning is shown once, with its fixes folded. */
export function ReleaseWarnings({ warnings }: { readonly warnings: readonly Warning[] }) {
  const text = settingsTexts.useText();
  return [...new Map(warnings.map((one) => [one.message, one])).values()].map((warning) =>
    warning.details.length === 0 ? (
      <p key={warning.message} className="release-warning">{`⚠ ${said(warning)}`}</p>
    ) : (
      <details key={warning.message} className="release-details">
        <summary className="release-warning">{`⚠ ${said(warning)}`}</summary>
        <ul>
          {warning.details.map((one) => (
            <li key={one.message}>
              {said(one)} <span className="muted">{text(one.kind)}</span>
            </li>
          ))}
        </ul>
      </details>
    ),
  );
}

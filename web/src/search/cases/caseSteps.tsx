import type { CaseStep, Occurrence } from '#ledger/cases/answers.ts';
import { excerptLabel, organizationOf, partText } from '#ledger/cases/caseText.ts';
import { useWording } from '../../shared/i18n/i18n.ts';
import { commonName } from '../../shared/model/names.ts';
import { formatDateTime } from '../../shared/model/time.ts';
import { userText } from '../../shared/model/userText.ts';
import { IdentityLink } from '../../shared/parts/identityLink.tsx';
import { KeyLink, KeyText } from '../../shared/parts/keyLink.tsx';
import '../../shared/parts/plainTable.css';
import { TraceLink } from '../../shared/parts/transactionCells.tsx';
import { callOf, outcomeNote, stepKey } from './stepWords.ts';
import { caseTexts } from './texts.ts';

const COLUMNS = ['number', 'time', 'signer', 'call', 'figures', 'where', 'transaction'] as const;

/** The steps of a file, with the numbers that they have in the picture. */
export function CaseSteps({ steps }: { readonly steps: readonly CaseStep[] }) {
  const text = caseTexts.useText();
  return (
    <table className="stacking-table case-steps">
      <thead>
        <tr>
          {COLUMNS.map((name) => (
            <th key={name} scope="col">
              {text(name)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {steps.map((step, n) => (
          <tr key={stepKey(step)} className={step.isUnchanged && 'muted'}>
            <td>{n + 1}</td>
            <td>{formatDateTime(step.time)}</td>
            <td>
              {step.signer !== null && (
                <IdentityLink id={step.signer}>{userText(commonName(step.signer))}</IdentityLink>
              )}
              <div className="muted">{userText(organizationOf(step) ?? '')}</div>
            </td>
            <td>
              <bdi>{userText(callOf(step))}</bdi>
              <div className={step.code === 'VALID' ? undefined : 'case-invalid'}>{outcomeNote(step)}</div>
            </td>
            <td>
              <Figures step={step} />
            </td>
            <td data-label={text('where')}>
              {step.occurrences.map((one) => (
                <Place key={JSON.stringify(one)} step={step} occurrence={one} />
              ))}
              {step.moreOccurrences !== undefined && text('moreOccurrences', { count: step.moreOccurrences })}
            </td>
            <td>
              <TraceLink of={step} />
              <div className="muted">{userText(text('block', { channel: step.channel, block: step.block }))}</div>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** A key is named only if the figures are of several records. */
function Figures({ step }: { readonly step: CaseStep }) {
  const byKey = Map.groupBy(step.figures ?? [], ({ key }) => key);
  return Array.from(byKey, ([key, figures]) => (
    <div key={key}>
      {byKey.size > 1 && (
        <div className="muted case-record">
          <KeyText name={key} isPassive isShort />
        </div>
      )}
      {figures.map(({ field, text }) => (
        <div key={field}>
          <bdi className="muted">{userText(field)}</bdi> <bdi>{userText(text)}</bdi>
        </div>
      ))}
    </div>
  ));
}

function Place({ step, occurrence }: { readonly step: CaseStep; readonly occurrence: Occurrence }) {
  const { language } = useWording();
  const { part, name, chaincode, field, text } = occurrence;
  return (
    <div>
      <span className="muted">{partText(occurrence, step.code)[language]}</span>{' '}
      {chaincode === undefined || part === 'privateKey' ? (
        <bdi>{userText(name)}</bdi>
      ) : (
        <KeyLink channel={step.channel} namespace={chaincode} name={name} />
      )}
      {field && <bdi>{` › ${userText(field)}`}</bdi>}
      {text && <bdi className="muted">{`: ${userText(excerptLabel(text))}`}</bdi>}
    </div>
  );
}

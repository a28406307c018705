import type { LineageEvidence, LineageLink } from '#ledger/lineage/answers.ts';
import { reasonText } from '#ledger/lineage/lineageText.ts';
import { ruleExample, ruleTitle } from '#ledger/lineage/ruleTexts.ts';
import { SAME_KEY, SAME_TRANSACTION } from '#ledger/lineage/unnamedLinks.ts';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { useWording } from '../../shared/i18n/i18n.ts';
import { userText } from '../../shared/model/userText.ts';
import { KeyText } from '../../shared/parts/keyLink.tsx';
import { TraceLink } from '../../shared/parts/transactionCells.tsx';
import { useLineageAddress } from './lineageQueries.ts';
import { FieldName, RecordLink } from './recordParts.tsx';
import { lineageTexts } from './texts.ts';

/** What a link rests on: the field, the transaction, and what that transaction did with the named record. */
export function LinkEvidence({ of }: { readonly of: LineageEvidence & Partial<Pick<LineageLink, 'quantity'>> }) {
  const text = lineageTexts.useText();
  const { language } = useWording();
  const { channel } = useLineageAddress().query;
  const { namedBy, named, place, txId, block, isRead, effect, quantity, rule } = of;
  const names = {
    by: <RecordLink name={namedBy} />,
    named: <RecordLink name={named} />,
    place: <FieldName name={place} />,
  };
  const wrote = isRead === null ? 'wroteUnknown' : isRead ? 'wroteAndRead' : 'wroteUnread';
  const tx = <TraceLink of={{ channel, txId }} />;
  const unnamed = place === SAME_TRANSACTION ? 'sameTransaction' : place === SAME_KEY ? 'sameKey' : null;
  return (
    <p>
      {unnamed ? (
        lineageTexts.rich(unnamed, { ...names, tx }, { block })
      ) : (
        <>
          {lineageTexts.rich('names', names)}{' '}
          {lineageTexts.rich(wrote, { tx, named: <KeyText name={named} /> }, { block })}
        </>
      )}{' '}
      {effect !== 'none' && text(`effect_${effect}`)}{' '}
      {quantity &&
        text(`quantity_${quantity.source}`, {
          amount: formatDecimal(quantity.amount),
          field: userText(quantity.field),
        })}{' '}
      <span className="muted" title={text('ruleExample', { example: ruleExample(rule)[language] })}>
        {rule === 'chosen' ? reasonText(rule)[language] : text('decidedBy', { rule: ruleTitle(rule)[language] })}
      </span>
    </p>
  );
}

/** A React key for a link or a reference. */
export const evidenceKey = (evidence: LineageEvidence): string => JSON.stringify(evidence);

import { Select } from 'antd';
import type { LinkingField } from '#ledger/lineage/answers.ts';
import { meaningText, reasonText } from '#ledger/lineage/lineageText.ts';
import { ruleExample, ruleTitle } from '#ledger/lineage/ruleTexts.ts';
import type { LineagePage } from '../../../../server/lineage/schemas.ts';
import { useWording } from '../../shared/i18n/i18n.ts';
import { formatCount } from '../../shared/model/countWords.ts';
import { userText } from '../../shared/model/userText.ts';
import { shownName } from '../../shared/names/longNames.tsx';
import { TableHead } from '../../shared/parts/tableHead.tsx';
import { useChooseFields } from './lineageQueries.ts';
import { LINK_PARTS, type LinkPart, partOf, withMeaning } from './model/choice.ts';
import { FieldName } from './recordParts.tsx';
import { lineageTexts } from './texts.ts';

const COLUMNS = ['field', 'namedKinds', 'meaning', 'why'] as const;

/** Lets the user overrule FTL's judgement of each field. The page shows the result at once. */
export function FieldChoice({ lineage }: { readonly lineage: LineagePage }) {
  const text = lineageTexts.useText();
  const { language } = useWording();
  const choose = useChooseFields();
  const { choice, linkingFields } = lineage;
  const records = [lineage.record ?? [], lineage.madeFrom, lineage.wentInto].flat();
  const names = [...new Set(records.flatMap(({ fields }) => fields.map(([name]) => name)))];
  const meaningsOf = (field: LinkingField) => [
    {
      value: 'automatic' as const,
      label: partOf(choice, field)
        ? text('automatic')
        : text('automaticAs', { meaning: meaningText(field.meaning)[language] }),
    },
    ...LINK_PARTS.map((value) => ({
      value,
      label: meaningText(value === 'references' ? 'reference' : value)[language],
    })),
  ];
  return (
    <section className="lineage-choice" aria-label={text('chooseFields')}>
      <div className="lineage-choice-fields">
        <table className="stacking-table">
          <TableHead columns={COLUMNS} text={text} />
          <tbody>
            {linkingFields.map((field) => (
              <tr key={field.id}>
                <td>
                  <FieldName name={field.id} />
                </td>
                <td data-label={text('namedKinds')}>
                  {field.namedKinds.map((kind) => shownName(kind)).join(', ')}{' '}
                  <span className="muted">
                    {text('linkCount', { count: field.count, number: formatCount(field.count) })}
                  </span>
                </td>
                <td>
                  <Select<LinkPart | 'automatic'>
                    aria-label={text('meaningOf', { field: userText(field.id) })}
                    value={partOf(choice, field) ?? 'automatic'}
                    options={meaningsOf(field)}
                    onChange={(part) => choose(withMeaning(lineage, field.id, part === 'automatic' ? null : part))}
                  />
                </td>
                <td className="muted">
                  {field.rule === 'chosen' ? (
                    reasonText(field.reason)[language]
                  ) : (
                    <details>
                      <summary>
                        {text('rule', { rule: ruleTitle(field.rule)[language] })} {reasonText(field.reason)[language]}
                      </summary>
                      {text('ruleExample', { example: ruleExample(field.rule)[language] })}
                    </details>
                  )}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <div className="pages">
        {(['holder', 'quantity'] as const).map((part) => (
          <span key={part}>
            <label htmlFor={`lineage-${part}`}>{text(part)}</label>{' '}
            <Select<string[]>
              id={`lineage-${part}`}
              mode="multiple"
              placeholder={text('automatic')}
              value={choice[part] ?? []}
              options={names.map((value) => ({ value, label: shownName(value) }))}
              onChange={(chosen) => choose({ ...choice, [part]: chosen })}
            />
          </span>
        ))}
      </div>
    </section>
  );
}

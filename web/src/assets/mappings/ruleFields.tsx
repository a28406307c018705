import type { Field, HoldingRule, MappingRules, TransferRule } from '#ledger/assets/mapping.ts';
import type { MappingSource, SourceField } from '#ledger/assets/mappingSources.ts';
import { keyed } from '../../shared/assets/transferParts.tsx';
import { userText } from '../../shared/model/userText.ts';
import { fieldsOf, sourcesWithAccount, withCondition } from './draft.ts';
import { DebitSelect, FieldSelect, WhereSelect } from './fieldSelect.tsx';
import { mappingTexts } from '../../shared/mappings/texts.ts';

interface Props {
  readonly rules: MappingRules;
  readonly sources: readonly MappingSource[];
  readonly onChange: (rules: MappingRules) => void;
}

/** A list of real fields for each setting of each rule. */
export function RuleFields({ rules, sources, onChange }: Props) {
  const text = mappingTexts.useText();
  const { holdings, transfers = [] } = rules;
  const isItems = rules.kind === 'items';
  const isSeveral = transfers.length + Number(holdings !== undefined) > 1;
  return (
    <>
      {holdings !== undefined && (
        <fieldset className="mapping-fields">
          {isSeveral && <legend>{text('holdingsRule')}</legend>}
          <HoldingFields
            rule={holdings}
            fields={fieldsOf(holdings, sources)}
            isItems={isItems}
            onChange={(next) => onChange({ ...rules, holdings: next })}
          />
          <WhereSelect
            value={holdings.where}
            fields={fieldsOf(holdings, sourcesWithAccount(holdings, sources))}
            onChange={(where) => onChange({ ...rules, holdings: withCondition(holdings, where, sources) })}
          />
        </fieldset>
      )}
      {keyed(transfers).map(({ item, key }) => (
        <fieldset key={key} className="mapping-fields">
          {isSeveral && (
            <legend>
              {userText(text('transfersRule', { source: item.event ?? item.function ?? item.objectType ?? '' }))}
            </legend>
          )}
          <TransferFields
            rule={item}
            fields={fieldsOf(item, sources)}
            isItems={isItems}
            onChange={(next) => onChange({ ...rules, transfers: transfers.with(key, next) })}
          />
          {item.event === undefined && item.function === undefined && (
            <WhereSelect
              value={item.where}
              fields={fieldsOf(item, sourcesWithAccount(item, sources))}
              onChange={(where) =>
                onChange({ ...rules, transfers: transfers.with(key, withCondition(item, where, sources)) })
              }
            />
          )}
        </fieldset>
      ))}
    </>
  );
}

interface RuleProps<Rule> {
  readonly rule: Rule;
  readonly fields: readonly SourceField[];
  readonly isItems: boolean;
  readonly onChange: (rule: Rule) => void;
}

function HoldingFields(props: RuleProps<HoldingRule>) {
  const { rule, fields, isItems, onChange } = props;
  const setting = isItems ? 'owner' : 'account';
  return (
    <>
      <FieldSelect
        setting={setting}
        value={rule.account}
        fields={fields}
        onChange={(account = []) => onChange({ ...rule, account })}
      />
      <FieldSelect
        setting="orElse"
        optional="orElse"
        value={rule.orElse}
        fields={fields}
        onChange={(orElse) => onChange({ ...rule, orElse })}
      />
      <AssetFields {...props} />
      {!isItems && (
        <DebitSelect value={rule.debit} fields={fields} onChange={(debit) => onChange({ ...rule, debit })} />
      )}
    </>
  );
}

function TransferFields(props: RuleProps<TransferRule>) {
  const { rule, fields, onChange } = props;
  return (
    <>
      {(['from', 'to'] as const).map((party) => (
        <FieldSelect
          key={party}
          setting={party}
          // One party must stay.
          optional={rule[party === 'from' ? 'to' : 'from'] === undefined ? undefined : party}
          value={rule[party]}
          fields={fields}
          onChange={(field) => onChange({ ...rule, [party]: field })}
        />
      ))}
      <AssetFields {...props} />
    </>
  );
}

function AssetFields<Rule extends HoldingRule | TransferRule>({ rule, fields, isItems, onChange }: RuleProps<Rule>) {
  const key = fields.find(({ name }) => name === 'key');
  const changeAsset = (asset: Field | undefined) => onChange({ ...rule, asset });
  if (isItems) {
    const names = key === undefined ? fields : [{ ...key, name: 'item' }, ...fields];
    return <FieldSelect setting="item" value={rule.asset} fields={names} onChange={changeAsset} />;
  }
  return (
    <>
      <FieldSelect
        setting="amount"
        value={rule.amount}
        fields={fields.filter(({ type }) => type !== 'text')}
        onChange={(amount) => onChange({ ...rule, amount })}
      />
      <FieldSelect setting="asset" optional="asset" value={rule.asset} fields={fields} onChange={changeAsset} />
    </>
  );
}

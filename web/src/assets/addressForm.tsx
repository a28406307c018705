import { Button, Input } from 'antd';
import { useSearchParams } from 'react-router';
import { PlainForm } from '../shared/parts/plainForm.tsx';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import type { TextName } from './assetParts.tsx';
import { assetTexts } from './texts.ts';

const BLOCK = String.raw`\d{1,10}`;
/** Commas must separate thousands, so that `2,5` is refused instead of being read as 25. */
const AMOUNT = String.raw`-?(\d+|\d{1,3}(,\d{3})+)(\.\d+)?`;

interface Field {
  readonly label: TextName;
  readonly pattern?: string;
  readonly hint?: TextName;
}

/** The parameters of the address that users can type. */
const FIELDS = {
  asset: { label: 'asset' },
  firstBlock: { label: 'firstBlock', pattern: BLOCK },
  block: { label: 'lastBlock', pattern: BLOCK },
  min: { label: 'min', pattern: AMOUNT, hint: 'amountHint' },
  max: { label: 'max', pattern: AMOUNT, hint: 'amountHint' },
  party: { label: 'account', hint: 'nameHint' },
  name: { label: 'statementOf', hint: 'nameHint' },
} satisfies Record<string, Field>;

interface Props {
  /** A field that is `false` is left out. */
  readonly fields: readonly (keyof typeof FIELDS | false)[];
  readonly button: TextName;
}

/** A line of fields that are kept in the page's address, so that a copied link shows the same answer. */
export function AddressForm({ fields, button }: Props) {
  const text = assetTexts.useText();
  const [params] = useSearchParams();
  const put = usePutAddress('push');
  const names = fields.filter((name) => name !== false);
  return (
    <PlainForm
      className="address-form screen-only"
      onSubmit={(field) => put(Object.fromEntries(names.map((name) => [name, field(name) || null])))}
    >
      {names.map((name) => {
        const { label, pattern, hint }: Field = FIELDS[name];
        const value = params.get(name) ?? '';
        return (
          <label key={`${name} ${value}`}>
            {text(label)}
            <Input
              name={name}
              defaultValue={value}
              pattern={pattern}
              {...(hint && { [pattern === undefined ? 'placeholder' : 'title']: text(hint) })}
            />
          </label>
        );
      })}
      <Button htmlType="submit">{text(button)}</Button>
    </PlainForm>
  );
}

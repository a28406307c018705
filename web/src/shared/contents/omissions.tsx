import './omissions.css';
import type { Omission } from '#ledger/tables/omission.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import { useWording } from '../i18n/i18n.ts';
import { definePageTexts } from '../i18n/pageTexts.ts';

const texts = definePageTexts('omissions', { title: ['May be incomplete', '可能不完整'] });

/** Says why a table or a sum may be incomplete. Shows nothing for an exact answer. */
export function Omissions({ items }: { readonly items: readonly Omission[] }) {
  const t = texts.useText();
  const { language } = useWording();
  return items.length === 0 ? null : (
    <div className="omissions" role="note">
      <strong>{t('title')}</strong>
      <ul>
        {items.map((one) => (
          <li key={`${one.kind} ${one.count}`}>{omissionText(one)[language]}</li>
        ))}
      </ul>
    </div>
  );
}

import type { RecordLife } from '#ledger/lineage/answers.ts';
import { lifeText } from '#ledger/lineage/lineageText.ts';
import { useWording } from '../../shared/i18n/i18n.ts';
import { LinkButton } from '../../shared/parts/linkButton.tsx';
import { usePutAddress } from '../../shared/parts/usePutAddress.ts';
import { lineageTexts } from './texts.ts';

/** Says which of a key's records the lineage is about, and leads to the records before and after it. */
export function OtherLives({ life }: { readonly life: RecordLife }) {
  const text = lineageTexts.useText();
  const { language } = useWording();
  const put = usePutAddress();
  const open = (label: 'earlierRecord' | 'laterRecord', number: number) => (
    <LinkButton onClick={() => put({ life: String(number) })}>{text(label)}</LinkButton>
  );
  return (
    <p>
      {lifeText(life)[language]} {life.number > 1 && open('earlierRecord', life.number - 1)}{' '}
      {!life.isLast && open('laterRecord', life.number + 1)}
    </p>
  );
}

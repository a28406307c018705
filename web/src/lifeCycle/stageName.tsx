import type { Stage } from '#ledger/changes/answers.ts';
import { stageText } from '#ledger/changes/changeText.ts';
import { NO_CERTIFICATES, withNames } from '#ledger/names/withNames.ts';
import { renderIn } from '#trace/texts/render.ts';
import type { Language } from '#trace/texts/text.ts';
import { useWording } from '../shared/i18n/i18n.ts';
import { userText } from '../shared/model/userText.ts';
import { NamedText } from '../shared/names/namedText.tsx';

/** A stage as plain text, for titles and sentences. */
export function stageLabel(stage: Stage, field: string | null, language: Language): string {
  const text = stageText(stage, field);
  return typeof text === 'string' ? userText(withNames(text, NO_CERTIFICATES)) || '""' : renderIn(language, text);
}

/** FTL's own words are in italics, so that a value such as "deleted" cannot be taken for them. */
export function StageName({ stage, field }: { readonly stage: Stage; readonly field: string | null }) {
  const { language } = useWording();
  const text = stageText(stage, field);
  return typeof text === 'string' ? (
    <bdi>
      <NamedText text={text || '""'} isPassive />
    </bdi>
  ) : (
    <i>{renderIn(language, text)}</i>
  );
}

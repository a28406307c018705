import { Button, Select } from 'antd';
import type { LineageHead, LineageLink, LineageRecord } from '#ledger/lineage/answers.ts';
import { answerNames, guessedDescent, guessesIn, NO_FIELD } from '#ledger/lineage/guesses.ts';
import { meaningText } from '#ledger/lineage/lineageText.ts';
import type { Omission } from '#ledger/tables/omission.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import { useWording } from '../../shared/i18n/i18n.ts';
import { userText } from '../../shared/model/userText.ts';
import { shownName } from '../../shared/names/longNames.tsx';
import { Doubts } from '../../shared/parts/doubts.tsx';
import { InlineError } from '../../shared/parts/inlineError.tsx';
import { partsTexts } from '../../shared/parts/texts.ts';
import { type LinkPart, withMeaning } from './model/choice.ts';
import type { OpenField } from './model/openFields.ts';
import { recallTexts } from './recallTexts.ts';
import { FieldName, RecordLink } from './recordParts.tsx';
import { lineageTexts } from './texts.ts';
import { type ChoicePlace, useKeepChoice } from './useKeepChoice.ts';
import './recall.css';

/** These omissions concern all of a key's page, which lists them below the value. */
export const isAboutEvidence = ({ kind }: Omission): boolean => kind !== 'limit';

interface Props {
  readonly of: LineageHead & ChoicePlace;
  /** The records and links in view. Only the guesses about these are asked. */
  readonly records: readonly LineageRecord[];
  readonly links: readonly LineageLink[];
  readonly open?: readonly OpenField[];
  /** A further reason why records may be missing. */
  readonly gap?: string | false;
}

/** One line that opens: why records may be missing, and each question about a field with its answers. */
export function Caveats({ of, records, links, open, gap = false }: Props) {
  const text = recallTexts.useText();
  const parts = partsTexts.useText();
  const { language } = useWording();
  const { keep, isPending, error } = useKeepChoice(of);
  const { choice, linkingFields } = of;
  const settle = (ids: readonly string[], part: LinkPart, label: string) => (
    <Button
      key={part}
      size="small"
      disabled={isPending}
      onClick={() => keep(ids.reduce((next, id) => withMeaning({ choice: next, linkingFields }, id, part), choice))}
    >
      {label}
    </Button>
  );
  const descent = guessedDescent(links, linkingFields).map(({ id, meaning }) => (
    <span key={`descent ${id}`} className="lineage-question">
      <span>
        {recallTexts.rich(
          'guess_descent',
          { field: <FieldName name={id} /> },
          { meaning: meaningText(meaning)[language] },
        )}
      </span>
      {settle([id], meaning === 'madeFrom' ? meaning : 'wentInto', text('confirm'))}
      {settle([id], 'references', text('onlyReference'))}
    </span>
  ));
  const roles = guessesIn(records).map((guess) => {
    const { role, field, others } = guess;
    const answer = (name: string) =>
      keep({ ...choice, [role]: [...(choice[role] ?? []), ...answerNames(guess, name)] });
    return (
      <span key={`${role} ${field}`} className="lineage-question">
        <span>{recallTexts.rich(`guess_${role}`, { field: <FieldName name={field} /> })}</span>
        <Button
          size="small"
          disabled={isPending}
          aria-label={text(`confirm_${role}`, { field: userText(field) })}
          onClick={() => answer(field)}
        >
          {text('confirm')}
        </Button>
        <Select<string>
          size="small"
          disabled={isPending}
          value={null}
          popupMatchSelectWidth={false}
          placeholder={text('otherField')}
          aria-label={text('instead', { field: userText(field) })}
          options={[
            { value: NO_FIELD, label: text('noField') },
            ...others.map((value) => ({ value, label: shownName(value) })),
          ]}
          onChange={answer}
        />
      </span>
    );
  });
  const undecided = (open ?? []).map(({ name, ids, meanings, example }) => (
    <span key={`open ${name}`} className="lineage-question">
      <span>
        {lineageTexts.rich('undecided', { field: <FieldName name={name} />, example: <RecordLink name={example} /> })}
      </span>
      {meanings.map((one) => settle(ids, one, text('followAs', { meaning: meaningText(one)[language] })))}
      {settle(ids, 'references', text('onlyReference'))}
    </span>
  ));
  const gaps = [...new Set([...of.omissions.map((one) => omissionText(one)[language]), gap])].filter(Boolean);
  const questions = [...descent, ...roles, ...undecided];
  const unknown =
    of.unknownFields.length > 0 &&
    lineageTexts.text('unknownFields', { fields: userText(of.unknownFields.join(', ')) });
  const asked = questions.length + Number(unknown !== false);
  const title = [
    gaps.length > 0 && parts('mayBeMissing', { count: gaps.length }),
    asked > 0 && text('questions', { count: asked }),
  ];
  return (
    <>
      <Doubts title={title.filter(Boolean).join(' · ')} items={[...gaps, unknown, ...questions]} />
      {error !== null && <InlineError error={error} />}
    </>
  );
}

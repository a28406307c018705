import { unsearchedText } from '#ledger/related/relatedText.ts';
import type { RelatedRecords } from '#ledger/related/answers.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import type { KeyHistory } from '../shared/api/types.ts';
import { useWording } from '../shared/i18n/i18n.ts';
import { userText } from '../shared/model/userText.ts';
import { Doubts } from '../shared/parts/doubts.tsx';
import { GapMessage } from './historyTable.tsx';
import { isAboutEvidence } from './lineage/caveats.tsx';
import { useLineage } from './lineage/lineageQueries.ts';
import type { Gap } from './model/history.ts';
import { inWords, said } from './model/inWords.ts';
import { keyTexts } from './texts.ts';

interface Props {
  readonly history: KeyHistory;
  /** The gaps of the table, which may reach further back than `history`. */
  readonly listedGaps: readonly Gap[];
  readonly related: RelatedRecords | undefined;
}

/** Missing evidence affects a key's value, related records, lineage and history alike, so the page has one line for all of them. */
export function KeyDoubts({ history: { isCertain, gaps, collection, policy }, listedGaps, related }: Props) {
  const text = keyTexts.useText();
  const { language } = useWording();
  const lineage = useLineage(collection === undefined).data;
  const ofLineage = lineage?.hasContents === true ? lineage.omissions.filter(isAboutEvidence) : [];
  const byMessage = new Map([...gaps, ...listedGaps].map((gap) => [gap.message, gap]));
  const messages = [...byMessage].map(([message, gap]) => <GapMessage key={message} gap={gap} />);
  return (
    <Doubts
      items={[
        !isCertain && gaps.length > 0 && text('uncertain'),
        ...messages,
        policy.gap !== undefined && `${text('policyIs')} ${said(policy)}`,
        ...(related?.unsearched ?? []).map((one) => userText(inWords(unsearchedText(one)))),
        ...[...(related?.omissions ?? []), ...ofLineage].map((one) => omissionText(one)[language]),
      ]}
    />
  );
}

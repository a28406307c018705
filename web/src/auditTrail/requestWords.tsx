import type { ReactNode } from 'react';
import { TABLE_TYPES } from '#ledger/questions/question.ts';
import { tableText } from '#ledger/questions/questionText.ts';
import { TOPIC_KINDS, type TopicKind } from '#trace/auditTopics.ts';
import { renderIn } from '#trace/texts/render.ts';
import { currentLanguage } from '../shared/i18n/i18n.ts';
import { withBasePath } from '../shared/model/basePath.ts';
import { rulePath } from '../shared/model/paths.ts';
import { userText } from '../shared/model/userText.ts';
import { activityTexts } from './activityTexts.ts';
import type { RecordedRequest } from './model/recordedRequest.ts';
import { topicTexts } from './texts.ts';

/** Says what a request asked for, and what it was about. */
export function RequestWords({ request: { activity, topics, network, key } }: { readonly request: RecordedRequest }) {
  const text = topicTexts.useText();
  const fact = (kind: TopicKind | 'key' | 'network', name: string, shown: ReactNode = userText(name)) => (
    <span key={`${kind} ${name}`}>
      {' · '}
      <span className="muted">{text(kind)}</span> <bdi>{shown}</bdi>
    </span>
  );
  return (
    <div className="trail-request">
      {activityTexts.text(activity)}
      {key !== null && fact('key', key)}
      {TOPIC_KINDS.flatMap((kind) => topics[kind]?.map((name) => fact(kind, name, shownName(kind, name, network))))}
      {network !== null && fact('network', network)}
    </div>
  );
}

function shownName(kind: TopicKind, name: string, network: string | null): ReactNode {
  // The trail lacks the rule's name, which may quote contents. Its page shows the name to those who may see it.
  if (kind === 'rule') {
    const prefix = network === null ? '' : `/networks/${encodeURIComponent(network)}`;
    return <a href={withBasePath(prefix + rulePath(name))}>{userText(name)}</a>;
  }
  const of = kind === 'table' ? TABLE_TYPES.find((type) => name.startsWith(`${type}/`)) : undefined;
  return userText(
    of === undefined ? name : renderIn(currentLanguage(), tableText({ of, name: name.slice(of.length + 1) })),
  );
}

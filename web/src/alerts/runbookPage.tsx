import { useQuery } from '@tanstack/react-query';
import { Skeleton } from 'antd';
import { Link, useParams, useSearchParams } from 'react-router';
import type { Language } from '#trace/texts/text.ts';
import { currentLanguage, LANGUAGES, TAGS } from '../shared/i18n/i18n.ts';
import { runbookTitle } from '../shared/model/alertTitles.ts';
import { Notice } from '../shared/parts/states.tsx';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { loadRunbook } from './model/runbookFiles.ts';
import { type Block, type Inline, readRunbook } from './model/runbook.ts';
import { alertsTexts } from './texts.ts';
import './alerts.css';

/** `/runbooks/:name`: the meaning of an alert, and its remediation. `?language=en` shows it in another language than the page. */
export function RunbookPage() {
  const text = alertsTexts.useText();
  const { name = '' } = useParams();
  const [parameters] = useSearchParams();
  const chosen = parameters.get('language');
  const language = chosen === 'en' || chosen === 'zh' ? chosen : currentLanguage();
  const runbook = useQuery({
    queryKey: ['runbook', name, language],
    queryFn: () => loadRunbook(name, language),
    staleTime: Infinity,
  });
  usePageTitle(`FTL: ${name}`);
  if (runbook.isPending) {
    return <Skeleton active className="panel pad" paragraph={{ rows: 10 }} />;
  }
  if (runbook.isError || runbook.data === null) {
    return (
      <Notice symbol="∅" title={text('noRunbook')}>
        <Link to="/alerts">{text('active')}</Link>
      </Notice>
    );
  }
  return (
    <article className="panel runbook" lang={TAGS[language]}>
      <OtherLanguage name={name} language={language === 'en' ? 'zh' : 'en'} />
      {runbookTitle(name) !== null && (
        <p lang={TAGS[currentLanguage()]}>
          <b>{runbookTitle(name)}</b>
        </p>
      )}
      {readRunbook(runbook.data).map((block, index) => (
        // oxlint-disable-next-line react/no-array-index-key -- it never changes
        <BlockView key={index} block={block} language={language} />
      ))}
      <p className="muted" lang={TAGS[currentLanguage()]}>
        <Link to="/alerts">{text('active')}</Link>
      </p>
    </article>
  );
}

/** The address of a runbook. It names the language only if that is not the page's. */
const runbookPath = (name: string, language: Language) =>
  `/runbooks/${encodeURIComponent(name)}${language === currentLanguage() ? '' : `?language=${language}`}`;

function OtherLanguage({ name, language }: { readonly name: string; readonly language: Language }) {
  return (
    <Link className="other-language" to={runbookPath(name, language)} lang={TAGS[language]} hrefLang={TAGS[language]}>
      {LANGUAGES[language]}
    </Link>
  );
}

function BlockView({ block, language }: { readonly block: Block; readonly language: Language }) {
  if (block.kind === 'code') {
    return <pre className="record-json">{block.text}</pre>;
  }
  if (block.kind === 'paragraph') {
    return <p>{inlines(block.text, language)}</p>;
  }
  if (block.kind === 'heading') {
    const Tag = block.level === 1 ? 'h1' : block.level === 2 ? 'h2' : 'h3';
    return <Tag>{inlines(block.text, language)}</Tag>;
  }
  const List = block.ordered ? 'ol' : 'ul';
  return (
    <List>
      {block.items.map((item, index) => (
        // oxlint-disable-next-line react/no-array-index-key -- it never changes
        <li key={index}>{inlines(item, language)}</li>
      ))}
    </List>
  );
}

function inlines(parts: readonly Inline[], language: Language) {
  return parts.map((part, index) => {
    if (typeof part === 'string') {
      return part;
    }
    const key = `${index} ${part.text}`;
    if (part.kind === 'code') {
      return <code key={key}>{part.text}</code>;
    }
    if (part.kind === 'emphasis') {
      return <em key={key}>{part.text}</em>;
    }
    const other = /^(\w+)\.md$/.exec(part.to)?.[1];
    if (other !== undefined) {
      return (
        <Link key={key} to={runbookPath(other, language)}>
          {part.text}
        </Link>
      );
    }
    return /^https?:\/\//.test(part.to) ? (
      <a key={key} href={part.to} rel="noreferrer">
        {part.text}
      </a>
    ) : (
      <span key={key}>{part.text}</span>
    );
  });
}

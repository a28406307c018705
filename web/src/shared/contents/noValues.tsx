import { Link } from 'react-router';
import { ContentsHint } from './contentsHint.tsx';
import { keysPath } from '../model/paths.ts';
import { Notice } from '../parts/states.tsx';
import { definePageTexts } from '../i18n/pageTexts.ts';

const texts = definePageTexts('noValues', {
  noValues: ['This table needs the contents of transactions', '此表需要交易内容'],
  toKeys: ['List the keys without their values', '仅列出键，不显示值'],
});

export function NoValues(props: Parameters<typeof ContentsHint>[0]) {
  const text = texts.useText();
  return (
    <Notice symbol="∅" title={text('noValues')}>
      <ContentsHint {...props} />
      <Link to={keysPath()}>{text('toKeys')}</Link>
    </Notice>
  );
}

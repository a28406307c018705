import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { afterEach, expect, test } from 'vitest';
import { nameOptions } from '#trace/texts/optionNames.ts';
import { adoptOptionNames, defineTexts } from './defineTexts.ts';
import { i18n } from './i18n.ts';

afterEach(async () => {
  await i18n.changeLanguage('en');
});

test('texts follow the language and the count, and show values as they are', async () => {
  const { text } = defineTexts('example', {
    en: { blocks_one: '{{count}} block of {{name}}', blocks_other: '{{count}} blocks of {{name}}' },
    zh: { blocks_other: '{{name}} 的 {{count}} 个区块' },
  });
  expect(text('blocks', { count: 1, name: '<b>' })).toBe('1 block of <b>');
  expect(text('blocks', { count: 2, name: '$t(x) {{count}} $&' })).toBe('2 blocks of $t(x) {{count}} $&');
  await i18n.changeLanguage('zh');
  expect(text('blocks', { count: 1, name: 'a' })).toBe('a 的 1 个区块');
});

test('texts name options as the server does, whenever they were defined, and values stay as they are', () => {
  const texts = { en: { add: 'Add {{name}} to --operations.' }, zh: { add: '请将 {{name}} 加入 --operations。' } };
  const earlier = defineTexts('earlier', texts);
  adoptOptionNames({ '--operations': 'config.operations' });
  const shown = [earlier, defineTexts('later', texts)].map(({ text }) => text('add', { name: '--operations' }));
  // Other tests share these texts.
  nameOptions(undefined);
  adoptOptionNames({});
  nameOptions(undefined);
  expect(new Set(shown)).toEqual(new Set(['Add --operations to config.operations.']));
});

test('elements stand where the text names them, and values are never elements', () => {
  const { rich } = defineTexts('richExample', {
    en: { since: 'since <time/>, for {{duration}}', about: '<b>what to do</b> about {{name}}' },
    zh: { since: '自 <time/> 起，已 {{duration}}', about: '{{name}}：<b>处理方法</b>' },
  });
  const time = createElement('time', null, '12:00');
  expect(renderToStaticMarkup(rich('since', { time }, { duration: '<time/> & {{x}}' }))).toBe(
    'since <time>12:00</time>, for &lt;time/&gt; &amp; {{x}}',
  );
  expect(renderToStaticMarkup(rich('about', { b: createElement('b') }, { name: '<b>A</b>' }))).toBe(
    '<b>what to do</b> about &lt;b&gt;A&lt;/b&gt;',
  );
});

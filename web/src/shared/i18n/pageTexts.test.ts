import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { afterEach, expect, test } from 'vitest';
import { nameOptions } from '#trace/texts/optionNames.ts';
import { adoptOptionNames, setLanguage } from './i18n.ts';
import { definePageTexts } from './pageTexts.ts';

afterEach(() => {
  setLanguage('en');
});

test('texts follow the language and the count, and show values unchanged', () => {
  const { text } = definePageTexts('example', {
    blocks: ['{count} blocks of {name}', '{name} 的 {count} 个区块', '{count} block of {name}'],
  });
  expect(text('blocks', { count: 1, name: '<b>' })).toBe('1 block of <b>');
  expect(text('blocks', { count: 2, name: '{count} $&' })).toBe('2 blocks of {count} $&');
  setLanguage('zh');
  expect(text('blocks', { count: 1, name: 'a' })).toBe('a 的 1 个区块');
});

test('texts use the server’s names for options, whenever the texts were defined, and leave values unchanged', () => {
  const texts = { add: ['Add {name} to --operations.', '请将 {name} 加入 --operations。'] } as const;
  const earlier = definePageTexts('earlier', texts);
  adoptOptionNames({ '--operations': 'config.operations' });
  const shown = [earlier, definePageTexts('later', texts)].map(({ text }) => text('add', { name: '--operations' }));
  // Reset the option names, because other tests share these texts.
  nameOptions(undefined);
  expect(new Set(shown)).toEqual(new Set(['Add --operations to config.operations.']));
});

test('inserts elements where the text names them, and never reads a value as an element', () => {
  const { rich } = definePageTexts('richExample', {
    since: ['since <time/>, for {duration}', '自 <time/> 起，已 {duration}'],
    about: ['<b>what to do</b> about {name}', '{name}：<b>处理方法</b>'],
  });
  const time = createElement('time', null, '12:00');
  expect(renderToStaticMarkup(rich('since', { time }, { duration: '<time/> & {duration}' }))).toBe(
    'since <time>12:00</time>, for &lt;time/&gt; &amp; {duration}',
  );
  expect(renderToStaticMarkup(rich('about', { b: createElement('b') }, { name: '<b>A</b>' }))).toBe(
    '<b>what to do</b> about &lt;b&gt;A&lt;/b&gt;',
  );
});

import { expect, test } from 'vitest';
import { userText } from './userText.ts';

test('keeps text unchanged, except for control characters', () => {
  const harmless = '<img src=x onerror="alert(1)"> =1+1 Zürich 通道 שלום 🙂\tb\nc';
  expect(userText(harmless)).toBe(harmless);
  expect(userText('a\u001b[31mred\u0007 \u202Etxt\u202C\u2066x\u2069\r\u0000')).toBe('a�[31mred� �txt��x���');
});

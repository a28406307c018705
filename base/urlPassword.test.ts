import { expect, test } from 'vitest';
import { withoutPasswordOf } from './urlPassword.ts';

test.each([
  ['http://ann.b:12/x@host', 'http://ann.b:***/***@host'],
  ['http://ann:8080/x@y@host/a', 'http://ann:***/***@host/a'],
  ['http://ann:80/x@host', 'http://ann/***@host'],
  ['http://ann:12?x@host', 'http://ann:***/***@host'],
  ['http://ann:12#x@host', 'http://ann:***/***@host'],
  ['http://host:12/x', 'http://host:12/x'],
])('shows the URL %s as %s in messages', (given, shown) => {
  const url = new URL(given);
  expect(withoutPasswordOf(url, url.href)).toBe(shown);
});

test('masks the port in a socket error if the port might be the start of a password', () => {
  expect(withoutPasswordOf(new URL('http://ann:12/x@host'), 'ECONNREFUSED ::1:12')).toBe('ECONNREFUSED ::1:***');
});

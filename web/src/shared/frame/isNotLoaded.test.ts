import { expect, test } from 'vitest';
import { isNotLoaded } from './isNotLoaded.ts';

test.each([
  'Failed to fetch dynamically imported module: http://127.0.0.1:3850/assets/tracePage.js',
  'error loading dynamically imported module: http://127.0.0.1:3850/assets/tracePage.js',
  'Importing a module script failed.',
  'Unable to preload CSS for http://127.0.0.1:3850/assets/tracePage.css',
])('recognises the error of a script that failed to load: %s', (message) => {
  expect(isNotLoaded({ message })).toBe(true);
});

test('treats other errors as faults of the page', () => {
  expect(isNotLoaded({ message: "Cannot read properties of undefined (reading 'map')" })).toBe(false);
});

import { expect, onTestFinished, test } from 'vitest';
import { setLanguage } from '../i18n/i18n.ts';
import { withLineNames } from './containerPanels.ts';

const lines = ['orderer', 'couchdb limit'].map((name) => ({ name, points: [] }));
const legendOf = (id: string) =>
  withLineNames({ id, title: '', unit: 'bytes', metric: '', more: 0, lines }).lines.map(({ name }) => name);

test('translates the legends of containers, but not the label values of other panels', () => {
  onTestFinished(() => setLanguage('en'));
  setLanguage('zh');
  expect(legendOf('containerMemory')).toEqual(['排序节点', 'CouchDB（上限）']);
  expect(legendOf('height')).toEqual(['orderer', 'couchdb limit']);
});

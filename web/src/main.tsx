import { createRoot } from 'react-dom/client';
import './shared/base.css';
import './shared/parts/parts.css';
import './shared/parts/plainTable.css';
import './shared/frame/frame.css';
import './shared/graph/graph.css';
import './shared/metrics/metrics.css';
import { App } from './app.tsx';
import { BusyMark } from './shared/busy/busyMark.tsx';
import { startLanguage } from './shared/i18n/i18n.ts';
import { repairLanguageTag } from './shared/i18n/languageTag.ts';
import { startTimeZone } from './shared/model/timeZone.ts';

const root = document.getElementById('root');
if (root === null) {
  throw new Error('the page has no #root');
}
repairLanguageTag();
startLanguage();
startTimeZone(window.location.search);
// No StrictMode, because its second mount makes Graphin 3.0 draw into the graph that the first unmount has destroyed.
createRoot(root).render(
  <>
    <App />
    <BusyMark root={root} />
  </>,
);

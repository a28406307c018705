import { defineTexts } from '../i18n/defineTexts.ts';

export const graphTexts = defineTexts('graph', {
  en: {
    zoomIn: 'Zoom in',
    zoomOut: 'Zoom out',
    fitToView: 'Fit to view',
    fit: 'fit',
    partial: 'Only a part is shown. Drag it, or press “fit”.',
    groups: 'Organisations in the graph',
    foldAll: 'fold all',
    unfoldAll: 'unfold all',
  },
  zh: {
    zoomIn: '放大',
    zoomOut: '缩小',
    fitToView: '适应窗口',
    fit: '适应',
    partial: '仅显示一部分。可拖动查看，或点击“适应”。',
    groups: '图中的组织',
    foldAll: '全部折叠',
    unfoldAll: '全部展开',
  },
});

import { definePageTexts } from '../i18n/pageTexts.ts';

export const graphTexts = definePageTexts('graph', {
  zoomIn: ['Zoom in', '放大'],
  zoomOut: ['Zoom out', '缩小'],
  fitToView: ['Fit to view', '适应窗口'],
  fit: ['fit', '适应'],
  partial: ['Only part of the graph is shown. Drag it, or press “fit”.', '仅显示一部分。可拖动查看，或点击“适应”。'],
  groups: ['Organisations in the graph', '图中的组织'],
  foldAll: ['fold all', '全部折叠'],
  unfoldAll: ['unfold all', '全部展开'],
});

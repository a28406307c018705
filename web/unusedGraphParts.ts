import type { Plugin } from 'vite';

const REGISTRY = /@antv[\\/]g6[\\/]esm[\\/]registry[\\/]build-in\.js$/;
/** The page places nodes itself, and draws its own legends, cards and buttons. */
const UNUSED = ['layout', 'plugin'];

/** Modules that only these extensions and G's image export need. Their packages do not mark them as removable. */
export const UNUSED_MODULES =
  /node_modules[\\/](@antv[\\/](g6[\\/]esm[\\/](layouts|plugins)|layout|component|hierarchy|algorithm)|bubblesets-js|html2canvas)[\\/]/;

/** Removes the layouts and plugins that G6 registers when it is loaded. A browser then has half as much to load before it draws a graph. */
export const unusedGraphParts: Plugin = {
  name: 'ftl-unused-graph-parts',
  apply: 'build',
  transform: {
    filter: { id: REGISTRY },
    handler(code) {
      return UNUSED.reduce((rest, category) => {
        const entries = new RegExp(String.raw`^ {4}${category}: \{[^}]*\},$`, 'm');
        return entries.test(rest)
          ? rest.replace(entries, '')
          : this.error(`G6 no longer registers "${category}" as expected. Adapt web/unusedGraphParts.ts.`);
      }, code);
    },
  },
};

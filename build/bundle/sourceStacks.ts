// This module is part of each bundle. Node's `--enable-source-maps` would read and keep all maps at every start.
import { readFileSync } from 'node:fs';
import { SourceMap, type SourceMapPayload } from 'node:module';

/** An index map whose sections begin with a line. */
export interface SectionedMap {
  readonly version: 3;
  readonly sections: {
    readonly offset: { readonly line: number; readonly column: 0 };
    readonly map: Pick<SourceMapPayload, 'version' | 'sources' | 'names' | 'mappings'>;
  }[];
}

/**
 * Makes the stacks of this thread name the sources instead of the bundle. V8 formats a stack only when somebody reads it, so other errors
 * cost nothing.
 * @param folder the address of the bundle, with a closing slash
 */
export function nameSourcesInStacks(folder: string): void {
  const position = new RegExp(`(${RegExp.escape(folder)}[\\w.-]+\\.js):(\\d+):(\\d+)`, 'g');
  // The same failure often repeats, for example while a node is down.
  const known = new Map<string, string>();
  const maps = new Map<string, WeakRef<SectionedMap>>();

  function mapOf(file: string): SectionedMap {
    const map = maps.get(file)?.deref() ?? (JSON.parse(readFileSync(new URL(`${file}.map`), 'utf8')) as SectionedMap);
    maps.set(file, new WeakRef(map));
    return map;
  }

  function inSource(bundled: string, file: string, line: string, column: string): string {
    try {
      const source = known.get(bundled) ?? find(mapOf(file), Number(line), Number(column), folder) ?? bundled;
      known.set(bundled, source);
      return source;
    } catch {
      // The map cannot be read, perhaps because no more files can be opened. The error's own stack matters more.
      return bundled;
    }
  }

  // oxlint-disable-next-line typescript/unbound-method -- Node's formatter does not use `this`
  const format = Error.prepareStackTrace;
  Error.prepareStackTrace = (error, sites) => {
    const stack: unknown = format(error, sites);
    return typeof stack === 'string' ? stack.replaceAll(position, inSource) : stack;
  };
}

/** Stacks count lines and columns from one, and maps from zero. */
function find({ sections }: SectionedMap, line: number, column: number, folder: string): string | undefined {
  const { offset, map } = sections.findLast((section) => section.offset.line < line)!;
  const inSection = line - 1 - offset.line;
  const entry = new SourceMap(map as SourceMapPayload).findEntry(inSection, column - 1);
  // The bundler's own lines have no entry, and would get that of an earlier line.
  if (!('originalSource' in entry) || entry.generatedLine !== inSection) {
    return undefined;
  }

  return `${new URL(entry.originalSource, folder).href}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
}

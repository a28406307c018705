import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { TOP_FOLDERS } from '../../../build/lint/architecture.ts';

export const ROOT = join(import.meta.dirname, '../../..');

export const FOLDERS: readonly string[] = [...TOP_FOLDERS, 'build', 'deploy', 'docs', 'grafana', 'test'];

/** The source files, configuration files and pages that are not generated. */
export const FILES: readonly string[] = globSync(
  ['*.{md,json,ts}', `{${FOLDERS.join(',')}}/**/*.{md,json,ts,tsx,js,yml,yaml,service,conf,example}`],
  { cwd: ROOT, exclude: ['test/vectors/**', '**/node_modules/**'] },
).toSorted();

export const readPage = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

/** Everything that people read: the manual, and the pages at the root. */
export const PAGES: readonly string[] = FILES.filter((path) =>
  /^(?:docs\/.*|README(?:\.zh-CN)?|CONTRIBUTING|CHANGELOG)\.md$/.test(path),
);

/** Returns the anchors that GitHub generates for the headings. */
export function anchorsOf(text: string): ReadonlySet<string> {
  const seen = new Map<string, number>();
  const found = new Set<string>();
  for (const [, heading = ''] of withoutCode(text).matchAll(/^#{1,6} +(.*)$/gm)) {
    const name = heading
      .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1')
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
      .trim()
      .replaceAll(/\s/g, '-');
    const before = seen.get(name) ?? 0;
    seen.set(name, before + 1);
    found.add(before === 0 ? name : `${name}-${before}`);
  }
  return found;
}

/** Fenced blocks hold comments that look like headings. */
export function withoutCode(text: string): string {
  return text.replaceAll(/^```[^\n]*\n[\s\S]*?^```/gm, '');
}

/** Gives the unreleased changes a heading with the version and the date. Throws if there are no such changes. */
export function datedChangelog(text: string, version: string, day: string): string {
  const heading = /^## (?:Unreleased|\S+ \(unreleased\))$/im;
  if (!heading.test(text)) {
    throw new Error('CHANGELOG.md has no section of unreleased changes.');
  }
  return text.replace(heading, `## ${version} (${day})`);
}

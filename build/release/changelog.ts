const HEADING = /^## (?<version>\S+) \((?<day>unreleased|\d{4}-\d\d-\d\d)\)$/gm;

/** The versions that have a section, newest first. */
export function versionsIn(changelog: string): string[] {
  return Array.from(changelog.matchAll(HEADING), ({ groups }) => groups!['version']!);
}

/** Gives the unreleased changes a heading with the version and the date. Throws if there are none, or if the version was released before. */
export function datedChangelog(text: string, version: string, day: string): string {
  const heading = /^## (?:Unreleased|\S+ \(unreleased\))$/im;
  if (!heading.test(text)) {
    throw new Error('CHANGELOG.md has no section of unreleased changes.');
  }
  if (versionsIn(text.replace(heading, '')).includes(version)) {
    throw new Error(`${version} is already released. Choose a higher version.`);
  }
  return text.replace(heading, `## ${version} (${day})`);
}

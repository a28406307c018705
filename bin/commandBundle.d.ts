export const BUNDLED_COMMANDS: readonly string[];
export function bundleFolderOf(main: URL): URL;
export function currentBundle(main: URL, command?: string): URL | null;

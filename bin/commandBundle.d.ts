export const BUNDLED_COMMANDS: readonly string[];
export function bundleFolderOf(main: URL): URL;

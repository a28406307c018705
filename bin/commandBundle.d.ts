export type BundleName = 'lookups' | 'service';
export const BUNDLED_COMMANDS: Readonly<Record<BundleName, readonly string[]>>;
export function bundleFolderOf(main: URL, name: BundleName): URL;
export function isCurrent(main: URL, name: BundleName): boolean;

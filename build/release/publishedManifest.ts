type Manifest = Readonly<Record<string, unknown>>;

/**
 * Fields that only apply to the checkout (`dist` has its own `imports`). `private` keeps `npm publish` from publishing the checkout instead
 * of the package.
 */
const CHECKOUT_ONLY = new Set(['private', 'scripts', 'devDependencies', 'overrides', 'imports']);

/** The package.json that is published. */
export function publishedManifest(manifest: Manifest, repository: string): Manifest {
  const kept = Object.entries(manifest).filter(([key]) => !CHECKOUT_ONLY.has(key));
  return { ...Object.fromEntries(kept), ...(repository !== '' && { repository: { type: 'git', url: repository } }) };
}

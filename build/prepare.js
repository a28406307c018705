// This is plain JavaScript, because npm runs it under any version of Node, and also after `npm ci --omit=dev` left out the build tools.
import { existsSync, realpathSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/**
 * npm's `prepare`. Builds where the package is packed, or installed elsewhere from its sources (`npm install git+https://…`). After
 * `npm ci` in a checkout it only bundles some commands: sources run as they are, and `ftl start` builds the page.
 */
const { npm_command: command = '', npm_config_local_prefix: prefix } = process.env;
const root = fileURLToPath(new URL('..', import.meta.url));
const isOwnInstall = prefix !== undefined && realpathSync(prefix) === realpathSync(root);
if (!isOwnInstall || command === 'pack' || command === 'publish') {
  if (!existsSync(new URL('../node_modules/vite', import.meta.url))) {
    process.stderr.write(
      process.env.npm_config_global === 'true'
        ? // npm links the clone instead of installing what builds it.
          'npm cannot build a git address that it installs with --global: run `npm pack ADDRESS`, ' +
            'then `npm install --global ./fabric-ftl-VERSION.tgz` with the file that this makes.\n'
        : `What builds ftl is not installed: run \`npm ci\` in ${root}\n`,
    );
    process.exit(1);
  }
  await import('../bin/requireNode.js');
  await import('./build.ts');
} else {
  // Without the bundler or a fitting Node, these commands run from their sources too, only slower.
  const bundler = await import('./bundleCommands.ts').catch(() => null);
  await bundler?.bundleCommands();
}

import { Command } from 'commander';
import { NODE_COMMIT, NODE_RELEASE } from '#node/start/nodeRelease.ts';

/** Go's names for the platforms. Scripts compare them with the platform of an image. */
const GO_NAMES: Readonly<Record<string, string>> = { x64: 'amd64', ia32: '386', win32: 'windows' };

/** The counterpart of `peer version` and `orderer version`. Scripts read the line that starts with ` Version: `. */
export function versionCommand(program: 'peer' | 'orderer'): Command {
  return new Command('version')
    .description(`Print the version of FTL's ${program}, and the release of Fabric that it follows`)
    .action(() => {
      const platform = [process.platform, process.arch].map((name) => GO_NAMES[name] ?? name).join('/');
      process.stdout.write(
        `${program}:\n Version: ${NODE_RELEASE}\n Commit SHA: ${NODE_COMMIT}\n Node.js version: ${process.version}\n OS/Arch: ${platform}\n`,
      );
    });
}

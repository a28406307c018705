import { createReadStream, createWriteStream, existsSync, statSync } from 'node:fs';
import { mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { fileURLToPath } from 'node:url';
import { createBrotliDecompress } from 'node:zlib';
import { extract } from 'tar-stream';

const PACKED = join(createRequire(import.meta.url).resolve('@sparticuz/chromium'), '../../../bin');
const CACHE = fileURLToPath(new URL('../../.cache/', import.meta.url));

/** The system's fonts, if it has any, and the package's. */
const FONTS = `<fontconfig>
  <include ignore_missing="yes">/etc/fonts/fonts.conf</include>
  <dir prefix="relative">fonts</dir>
  <cachedir prefix="xdg">fontconfig</cachedir>
</fontconfig>`;

export interface Executable {
  readonly path: string;
  readonly environment: Readonly<Record<string, string>>;
}

const decompressed = (name: string) => createReadStream(join(PACKED, name)).pipe(createBrotliDecompress());

async function unpack(name: string, folder: string): Promise<void> {
  for await (const entry of decompressed(name).pipe(extract())) {
    const path = join(folder, entry.header.name);
    if (entry.header.type === 'file') {
      await mkdir(dirname(path), { recursive: true });
      await pipeline(entry, createWriteStream(path));
    } else {
      entry.resume();
    }
  }
}

/**
 * The Chromium of the package @sparticuz/chromium (Linux x64), with the libraries and fonts that a bare system lacks. The package's own
 * function unpacks those only on AWS, and hands a half-written program to a second process that asks at the same time.
 */
export async function bundledChromium(): Promise<Executable> {
  // The archive's size identifies the release.
  const home = join(CACHE, `chromium-${statSync(join(PACKED, 'chromium.br')).size}`);
  if (!existsSync(home)) {
    await mkdir(CACHE, { recursive: true });
    const work = await mkdtemp(`${home}-`);
    await Promise.all([
      pipeline(decompressed('chromium.br'), createWriteStream(join(work, 'chromium'), { mode: 0o755 })),
      ...['al2023.tar.br', 'fonts.tar.br', 'swiftshader.tar.br'].map((name) => unpack(name, work)),
    ]);
    await writeFile(join(work, 'fonts.conf'), FONTS);
    // The rename fails if another process has unpacked the archive first.
    await rename(work, home).catch(() => rm(work, { recursive: true }));
  }
  return { path: join(home, 'chromium'), environment: { LD_LIBRARY_PATH: join(home, 'lib'), FONTCONFIG_PATH: home } };
}

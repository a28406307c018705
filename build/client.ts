// Compiles the applications' package to CommonJS, which both CommonJS and ES modules can load. `npm pack` runs this in client/.
import { execSync } from 'node:child_process';
import { copyFileSync, writeFileSync } from 'node:fs';

execSync('tsc -p ../build/tsconfig.client.json', { stdio: 'inherit' });
writeFileSync('dist/package.json', '{ "type": "commonjs" }\n');
copyFileSync('../LICENSE', 'dist/LICENSE');

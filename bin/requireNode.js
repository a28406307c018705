// Preloaded by npm's scripts (`node --import`), which an older Node would end with a stack trace.
import './debuggerGuard.js';
import { isFitting, NODE_NEEDED } from './fittingNode.js';

if (!isFitting()) {
  process.stderr.write(NODE_NEEDED);
  process.exit(1);
}

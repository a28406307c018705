export { guardRun as setup } from '../processes/runGuard.ts';

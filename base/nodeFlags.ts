/**
 * For each Node that FTL starts without its launcher. SIGUSR1 would open a debugger that has no authentication. With this flag, no listener
 * gets the signal either.
 */
export const NO_DEBUGGER_SIGNAL = '--disable-sigusr1';

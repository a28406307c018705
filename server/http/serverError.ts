import { CodedError } from '#base/codedError.ts';

/** Why the server could not start. */
export class ServerError extends CodedError<
  'port_taken' | 'port_forbidden' | 'address_unknown' | 'listen_failed' | 'tls_invalid' | 'sign_in_missing'
> {
  override readonly name = 'ServerError';

  constructor(code: ServerError['code'], message: string, cause: unknown) {
    super(code, message, { cause });
  }
}

export const signInMissing = (host: string): ServerError =>
  new ServerError(
    'sign_in_missing',
    `Other machines can reach ${host}, and could read all data without signing in. Require sign-in with --sign-in required, or add an account with \`ftl user add\`. If everybody who can reach this address may read, set --allow-anonymous-readers.`,
    undefined,
  );

/** Adds a remedy to an error of `listen`. */
export function listenError(error: NodeJS.ErrnoException, host: string, port: number): ServerError {
  const place = `${host}:${port}`;
  switch (error.code) {
    case 'EADDRINUSE':
      return new ServerError(
        'port_taken',
        `${place} is in use by another program, perhaps another FTL. Stop it, or choose another port with --port (0 selects a free port).`,
        error,
      );
    case 'EACCES':
      return new ServerError(
        'port_forbidden',
        `This user has no permission to use port ${port}. Choose a port above 1023 with --port (0 selects a free port).`,
        error,
      );
    case 'EADDRNOTAVAIL':
    case 'ENOTFOUND':
      return new ServerError(
        'address_unknown',
        `${host} is not an address of this machine. Choose one with --host: 127.0.0.1 is reachable only from this machine, 0.0.0.0 also from others.`,
        error,
      );
    default:
      return new ServerError('listen_failed', `Cannot listen on ${place}: ${error.message}`, error);
  }
}

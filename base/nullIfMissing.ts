/** For the `catch` of a file operation: returns null if the file does not exist, and throws all other errors. */
export function nullIfMissing(error: NodeJS.ErrnoException): null {
  if (error.code !== 'ENOENT') {
    throw error;
  }
  return null;
}

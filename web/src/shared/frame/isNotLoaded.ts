/** The error messages of browsers and Vite when a part of the page cannot be fetched. */
const NOT_LOADED = /dynamically imported module|importing a module|module script failed|unable to preload/i;

/** Whether a page failed because the server did not send a part of it. */
export const isNotLoaded = ({ message }: Pick<Error, 'message'>): boolean => NOT_LOADED.test(message);

/** What may start the names of a peer's databases in CouchDB, in `core.yaml` and in a layout. */
export const DATABASE_PREFIX = /^[a-z][a-z0-9-]{0,39}$/;

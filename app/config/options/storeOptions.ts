import { z } from 'zod';
import { Duration, fileOption, option, Retention } from './optionSpec.ts';

/** The store, and how long it keeps records. */
export const STORE_OPTIONS = {
  store: option({
    type: z.string().min(1),
    fallback: 'sqlite:ftl-data/ftl.db',
    placeholder: '<url>',
    meaning:
      'Store of the records: `sqlite:PATH`, `elasticsearch:https://HOST:9200/PREFIX` (separate several nodes with commas), or `elasticsearch:cloud:CLOUD_ID/PREFIX`.',
  }),
  elasticsearchApiKey: option({
    type: z.string(),
    fallback: '',
    secret: true,
    meaning: 'Encoded API key for Elasticsearch.',
  }),
  elasticsearchApiKeyFile: fileOption('File with the API key.'),
  elasticsearchUser: option({
    type: z.string(),
    fallback: '',
    placeholder: '<name>',
    meaning: 'User for Elasticsearch, instead of an API key.',
  }),
  elasticsearchPassword: option({ type: z.string(), fallback: '', secret: true, meaning: 'Password of the user.' }),
  elasticsearchPasswordFile: fileOption('File with the password.'),
  elasticsearchCa: fileOption("CA certificates (PEM) of Elasticsearch. Empty: the system's CAs."),
  elasticsearchRolloverAge: option({
    type: Duration,
    fallback: '7d',
    placeholder: '<duration>',
    meaning: 'Age at which an Elasticsearch index rolls over.',
  }),
  elasticsearchRolloverSize: option({
    type: z.string().regex(/^[1-9]\d*(mb|gb|tb)$/, 'a number with mb, gb or tb, such as 20gb'),
    fallback: '20gb',
    placeholder: '<size>',
    meaning: 'Shard size at which an index rolls over, regardless of its age.',
  }),
  retention: option({
    type: Retention,
    fallback: '',
    placeholder: '<duration>',
    meaning: 'Delete records older than this, such as `30d`, `6mo` or `2y`. Empty: keep all.',
  }),
  contentsRetention: option({
    type: Retention,
    fallback: '',
    placeholder: '<duration>',
    meaning: 'Delete the contents of transactions older than this, and keep their traces. Empty: same as `retention`.',
  }),
  sumsRetention: option({
    type: Retention,
    fallback: '',
    placeholder: '<duration>',
    meaning:
      'How long to keep hourly counts of the transactions that `retention` deletes (SQLite only). Empty: keep all.',
  }),
} as const;

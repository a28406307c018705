import { Histogram, type Registry } from 'prom-client';

export type CouchMetrics = Histogram<'database' | 'function_name' | 'result'>;

export function couchMetrics(registry: Registry): CouchMetrics {
  return new Histogram({
    name: 'couchdb_processing_time',
    help: 'Time taken in seconds for the function to complete request to CouchDB',
    labelNames: ['database', 'function_name', 'result'],
    registers: [registry],
  });
}

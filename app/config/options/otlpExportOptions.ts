import { z } from 'zod';
import { fileOption, HttpUrl, option } from './optionSpec.ts';

/** Where to send transactions as spans. */
export const OTLP_EXPORT_OPTIONS = {
  otlpExport: option({
    type: z.union([z.literal(''), HttpUrl]),
    fallback: '',
    placeholder: '<url>',
    meaning:
      'OpenTelemetry collector or tracing system to which FTL sends each transaction as spans, over OTLP: `http://127.0.0.1:4318`. For HTTP, FTL adds `/v1/traces`.',
  }),
  otlpExportProtocol: option({
    type: z.enum(['http/protobuf', 'grpc']),
    fallback: 'http/protobuf',
    placeholder: '<name>',
    meaning: 'Protocol of `otlpExport`: `http/protobuf`, often at port 4318, or `grpc`, often at port 4317.',
  }),
  otlpExportHeaders: option({
    type: z.string(),
    fallback: '',
    secret: true,
    meaning:
      'Headers for `otlpExport`, written as in `OTEL_EXPORTER_OTLP_HEADERS`: `Authorization=Bearer%20…,X-Scope-OrgID=fabric`.',
  }),
  otlpExportHeadersFile: fileOption('File with the headers for `otlpExport`, separated by commas or line breaks.'),
  otlpExportCa: fileOption("CA certificates (PEM) of `otlpExport`. Empty: the system's CAs."),
  otlpExportCertificate: fileOption('Client certificate (PEM) for `otlpExport`, if it requires one.'),
  otlpExportKey: fileOption('Private key (PEM) of the client certificate.'),
  otlpExportCompression: option({
    type: z.enum(['none', 'gzip']),
    fallback: 'none',
    placeholder: '<name>',
    meaning: 'Compression of the spans sent to `otlpExport`: `none` or `gzip`.',
  }),
} as const;

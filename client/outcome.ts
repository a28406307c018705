import { type ServiceError, status } from '@grpc/grpc-js';
import { gateway, google, peer } from '@hyperledger/fabric-protos';
import { type Span, SpanStatusCode } from '@opentelemetry/api';

const VALIDATION_CODES = new Map<unknown, string>(
  Object.entries(peer.TxValidationCode).map(([name, code]) => [code, name]),
);

/** Records what the client saw. Of a response, it reads only the validation code. */
export function recordOutcome(span: Span, error: ServiceError | null, response: unknown): void {
  span.setAttribute('rpc.response.status_code', status[error?.code ?? status.OK]);
  if (error) {
    recordError(span, error);
    return;
  }
  const code = VALIDATION_CODES.get((response as Partial<gateway.CommitStatusResponse>).getResult?.());
  span.setAttributes({ 'fabric.transaction.validation_code': code });
  if (code !== undefined && code !== 'VALID') {
    span.setStatus({ code: SpanStatusCode.ERROR });
  }
}

function recordError(span: Span, { details, metadata }: ServiceError): void {
  span.setStatus({ code: SpanStatusCode.ERROR, message: details });
  // An error that gRPC creates in the client has no metadata, whereas a server's error has at least a content type.
  span.setAttribute('fabric.gateway.responded', Object.keys(metadata.getMap()).length > 0);
  for (const bytes of metadata.get('grpc-status-details-bin')) {
    for (const packed of google.rpc.Status.deserializeBinary(bytes as Buffer).getDetailsList()) {
      const detail = gateway.ErrorDetail.deserializeBinary(packed.getValue_asU8());
      span.addEvent('fabric.error_detail', {
        address: detail.getAddress(),
        msp_id: detail.getMspId(),
        message: detail.getMessage(),
      });
    }
  }
}

import type { Client, ServiceError } from '@grpc/grpc-js';
import { type Attributes, diag, type Span, SpanKind, trace } from '@opentelemetry/api';
import { type Operation, OPERATIONS } from './operations.ts';
import { recordOutcome } from './outcome.ts';

const NAME = 'fabric-gateway-otel';
const INSTRUMENTED = Symbol.for(NAME);

/**
 * Makes a gRPC client record its calls to a Fabric gateway as spans, and returns the client. Unlike an interceptor, this works for
 * existing clients and with any interceptors that a call brings along.
 */
export function instrument<T extends Pick<Client, 'makeUnaryRequest' | 'getChannel'>>(client: T): T {
  if (INSTRUMENTED in client) {
    return client;
  }
  const original = client.makeUnaryRequest;
  function makeUnaryRequest(this: T, ...args: unknown[]): unknown {
    const [method, , , request] = args;
    const [operation, callback] = [OPERATIONS.get(method), args.at(-1)];
    const span = operation && guarded(() => startSpan(operation));
    if (operation === undefined || span === undefined || typeof callback !== 'function') {
      return Reflect.apply(original, this, args);
    }
    args[args.length - 1] = (error: ServiceError | null, response: unknown): void => {
      guarded(() => recordOutcome(span, error, response));
      guarded(() => span.end());
      Reflect.apply(callback, undefined, [error, response]);
    };
    const call: unknown = Reflect.apply(original, this, args);
    guarded(() => span.setAttributes(gatewayOf(this.getChannel())));
    guarded(() => operation.describe(request as never, span));
    return call;
  }
  return Object.assign(client, { makeUnaryRequest, [INSTRUMENTED]: true });
}

/** Undefined if the application has no OpenTelemetry set-up or does not sample this call. */
function startSpan({ name }: Operation): Span | undefined {
  const attributes = { 'fabric.gateway.operation': name };
  const span = trace.getTracer(NAME).startSpan(`fabric ${name}`, { kind: SpanKind.CLIENT, attributes });
  return span.isRecording() ? span : undefined;
}

/** gRPC has no public way to read a channel's options, so the name is left out if this field disappears. */
interface Channel {
  getTarget(): string;
  readonly internalChannel?: { readonly options?: Readonly<Record<string, string>> };
}

const gatewayOf = (channel: Channel): Attributes => ({
  'fabric.gateway.address': channel.getTarget().replace(/^dns:\/*/, ''),
  'fabric.gateway.name': channel.internalChannel?.options?.['grpc.ssl_target_name_override'],
});

/** Telemetry must never fail a call, so errors go to OpenTelemetry's diagnostic log. */
function guarded<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch (error) {
    diag.warn(`${NAME} failed to record a call`, error);
    return undefined;
  }
}

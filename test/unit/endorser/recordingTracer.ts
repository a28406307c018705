import { NO_TRACER, type StepResult, type Tracer } from '#node/tracing/tracer.ts';

export type ChaincodeInvokeRecord = StepResult & { readonly packageId: string };

/** A tracer that collects each chaincode execution when it ends. */
export function recordingTracer(records: ChaincodeInvokeRecord[]): Tracer {
  return { ...NO_TRACER, chaincodeInvoke: (step) => records.push(step) };
}

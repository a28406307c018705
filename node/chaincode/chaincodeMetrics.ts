import type { Registry } from 'prom-client';
import { ByLabels } from '#fabric/operations/heldSeries.ts';
import { labelledMetrics } from '#fabric/operations/labelledMetrics.ts';

/** Metrics of the chaincode runtime. */
export interface ChaincodeMetrics {
  launched(chaincode: string, success: boolean, seconds: number): void;
  imageBuilt(chaincode: string, success: boolean, seconds: number): void;
  launchTimedOut(chaincode: string): void;
  executeTimedOut(chaincode: string): void;
  shimRequestReceived(type: string, channel: string, chaincode: string): void;
  shimRequestCompleted(type: string, channel: string, chaincode: string, success: boolean, seconds: number): void;
}

const nothing = (): void => {};

export const NO_CHAINCODE_METRICS: ChaincodeMetrics = {
  launched: nothing,
  imageBuilt: nothing,
  launchTimedOut: nothing,
  executeTimedOut: nothing,
  shimRequestReceived: nothing,
  shimRequestCompleted: nothing,
};

/** Fabric's names and labels (core/chaincode/metrics.go). */
export function chaincodeMetrics(registry: Registry): ChaincodeMetrics {
  const byResult = labelledMetrics(registry, ['chaincode', 'success']);
  const byChaincode = labelledMetrics(registry, ['chaincode']);
  const requests = labelledMetrics(registry, ['type', 'channel', 'chaincode']);
  const responses = labelledMetrics(registry, ['type', 'channel', 'chaincode', 'success']);
  const launch = byResult.histogram('chaincode_launch_duration', 'The time to launch a chaincode.');
  const imageBuild = byResult.histogram(
    'dockercontroller_chaincode_container_build_duration',
    'The time to build a chaincode image in seconds.',
  );
  const launchFailures = byChaincode.counter(
    'chaincode_launch_failures',
    'The number of chaincode launches that have failed.',
  );
  const launchTimeouts = byChaincode.counter(
    'chaincode_launch_timeouts',
    'The number of chaincode launches that have timed out.',
  );
  const executeTimeouts = byChaincode.counter(
    'chaincode_execute_timeouts',
    'The number of chaincode executions (Init or Invoke) that have timed out.',
  );
  const received = requests.heldCounter(
    'chaincode_shim_requests_received',
    'The number of chaincode shim requests received.',
  );
  const completed = responses.heldCounter(
    'chaincode_shim_requests_completed',
    'The number of chaincode shim requests completed.',
  );
  const duration = responses.heldHistogram(
    'chaincode_shim_request_duration',
    'The time to complete chaincode shim requests.',
  );
  const receivedBy = new ByLabels((type, channel, chaincode) => received.held({ type, channel, chaincode }));
  const completedBy = new ByLabels((type, channel, chaincode, success) => ({
    count: completed.held({ type, channel, chaincode, success }),
    duration: duration.held({ type, channel, chaincode, success }),
  }));
  return {
    launched(chaincode, success, seconds) {
      launch.observe({ chaincode, success: String(success) }, seconds);
      if (!success) {
        launchFailures.inc({ chaincode });
      }
    },
    imageBuilt: (chaincode, success, seconds) => imageBuild.observe({ chaincode, success: String(success) }, seconds),
    launchTimedOut: (chaincode) => launchTimeouts.inc({ chaincode }),
    executeTimedOut: (chaincode) => executeTimeouts.inc({ chaincode }),
    shimRequestReceived: (type, channel, chaincode) => receivedBy.of(type, channel, chaincode).inc(),
    shimRequestCompleted(type, channel, chaincode, success, seconds) {
      const { count, duration: time } = completedBy.of(type, channel, chaincode, String(success));
      count.inc();
      time.observe(seconds);
    },
  };
}

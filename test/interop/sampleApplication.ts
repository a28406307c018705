import { execFile } from 'node:child_process';
import { cpSync, globSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { freePorts, HOST } from '#localnet/ports.ts';
import type { FaultNetwork } from '../perf/faults/network.ts';
import { ORGANIZATIONS, serviceOf } from '../perf/faults/topology.ts';

export const run = promisify(execFile);
const INSTALL = ['install', '--offline', '--legacy-peer-deps', '--no-audit', '--no-fund', '--ignore-scripts'];

/** The sample has no OpenTelemetry set-up of its own. This one is configured only by the standard variables. */
const TELEMETRY = `
const { trace } = require('@opentelemetry/api');
const { OTLPTraceExporter } = require('@opentelemetry/exporter-trace-otlp-proto');
const { detectResources, envDetector } = require('@opentelemetry/resources');
const { TracerProvider, BatchSpanProcessor } = require('@opentelemetry/sdk-trace');
const provider = new TracerProvider({
  resource: detectResources({ detectors: [envDetector] }),
  spanProcessors: [new BatchSpanProcessor({ exporter: new OTLPTraceExporter() })],
});
trace.setGlobalTracerProvider(provider);
process.once('beforeExit', () => provider.shutdown());
`;

/** Tests reach no registry, so `npm install` must have run in the sample. */
const sample = (name: string): string => join(process.env['FABRIC_SAMPLES']!, 'asset-transfer-basic', name);

/** Builds fabric-samples' TypeScript application with one more line and the package's archive. Returns its folder. */
export async function buildApplication(into: string): Promise<string> {
  const cwd = join(into, 'application');
  cpSync(sample('application-gateway-typescript'), cwd, { recursive: true, verbatimSymlinks: true });
  await run('npm', ['pack', '--pack-destination', into], { cwd: join(import.meta.dirname, '../../client') });
  await run('npm', [...INSTALL, '--include=dev', ...globSync(join(into, '*.tgz'))], { cwd });
  symlinkSync(join(import.meta.dirname, '../../node_modules/@opentelemetry'), join(cwd, 'node_modules/@opentelemetry'));
  const source = join(cwd, 'src/app.ts');
  writeFileSync(source, `import 'fabric-gateway-otel/register';\n${readFileSync(source, 'utf8')}`);
  writeFileSync(join(cwd, 'telemetry.js'), TELEMETRY);
  await run('npm', ['run', 'build'], { cwd });
  return cwd;
}

/** Deploys the application's chaincode as one service for all peers. */
export async function deploySample(network: FaultNetwork, name: string): Promise<void> {
  const cwd = sample('chaincode-javascript');
  const ports = await freePorts(1);
  const address = `${HOST}:${ports[0]}`;
  for (const organization of ORGANIZATIONS) {
    const { packageId } = await network.install(organization, name, { address });
    network.packageIds.set(serviceOf(organization, name), packageId);
  }
  const id = network.packageIds.get(serviceOf('Org1', name))!;
  const cli = join(cwd, 'node_modules/fabric-shim/cli.js');
  const { folder, layout, connections } = network.context;
  network.processes.add({
    ...folder.chaincode(name),
    kind: 'chaincode',
    name,
    program: process.execPath,
    args: [cli, 'server', '--chaincode-address', address, '--chaincode-id', id, '--module-path', cwd],
    environment: {},
    ports,
  });
  await network.processes.start(name);
  await network.define({ ...layout.chaincodes[0]!, name }, connections);
}

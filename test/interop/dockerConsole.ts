/**
 * The test network in a Docker engine of its own, for trials: `FABRIC_BIN=… FABRIC_SAMPLES=… node test/interop/dockerConsole.ts`, as root.
 * It then reads JavaScript with `engine` and `network`, such as `await network.createChannel('second')`. All ends with its input.
 */
import { once } from 'node:events';
import { start } from 'node:repl';
import { DockerEngine } from '../kit/container/dockerEngine.ts';
import { DockerTestNetwork } from './dockerTestNetwork.ts';
import { GoTools } from './goTools.ts';

const [tools] = await GoTools.all();
await using engine = await DockerEngine.start();
using network = await DockerTestNetwork.install(engine, tools!);
await network.upWithSample();
await network.createChannel('mychannel');
process.stdout.write(`In another shell:
  export DOCKER_HOST=${engine.environment.DOCKER_HOST} DOCKER_CONFIG=${engine.environment.DOCKER_CONFIG}
  ${engine.path('ftl')} start --docker
  ${engine.path('inside')} COMMAND    # where the ports are
Here:
  await network.contract('mychannel').submitTransaction('CreateAsset', 'car', 'Ann', '5')
  await engine.forward(PORT)    # an address for a browser
`);
const repl = start();
Object.assign(repl.context, { engine, network });
await once(repl, 'exit');

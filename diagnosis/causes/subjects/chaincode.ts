import { KNOWN_FAULTS } from '#trace/releases/knownFaults.ts';
import { SLOW_QUERY } from '../commonAlternatives.ts';
import type { ProgramRemedy, Subject } from '../entry.ts';
import { FABRIC_PROGRAMS } from '../programs.ts';

const OUT_OF_MEMORY = [
  /container exited with \d+ \(out of memory\)/,
  'The container engine reports that the chaincode’s container ran out of memory. The limit is `vm.docker.hostConfig.Memory`.',
  '容器引擎报告其容器内存耗尽。内存上限为 `vm.docker.hostConfig.Memory`。',
] as const;
const KILLED = [
  /container exited with 137(?!\d| \(out)/,
  'Status 137 means that it was killed, for example at the limit `vm.docker.hostConfig.Memory`.',
  '状态 137 表示它被强制终止，例如达到了 `vm.docker.hostConfig.Memory` 上限。',
] as const;
const LAST_OUTPUT = [
  /container exited with \w+(?: \(out of memory\))?: \S/,
  'The message ends with the chaincode’s last output.',
  '消息末尾是它最后的输出。',
] as const;

const CORRECT_IMAGE: readonly ProgramRemedy[] = [
  [
    ['docker', 'kubectl'],
    'Correct the image’s name and tag, and check the variables that they use. Use the tag of a release, because `latest` may not exist.',
    '请更正镜像的名称和标签，并检查它们使用的变量。请使用具体版本的标签，因为 `latest` 可能不存在。',
  ],
];

export const CHAINCODE: Subject = {
  docker_engine_too_new: {
    patterns: [
      /docker[\w.-]*\.sock: write: broken pipe/,
      /client version \S+ is too old\. Minimum supported API version/,
    ],
    incident: 'chaincode_unavailable',
    programs: FABRIC_PROGRAMS,
    example:
      'could not build chaincode: docker build failed: docker image build failed: write unix @->/run/docker.sock: write: broken pipe',
    title: ['Docker refused the peer’s build request', 'Docker 拒绝了节点的构建请求'],
    cause: [
      'Docker aborted the peer’s request to build the chaincode. A peer with this defect cannot build with Docker Engine 29 or newer.',
      'Docker 终止了节点构建链码的请求。有此缺陷的节点无法使用 Docker Engine 29 或更高版本进行构建。',
    ],
    remedy: [
      '`docker version` shows the engine’s version. You can also use Docker Engine 28, or run the chaincode as a service.',
      '`docker version` 可显示引擎版本。也可以使用 Docker Engine 28，或以服务方式运行链码。',
    ],
    defect: KNOWN_FAULTS.docker_api,
  },
  chaincode_container_exited: {
    patterns: [/container exited with (?<status>-?\d+)/],
    unless: /stream terminated: container exited/,
    incident: 'chaincode_unavailable',
    example: 'could not launch chaincode lots_1:e0ce1a7f: chaincode registration failed: container exited with 0',
    title: ['The chaincode exited before it registered', '链码在注册之前已退出'],
    cause: [
      'The chaincode’s process exited with status {status} before it registered with the peer. Only its own output shows why.',
      '链码进程在向节点注册之前以状态 {status} 退出。只有它自己的输出能说明原因。',
    ],
    details: [OUT_OF_MEMORY, KILLED, LAST_OUTPUT],
    remedy: [
      'Set `vm.docker.attachStdout` (`CORE_VM_DOCKER_ATTACHSTDOUT=true`) and call the chaincode again, so that the peer logs the output. Check that the program starts the chaincode, and that it can reach `peer.chaincodeAddress` in the network `vm.docker.hostConfig.NetworkMode`.',
      '请设置 `vm.docker.attachStdout`（`CORE_VM_DOCKER_ATTACHSTDOUT=true`）并再次调用，使节点记录其输出。检查程序是否启动了链码，以及它能否在 `vm.docker.hostConfig.NetworkMode` 网络中访问 `peer.chaincodeAddress`。',
    ],
  },
  chaincode_service_unreachable: {
    patterns: [/error creating grpc connection to (?<address>[\w.[\]:-]+:\d+)/],
    incident: 'chaincode_unavailable',
    covers: /deadline exceeded/,
    example:
      'could not launch chaincode basic_1.0:e27b8b3a: error cannot create connection for basic_1.0:e27b8b3a: error creating grpc connection to basic:9999: failed to create new connection: connection refused',
    title: ['The peer cannot reach the chaincode service', '节点无法连接链码服务'],
    cause: [
      'The peer could not connect to the chaincode service at {address}. The service is not running or is cut off, or the address or the TLS settings in the package’s `connection.json` are wrong.',
      '节点无法连接到 {address} 上的链码服务。该服务未运行或连接中断，或者链码包的 `connection.json` 中的地址或 TLS 设置有误。',
    ],
    remedy: [
      'Check that the chaincode service runs, and that the peer can reach it at {address} (`CHAINCODE_SERVER_ADDRESS`). The peer connects again at the next call.',
      '请检查链码服务是否在运行，以及节点能否通过 {address} 访问它（`CHAINCODE_SERVER_ADDRESS`）。节点会在下次调用时重新连接。',
    ],
    alternatives: [
      {
        cause: ['The chaincode service is not running.', '链码服务未运行。'],
        test: [
          '`docker ps -a` or `kubectl get pods` does not show it as running.',
          '`docker ps -a` 或 `kubectl get pods` 未显示它正在运行。',
        ],
        remedy: [
          'Start the chaincode service. The peer connects again at the next call.',
          '请启动链码服务。节点会在下次调用时重新连接。',
        ],
      },
      {
        cause: ['The peer cannot reach the address in the package.', '节点无法访问链码包中的地址。'],
        test: [
          'The service runs, but `nc -vz HOST PORT` for {address} fails in the peer’s container.',
          '服务在运行，但在节点的容器中对 {address} 执行 `nc -vz HOST PORT` 失败。',
        ],
        remedy: [
          'Let the service listen on `0.0.0.0` and that port (`CHAINCODE_SERVER_ADDRESS`), or correct `address` in `connection.json` and install and approve the new package.',
          '请让服务监听 `0.0.0.0` 和该端口（`CHAINCODE_SERVER_ADDRESS`），或更正 `connection.json` 中的 `address`，然后安装并批准新的链码包。',
        ],
      },
      {
        ruledOutBy: /connection refused|no such host/,
        cause: ['The TLS settings of the package and the service differ.', '链码包与服务的 TLS 设置不一致。'],
        test: [
          '`openssl s_client -connect {address}` contradicts `tls_required` or `root_cert` in `connection.json`.',
          '`openssl s_client -connect {address}` 的结果与 `connection.json` 中的 `tls_required` 或 `root_cert` 不符。',
        ],
        remedy: [
          'Change the service’s TLS settings, or correct `connection.json` and install and approve the new package.',
          '请更改服务的 TLS 设置，或更正 `connection.json`，然后安装并批准新的链码包。',
        ],
      },
    ],
  },
  chaincode_stream_ended: {
    patterns: [/chaincode stream terminated/],
    incident: 'chaincode_unavailable',
    example: 'failed to execute transaction 5e0cf7bd: error sending: chaincode stream terminated',
    title: ['The chaincode disconnected during the call', '链码在调用期间断开连接'],
    cause: [
      'The connection to the chaincode ended while it executed the transaction. It crashed, ran out of memory, was stopped or was cut off.',
      '链码执行交易期间，与它的连接中断了。它已崩溃、内存耗尽、被停止或网络中断。',
    ],
    details: [
      [/container exited with (?<status>-?\d+|SIG\w+)/, 'It exited with status {status}.', '它以状态 {status} 退出。'],
      OUT_OF_MEMORY,
      KILLED,
      LAST_OUTPUT,
    ],
    remedy: [
      'Read the chaincode’s output for a panic or an exception. For containers that the peer starts, set `CORE_VM_DOCKER_ATTACHSTDOUT=true`.',
      '请在链码的输出中查找 panic 或异常。对于由节点启动的容器，请设置 `CORE_VM_DOCKER_ATTACHSTDOUT=true`。',
    ],
    alternatives: [
      {
        cause: ['The chaincode crashed.', '链码崩溃了。'],
        test: [
          'Its output ends with a panic or an exception. For containers that the peer starts, set `CORE_VM_DOCKER_ATTACHSTDOUT=true` to see it.',
          '其输出以 panic 或异常结束。对于由节点启动的容器，请设置 `CORE_VM_DOCKER_ATTACHSTDOUT=true` 以查看输出。',
        ],
        remedy: ['Correct the function in the stack trace.', '请修正堆栈跟踪中的函数。'],
      },
      {
        shownBy: /exited with \d+ \(out of memory\)/,
        cause: ['The chaincode ran out of memory.', '链码内存耗尽。'],
        test: [
          '`docker events` shows `oom`, or `kubectl describe pod` shows `OOMKilled`.',
          '`docker events` 显示 `oom`，或 `kubectl describe pod` 显示 `OOMKilled`。',
        ],
        remedy: ['Raise its memory limit, or read less in one call.', '请调高其内存上限，或减少单次调用读取的数据。'],
      },
      {
        cause: ['The chaincode was stopped or cut off.', '链码被停止或连接中断。'],
        test: [
          'Its output has no error, and `docker events` or `kubectl get events` shows a stop, or it still runs.',
          '其输出中没有错误，且 `docker events` 或 `kubectl get events` 显示它被停止，或它仍在运行。',
        ],
        remedy: [
          'Start it if it is a service, check proxies between it and the peer, and call again.',
          '若它是服务，请启动它；检查它与节点之间的代理，然后再次调用。',
        ],
      },
    ],
  },
  install_timeout: {
    patterns: [/timeout expired while executing transaction/],
    context: /chaincode install failed|InstallChaincode/,
    example: 'chaincode install failed with status: 500 - error sending: timeout expired while executing transaction',
    title: ['The chaincode’s build took too long', '链码构建耗时过长'],
    cause: [
      'The peer builds a chaincode when it is installed, and the build did not finish in time. Usually it waits for downloads of dependencies or images. No chaincode ran.',
      '节点在安装链码时进行构建，而构建未能及时完成。通常是在等待下载依赖或镜像。链码尚未运行。',
    ],
    remedy: [
      'The build may still finish: check `peer lifecycle chaincode queryinstalled`. Package the dependencies (`go mod vendor`), pull the builder’s image first, or raise `chaincode.installTimeout` (300 s).',
      '构建仍可能完成：请用 `peer lifecycle chaincode queryinstalled` 检查。可将依赖打包（`go mod vendor`）、预先拉取构建镜像，或调高 `chaincode.installTimeout`（300 秒）。',
    ],
  },
  chaincode_timeout: {
    patterns: [/timeout expired while executing transaction/],
    incident: 'chaincode_unavailable',
    example: 'failed to execute transaction 5e0cf7bd: error sending: timeout expired while executing transaction',
    title: ['The chaincode did not respond in time', '链码未及时响应'],
    cause: [
      'The chaincode did not finish within the peer’s limit. It hangs, is cut off, does too much in one call, or waits for a slow state database.',
      '链码未在节点的时限内完成。它已挂起、连接中断、单次调用的工作过多，或在等待缓慢的状态数据库。',
    ],
    remedy: [
      'Check the chaincode’s output and CouchDB. Use indexes and pagination for large queries. The limit is `chaincode.executetimeout` (30 s).',
      '请检查链码的输出和 CouchDB。对大型查询使用索引和分页。时限由 `chaincode.executetimeout`（30 秒）决定。',
    ],
    alternatives: [
      SLOW_QUERY,
      {
        cause: ['The chaincode hangs, or waits for another service.', '链码已挂起，或在等待其他服务。'],
        test: [
          'The chaincode’s output shows that the function began but did not end.',
          '链码的输出显示函数已开始但未结束。',
        ],
        remedy: [
          'Correct the function, and give its calls a timeout. If it needs more time, raise `chaincode.executetimeout` (30 s).',
          '请修正该函数，并为其调用设置超时。若确需更多时间，请调高 `chaincode.executetimeout`（30 秒）。',
        ],
      },
      {
        cause: ['The chaincode is frozen or cut off from the peer.', '链码已冻结或与节点的连接中断。'],
        test: [
          'All functions fail on this peer, and the chaincode’s output shows no call.',
          '此节点上的所有函数都失败，且链码的输出中没有任何调用。',
        ],
        remedy: [
          'Restart the chaincode, and check the network between it and the peer.',
          '请重启链码，并检查它与节点之间的网络。',
        ],
      },
    ],
  },
  chaincode_not_launched: {
    patterns: [/could not launch chaincode/, /chaincode registration failed/],
    rank: 'general',
    incident: 'chaincode_unavailable',
    example: 'could not launch chaincode lots_1:e0ce1a7f: error starting container',
    title: ['The peer could not start the chaincode', '节点无法启动链码'],
    cause: [
      'The peer could not build, start or connect to the chaincode. The end of the message names the step that failed.',
      '节点无法构建、启动或连接链码。消息末尾指出了失败的步骤。',
    ],
    remedy: [
      'Read the peer’s log at that time and the chaincode’s output (`CORE_VM_DOCKER_ATTACHSTDOUT=true`).',
      '请查看节点在该时间的日志和链码的输出（`CORE_VM_DOCKER_ATTACHSTDOUT=true`）。',
    ],
  },
  chaincode_error: {
    isOfChaincode: true,
    patterns: [
      /chaincode response (?<status>\d+), (?!error in simulation|make sure the chaincode|failed to execute transaction|error validating proposal|failed to invoke backing|Failed to authorize invocation|Failed to get (?:transaction with id|block )|access denied for \[|Invalid chain ID)/,
      /transaction returned with failure/,
    ],
    rank: 'general',
    example: 'chaincode response 500, the asset asset7 does not exist',
    title: ['The chaincode returned an error', '链码返回了错误'],
    cause: ['The chaincode ran and returned its own error message.', '链码已运行并返回错误，错误文本出自链码本身。'],
    remedy: [
      'Search the chaincode’s source for the error, and check the function’s arguments.',
      '请在链码源代码中查找错误消息，并检查函数的参数。',
    ],
  },
  docker_unreachable: {
    patterns: [
      /cannot connect to Docker endpoint/,
      /Cannot connect to the Docker daemon/,
      /docker\.sock: connect: (?:no such file|permission denied|connection refused)/,
      /permission denied while trying to connect to the Docker/,
      /Couldn't connect to Docker daemon|failed to connect to the docker API|docker daemon is not running/,
      /error during connect: .*?pipe.{1,3}docker/,
      /Error while fetching server API version: .*?(?:FileNotFoundError|PermissionError|ConnectionRefusedError)/,
    ],
    incident: 'chaincode_unavailable',
    example:
      'could not build chaincode: docker build failed: docker image inspection failed: cannot connect to Docker endpoint',
    title: ['Docker cannot be reached', '无法连接 Docker'],
    cause: [
      'Docker is not running, its socket is not where the process expects it, or the process has no permission to use it.',
      'Docker 未运行、其套接字不在进程预期的位置，或进程无权使用它。',
    ],
    remedy: [
      'Check that Docker runs, and that its socket is mounted into the peer’s container at `CORE_VM_ENDPOINT`. Without Docker, as in Kubernetes, run the chaincode as a service. If the package is already for a chaincode service, no external builder accepted it.',
      '请检查 Docker 是否在运行，以及其套接字是否挂载到节点容器中 `CORE_VM_ENDPOINT` 指定的位置。没有 Docker 时（例如在 Kubernetes 中），请以服务方式运行链码。若链码包已是服务类型，则说明没有外部构建器接受它。',
    ],
    remedies: [
      [
        ['docker'],
        'Start Docker, and check `DOCKER_HOST` and `docker context ls`. Your user must be in the group `docker`.',
        '请启动 Docker，并检查 `DOCKER_HOST` 和 `docker context ls`。你的用户必须属于 `docker` 组。',
      ],
    ],
    alternatives: [
      {
        ruledOutBy: /permission denied/,
        cause: ['Docker is not running.', 'Docker 未运行。'],
        test: ['`docker info` fails on the host.', '在主机上执行 `docker info` 失败。'],
        remedy: ['Start Docker.', '请启动 Docker。'],
      },
      {
        programs: ['peer'],
        ruledOutBy: /permission denied/,
        cause: ['The peer’s container lacks Docker’s socket.', '节点的容器中没有 Docker 的套接字。'],
        test: ['The path in `vm.endpoint` does not exist in the container.', '容器中不存在 `vm.endpoint` 指定的路径。'],
        remedy: [
          'Mount the socket, and check `CORE_VM_ENDPOINT`. Without Docker, as in Kubernetes, run the chaincode as a service. If the package is already for a chaincode service, no external builder accepted it.',
          '请挂载套接字，并检查 `CORE_VM_ENDPOINT`。没有 Docker 时（例如在 Kubernetes 中），请以服务方式运行链码。若链码包已是服务类型，则说明没有外部构建器接受它。',
        ],
      },
      {
        shownBy: /docker\.sock: connect: permission denied|permission denied while trying to connect|PermissionError/,
        ruledOutBy: /connect: (?:no such file|connection refused)/,
        cause: ['The process has no permission to use Docker’s socket.', '进程无权使用 Docker 的套接字。'],
        test: [
          '`ls -l` shows an owner and a group of the socket that `id` does not list for the process’s user.',
          '`ls -l` 显示的套接字属主和属组不在该进程用户的 `id` 结果中。',
        ],
        remedy: [
          'Add the process’s user to the socket’s group, and start the process again.',
          '请将进程的用户加入套接字的属组，然后重新启动该进程。',
        ],
        remedies: [
          [
            ['docker'],
            'Run `sudo usermod -aG docker $USER`, and log in again.',
            '请运行 `sudo usermod -aG docker $USER`，然后重新登录。',
          ],
        ],
      },
    ],
  },
  docker_network_missing: {
    patterns: [/network (?<network>[\w.-]+) not found/],
    context: /API error|daemon|container/,
    incident: 'chaincode_unavailable',
    programs: FABRIC_PROGRAMS,
    example: 'error starting container: API error (404): network fabric_test not found',
    title: ['The Docker network does not exist', 'Docker 网络不存在'],
    cause: [
      'A container is configured to start in the Docker network {network}, which does not exist. Compose prefixes networks with the project’s name.',
      '容器要在 Docker 网络 {network} 中启动，但该网络不存在。Compose 会在网络名前加上项目名。',
    ],
    remedy: [
      'Set `CORE_VM_DOCKER_HOSTCONFIG_NETWORKMODE` to the peer’s network as `docker network ls` shows it.',
      '请将 `CORE_VM_DOCKER_HOSTCONFIG_NETWORKMODE` 设为 `docker network ls` 所显示的节点所在网络。',
    ],
  },
  docker_image_missing: {
    patterns: [
      /manifest for \S+ not found/,
      /pull access denied for/,
      /no such image/,
      /no matching manifest for/,
      /Failed to pull \S*hyperledger\S*/,
      /manifest unknown|ErrImagePull|ImagePullBackOff|failed to resolve reference \S+ \S+ not found/,
    ],
    incident: 'chaincode_unavailable',
    example:
      'docker build failed: Failed to pull hyperledger/fabric-ccenv:latest: API error (404): manifest for hyperledger/fabric-ccenv:latest not found',
    title: ['A Docker image is not available', 'Docker 镜像不可用'],
    cause: [
      'Docker does not have the image and could not pull it. Its name or tag is wrong, it does not exist for this processor, or the registry is unreachable.',
      'Docker 没有该镜像且无法拉取。名称或标签有误、没有适用于此处理器的版本，或镜像仓库无法访问。',
    ],
    remedy: [
      'Pull the image manually with the tag of a release. The peer’s images are `chaincode.builder` and the `runtime` of each language in `core.yaml`. ARM images exist for 2.5 and newer.',
      '请使用具体版本的标签手动拉取。节点使用的镜像由 `core.yaml` 中的 `chaincode.builder` 和各语言的 `runtime` 指定。ARM 镜像从 2.5 起提供。',
    ],
    remedies: CORRECT_IMAGE,
    alternatives: [
      {
        shownBy: /manifest for \S+ not found|manifest unknown|failed to resolve reference \S+ \S+ not found/,
        cause: ['The registry has no image with this name and tag.', '镜像仓库中没有此名称和标签的镜像。'],
        test: ['`docker manifest inspect IMAGE` finds nothing.', '`docker manifest inspect IMAGE` 未找到任何内容。'],
        remedy: [
          'Use the tag of a release. The peer’s images are `chaincode.builder` and the `runtime` of each language in `core.yaml`.',
          '请使用具体版本的标签。节点使用的镜像由 `core.yaml` 中的 `chaincode.builder` 和各语言的 `runtime` 指定。',
        ],
        remedies: CORRECT_IMAGE,
      },
      {
        shownBy: /no matching manifest for/,
        cause: ['The image does not exist for this processor.', '该镜像没有适用于此处理器的版本。'],
        test: [
          '`docker manifest inspect IMAGE` does not list this machine’s architecture.',
          '`docker manifest inspect IMAGE` 未列出本机的架构。',
        ],
        remedy: [
          'Use a release that has this architecture. ARM images exist for 2.5 and newer.',
          '请使用支持此架构的版本。ARM 镜像从 2.5 起提供。',
        ],
      },
      {
        cause: ['The registry is unreachable, or requires a login.', '镜像仓库无法访问，或要求登录。'],
        test: [
          '`docker pull IMAGE` fails with a network or an authentication error.',
          '`docker pull IMAGE` 因网络或认证错误而失败。',
        ],
        remedy: [
          'Pull the image manually after `docker login`, or load it with `docker load`.',
          '请在 `docker login` 后手动拉取镜像，或用 `docker load` 加载它。',
        ],
      },
    ],
  },
  build_tool_missing: {
    patterns: [
      /(?<tool>npm|Go toolchain|Java|Maven|Gradle)(?: \(\w+\))? not found(?: for user \d+)?, but this chaincode/,
    ],
    incident: 'chaincode_unavailable',
    example: 'could not build chaincode: Maven (mvn) not found for user 65534, but this chaincode needs it',
    title: ['The peer lacks a tool that the chaincode needs', '节点缺少链码所需的工具'],
    cause: [
      'FTL’s peer builds and runs this chaincode as a process, and did not find {tool} or has no permission to run it.',
      'FTL 节点以进程方式构建并运行该链码，但未找到 {tool} 或无权运行它。',
    ],
    remedy: [
      'Install it for all users and put it on the peer’s `PATH`, or run the chaincode in a container (`vm.endpoint`) or as a service.',
      '请为所有用户安装该工具并将其加入节点的 `PATH`，或在容器中（`vm.endpoint`）或以服务方式运行链码。',
    ],
  },
  build_go_version: {
    patterns: [
      /invalid go version \S+ must match format/,
      /go\.mod requires go >= /,
      /unknown directive: toolchain/,
      /note: module requires Go \d/,
      /go:build comment without \/\/ \+build comment/,
      /package \S+ is not in (?:GOROOT|std)/,
    ],
    example:
      'Error returned from build: 1 "go: errors parsing go.mod: invalid go version \'1.21.0\': must match format 1.23"',
    title: ['The Go version that builds the chaincode is too old', '构建链码的 Go 版本过旧'],
    cause: [
      'The chaincode or a dependency probably needs a newer Go version than the build uses. A peer builds with the Go version in its `fabric-ccenv` image.',
      '链码或其依赖很可能需要比构建所用版本更新的 Go。节点使用其 `fabric-ccenv` 镜像中的 Go 进行构建。',
    ],
    remedy: [
      'Pull the latest patch release of `fabric-ccenv` (`chaincode.builder`), or lower the `go` line and the dependencies in `go.mod`.',
      '请拉取 `fabric-ccenv`（`chaincode.builder`）的最新补丁版本，或降低 `go.mod` 中的 `go` 版本和依赖版本。',
    ],
    remedies: [
      [
        ['go'],
        'Install a Go release that satisfies the `go` line in `go.mod`. `go version` shows the release in `PATH`.',
        '请安装满足 `go.mod` 中 `go` 行要求的 Go 版本。`go version` 可显示 `PATH` 中的版本。',
      ],
    ],
  },
  build_go_modules: {
    patterns: [
      /inconsistent vendoring/,
      /missing go\.sum entry/,
      /cannot find (?:module providing )?package \S+/,
      /no required module provides package/,
      /updates to go\.mod needed/,
      /go\.mod file not found/,
    ],
    example: 'Error returned from build: 1 "go: inconsistent vendoring in /chaincode/input/src"',
    title: ['The chaincode’s Go modules are incomplete', '链码的 Go 模块不完整'],
    cause: [
      '`go.mod`, `go.sum` and `vendor` are missing or do not match the source.',
      '`go.mod`、`go.sum` 和 `vendor` 缺失或与源代码不一致。',
    ],
    remedy: [
      'Run `go mod tidy` and `go mod vendor` in the chaincode’s folder, and package it again.',
      '请在链码目录中运行 `go mod tidy` 和 `go mod vendor`，然后重新打包。',
    ],
  },
  build_download_failed: {
    patterns: [
      /(?:\/@v\/|\/lookup\/[^ ]+@v|\/maven2\b|\/distributions\/gradle-|Could not transfer artifact|npm (?:ERR!|error) request to).*?(?:timeout|timed out|refused|no such host|EAI_AGAIN|ENOTFOUND|ETIMEDOUT|unknown authority)/,
      /npm (?:ERR!|error) (?:code (?:EAI_AGAIN|ENOTFOUND|ETIMEDOUT)|network)/,
    ],
    example:
      'Error returned from build: 1 "go: Get https://proxy.example.com/example.com/x/@v/v1.0.0.mod: dial tcp 192.0.2.1:443: i/o timeout"',
    title: ['The build cannot download dependencies', '构建无法下载依赖'],
    cause: [
      'The build could not reach the registry of the chaincode’s dependencies.',
      '构建过程无法访问链码依赖所在的仓库。',
    ],
    remedy: [
      'Package the dependencies with the chaincode (`go mod vendor`), configure a reachable registry (`GOPROXY`, `.npmrc`), or run the chaincode as a service.',
      '请将依赖与链码一起打包（`go mod vendor`）、配置可访问的仓库（`GOPROXY`、`.npmrc`），或以服务方式运行链码。',
    ],
    remedies: [
      [
        ['npm', 'go', 'javaBuild'],
        'Check this machine’s DNS and proxy settings, or configure a reachable registry for the build tool.',
        '请检查本机的 DNS 和代理设置，或为构建工具配置可访问的仓库。',
      ],
    ],
  },
  builder_missing: {
    patterns: [/unknown chaincodeType: \w+/, /no DockerBuilder, cannot build/],
    incident: 'chaincode_unavailable',
    example:
      'docker build failed: platform builder failed: Failed to generate a Dockerfile: Unknown chaincodeType: CCAAS',
    title: ['No builder accepts the chaincode package', '没有构建器接受该链码包'],
    cause: [
      'No external builder of the peer accepted the package’s type, and Docker cannot build it.',
      '节点的外部构建器都不接受该链码包的类型，Docker 也无法构建它。',
    ],
    remedy: [
      'Add the builder under `chaincode.externalBuilders` in `core.yaml` (`/opt/hyperledger/ccaas_builder` in the image), and check `type` in the package’s `metadata.json`.',
      '请在 `core.yaml` 的 `chaincode.externalBuilders` 下添加构建器（镜像中为 `/opt/hyperledger/ccaas_builder`），并检查链码包 `metadata.json` 中的 `type`。',
    ],
  },
  external_builder_failed: {
    patterns: [/(?:external )?builder (?<builder>\S+) (?:run |release )?failed: exit status \d+/],
    incident: 'chaincode_unavailable',
    example: "external builder failed to build: external builder 'ccaas_builder' failed: exit status 1",
    title: ['An external builder failed', '外部构建器失败'],
    cause: ['A script of the builder {builder} ended with an error.', '构建器 {builder} 的某个脚本以错误结束。'],
    remedy: [
      'The peer logs the script’s output under `chaincode.externalbuilder`. For a chaincode service, check that `code.tar.gz` has a valid `connection.json` at its top level.',
      '节点在 `chaincode.externalbuilder` 下记录脚本的输出。对于链码服务，请检查 `code.tar.gz` 的顶层是否有有效的 `connection.json`。',
    ],
  },
  build_failed: {
    patterns: [/Error returned from build: \d+/, /could not build chaincode/, /error building (?:chaincode|image)/],
    rank: 'general',
    incident: 'chaincode_unavailable',
    example:
      'could not build chaincode: docker build failed: Error returned from build: 1 "./main.go:9:2: undefined: x"',
    title: ['The chaincode could not be built', '链码构建失败'],
    cause: [
      'The peer could not build the chaincode. The end of the message, or “Build Output” in the peer’s log, has the builder’s own error.',
      '节点无法构建链码。消息末尾或节点日志中的“Build Output”包含构建器自己的错误。',
    ],
    remedy: [
      'Build the chaincode on your machine with the same version of the language, correct it, and package it again.',
      '请在本机用相同的语言版本构建链码，修正后重新打包。',
    ],
  },
  chaincode_start_timeout: {
    patterns: [/timeout expired while starting chaincode/],
    incident: 'chaincode_unavailable',
    example:
      'could not launch chaincode basic_1.0:e27b8b3a: timeout expired while starting chaincode basic_1.0:e27b8b3a for transaction',
    title: ['The chaincode did not register in time', '链码未及时注册'],
    cause: [
      'The chaincode did not register within `chaincode.startuptimeout`. It cannot reach the peer, starts slowly, or registers with a different package ID.',
      '链码未在 `chaincode.startuptimeout` 内注册。它无法连接节点、启动缓慢，或以其他链码包 ID 注册。',
    ],
    remedy: [
      'Read the chaincode’s output. Check `peer.chaincodeAddress` and the Docker network. A chaincode service’s `CHAINCODE_ID` must be the package ID that `peer lifecycle chaincode queryinstalled` shows.',
      '请查看其输出，并检查 `peer.chaincodeAddress` 和 Docker 网络。链码服务的 `CHAINCODE_ID` 必须是 `peer lifecycle chaincode queryinstalled` 显示的链码包 ID。',
    ],
    alternatives: [
      {
        cause: ['The chaincode cannot reach the peer.', '链码无法连接节点。'],
        test: ['The chaincode’s output has a connection error.', '链码的输出中有连接错误。'],
        remedy: [
          'Correct `peer.chaincodeAddress` and `vm.docker.hostConfig.NetworkMode`.',
          '请更正 `peer.chaincodeAddress` 和 `vm.docker.hostConfig.NetworkMode`。',
        ],
      },
      {
        cause: ['The chaincode registers with another package ID.', '链码以其他链码包 ID 注册。'],
        test: [
          'The service’s `CHAINCODE_ID` differs from the ID in `peer lifecycle chaincode queryinstalled`.',
          '服务的 `CHAINCODE_ID` 与 `peer lifecycle chaincode queryinstalled` 中的 ID 不同。',
        ],
        remedy: ['Start the service with the approved package ID.', '请使用已批准的链码包 ID 启动服务。'],
      },
      {
        cause: ['The chaincode starts slowly.', '链码启动缓慢。'],
        test: [
          'Its output shows that it is still starting when the error appears.',
          '其输出显示错误出现时它仍在启动。',
        ],
        remedy: [
          'Give it more processor time, or raise `chaincode.startuptimeout`.',
          '请为它分配更多处理器时间，或调高 `chaincode.startuptimeout`。',
        ],
      },
    ],
  },
  chaincode_id_mismatch: {
    patterns: [
      /claimed to start chaincode container for \S+ but could not find handler/,
      /peer will not accept external chaincode connection/,
      /duplicate chaincodeID/,
    ],
    incident: 'chaincode_unavailable',
    example: 'claimed to start chaincode container for basic_1.0:e27b8b3a but could not find handler',
    title: ['The chaincode did not register under the expected ID', '链码未以预期的 ID 注册'],
    cause: [
      'The chaincode registered with a different package ID than the peer expected, registered twice, or disconnected at once.',
      '链码注册时使用的链码包 ID 与节点预期的不同、重复注册，或立即断开了连接。',
    ],
    remedy: [
      'Start the chaincode with the approved package ID in `CHAINCODE_ID` or `CORE_CHAINCODE_ID_NAME`. The ID changes with every change of the package.',
      '请在 `CHAINCODE_ID` 或 `CORE_CHAINCODE_ID_NAME` 中使用已批准的链码包 ID 启动链码。链码包每次变更，该 ID 都会改变。',
    ],
  },
  write_after_query: {
    patterns: [
      /(?:Paginated queries are|Queries on pvt data is) supported only in a read-only transaction/,
      /already performed (?:a paginated query|queries on pvt data)\. Writes are not allowed/,
    ],
    example:
      'txid [5e0cf7bd]: unsuppored transaction. Transaction has already performed a paginated query. Writes are not allowed',
    title: ['This kind of query cannot be combined with writes', '此类查询不能与写入同时使用'],
    cause: [
      'A transaction that writes may use neither paginated queries nor range or rich queries on private data.',
      '执行写入的交易不能使用分页查询，也不能对私有数据使用范围查询或富查询。',
    ],
    remedy: [
      'Evaluate the query first, and pass the keys to a second transaction that writes.',
      '请先单独执行查询，再将键传给执行写入的第二笔交易。',
    ],
  },
  call_after_end: {
    patterns: [/no ledger context/],
    example: 'PUT_STATE failed: transaction ID: 5e0cf7bd: no ledger context',
    title: ['The chaincode used the ledger outside a transaction', '链码在交易之外访问了账本'],
    cause: [
      'The chaincode called the peer after the transaction had ended, because the transaction timed out or the function returned without waiting for the call.',
      '链码在交易结束后调用了节点：交易已超时，或函数未等待该调用就已返回。',
    ],
    remedy: [
      'Await every call of the stub, also in loops. If the log shows a timeout before this error, make the function faster.',
      '请等待 stub 的每次调用，循环中也是如此。若日志中此前有超时，请加快该函数。',
    ],
  },
  chaincode_cannot_reach_peer: {
    patterns: [
      /error trying to connect to local peer/,
      /Error starting (?:[\w-]+ ){0,4}chaincode: .{0,120}?(?:deadline exceeded|connection refused|no such host|i\/o timeout)/,
      /Chat stream with peer - on error: .{0,40}?UNAVAILABLE/,
    ],
    rank: 'general',
    example: 'Error starting chaincode: error trying to connect to local peer: context deadline exceeded',
    title: ['The chaincode cannot reach its peer', '链码无法连接其节点'],
    cause: [
      'The chaincode runs, but has no connection to its peer. The peer is down, its address does not work from the chaincode’s container, or TLS fails.',
      '链码在运行，但没有连上其节点。节点已停止、其地址从链码容器无法访问，或 TLS 失败。',
    ],
    remedy: [
      'Check `peer.chaincodeAddress` and `peer.chaincodeListenAddress`, and the container’s network and DNS (`vm.docker.hostConfig.NetworkMode`, `Dns`).',
      '请检查 `peer.chaincodeAddress`、`peer.chaincodeListenAddress`，以及容器的网络和 DNS（`vm.docker.hostConfig.NetworkMode`、`Dns`）。',
    ],
  },
};

import { defineTexts } from '#trace/texts/templates.ts';

export const KUBERNETES_TEXTS = defineTexts('kubernetes', {
  noKubeconfig: [
    'There is no kubeconfig at {paths}. Set KUBECONFIG to the file that kubectl uses.',
    '{paths} 处没有 kubeconfig：请将 KUBECONFIG 设为 kubectl 使用的文件。',
  ],
  noServiceAccount: [
    "FTL's pod has no service account token. Set automountServiceAccountToken to true.",
    'FTL 的 Pod 没有服务账号令牌：请将 automountServiceAccountToken 设为 true。',
  ],
  badKubeconfig: [
    'The kubeconfig {path} cannot be read. Check it with `kubectl config view`.',
    '无法读取 kubeconfig {path}：请用 `kubectl config view` 检查。',
  ],
  badField: [
    'In the kubeconfig {path}, the field {field} is missing or invalid. Check it with `kubectl config view`.',
    'kubeconfig {path} 中的字段 {field} 缺失或无效：请用 `kubectl config view` 检查。',
  ],
  badAddress: [
    '{setting} is not a URL. Correct it, and percent-encode special characters in the password.',
    '{setting} 不是 URL：请更正，并对密码中的符号进行百分号编码。',
  ],
  unreadableFile: [
    'FTL cannot read a file that the kubeconfig names ({reason}). Correct its path or its permissions.',
    'FTL 无法读取 kubeconfig 指定的文件（{reason}）：请更正其路径或权限。',
  ],
  noPlugin: [
    "The kubeconfig's credential plugin {command} cannot be started ({reason}). Install it where FTL runs.",
    '无法启动 kubeconfig 的凭据插件 {command}（{reason}）：请在运行 FTL 的机器上安装它。',
  ],
  silentPlugin: [
    'The credential plugin {command} has not answered yet, and may be waiting for you to sign in. Run `kubectl get pods` to check.',
    '凭据插件 {command} 尚未响应，可能在等待你登录：请运行 `kubectl get pods` 查看。',
  ],
  waitingPlugin: [
    'The credential plugin {command} has not answered yet. It says {output}. Follow these instructions while FTL runs, or sign in first with `kubectl get pods`.',
    '凭据插件 {command} 尚未响应，其提示为 {output}。请在 FTL 运行期间照做，或先用 `kubectl get pods` 登录。',
  ],
  noContext: [
    'The kubeconfig selects no cluster. Choose one with `kubectl config use-context`.',
    'kubeconfig 未选择集群：请用 `kubectl config use-context` 选择。',
  ],
  noCredentials: [
    'The kubeconfig gives no credentials for {server} ({reason}). Sign in, and check that `kubectl get pods` works.',
    'kubeconfig 未能提供 {server} 的凭据（{reason}）：请重新登录，直到 `kubectl get pods` 可用。',
  ],
  unreachable: [
    'The API server {server} is unreachable ({reason}). Check it with `kubectl cluster-info`.',
    '无法连接 API 服务器 {server}（{reason}）：请用 `kubectl cluster-info` 检查。',
  ],
  unreachableByProxy: [
    'The API server {server} is unreachable through the proxy {proxy} ({reason}). Check `proxy-url`, HTTPS_PROXY and NO_PROXY.',
    '无法通过代理 {proxy} 连接 API 服务器 {server}（{reason}）：请检查 `proxy-url`、HTTPS_PROXY 和 NO_PROXY。',
  ],
  notImpersonated: [
    'Kubernetes refuses the impersonation that the kubeconfig asks for ({reason}). Correct its fields `as` and `as-groups`.',
    'Kubernetes 拒绝了 kubeconfig 要求的身份模拟（{reason}）：请更正其 `as` 和 `as-groups` 字段。',
  ],
  unauthorized: [
    'The token or certificate for {server} has expired or is invalid. Sign in to the cluster again.',
    '{server} 的令牌或证书已过期或无效：请重新登录集群。',
  ],
  forbidden: [
    'FTL may not {verb} {resource} in the namespace {namespace}. Bind its account to a Role that allows this.',
    'FTL 无权在命名空间 {namespace} 中对 {resource} 执行 {verb}：请为其账号绑定允许此操作的 Role。',
  ],
  unknownNamespace: [
    'The namespace {namespace} does not exist. Pass a name from `kubectl get namespaces` to --namespace.',
    '命名空间 {namespace} 不存在：请从 `kubectl get namespaces` 中选择一个传给 --namespace。',
  ],
  failed: [
    'Kubernetes cannot serve {resource} ({reason}). Check `kubectl describe pods --namespace {namespace}`.',
    'Kubernetes 无法提供 {resource}（{reason}）：请查看 `kubectl describe pods --namespace {namespace}`。',
  ],
  noTunnel: [
    'Port forwarding to {pod} is slow or failing. If this persists, check it with `kubectl port-forward --namespace {namespace} {pod} :{port}`.',
    'Kubernetes 转发 {pod} 的端口缓慢或失败。如果情况持续，请用 `kubectl port-forward --namespace {namespace} {pod} :{port}` 检查。',
  ],
  noAddress: [
    '{container} has no address. Check that its pod is running.',
    '{container} 没有地址：请检查其 Pod 是否在运行。',
  ],
});

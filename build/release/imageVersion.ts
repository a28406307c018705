/** Files that contain the version of the container image, or the version of the chart. */
export const VERSIONED_FILES = [
  'deploy/Dockerfile',
  'deploy/compose.yaml',
  'elk/docker-compose.yml',
  'elk/kubernetes/ftl.yaml',
  'elk/kubernetes/setup.yaml',
  'deploy/helm/ftl/Chart.yaml',
  'docs/operate/docker.md',
  'docs/operate/from-explorer.md',
  'docs/operate/installation.md',
  'docs/operate/several-machines.md',
] as const;

export function withVersion(text: string, version: string): string {
  return text
    .replaceAll(/\bfabric-ftl:\d+\.\d+\.\d+(?:-[\w.]+)?/g, `fabric-ftl:${version}`)
    .replaceAll(/^(version|appVersion): \d+\.\d+\.\d+.*$/gm, `$1: ${version}`);
}

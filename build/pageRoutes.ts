import { methodOf } from '#server/http/operation.ts';
import { TYPED_OPERATIONS } from '#server/operations.ts';

/** The source of the page's table of routes. The page cannot import the operations themselves, because they hold the server's code. */
export function pageRoutes(): string {
  const lines = TYPED_OPERATIONS.map((operation) => {
    const method = methodOf(operation).toUpperCase();
    const fields = [
      `path: '${operation.path}'`,
      ...(method === 'GET' ? [] : [`method: '${method}'`]),
      ...(operation.scope === 'server' ? ['isOfServer: true'] : []),
    ];
    return `  ${operation.id}: { ${fields.join(', ')} },\n`;
  });
  return `// Generated from server/operations.ts by \`npm run docs\`.\nexport const ROUTES = {\n${lines.join('')}} as const;\n`;
}

import { relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { durationNameProblem } from './durationName.ts';
import { importProblem } from './importProblem.ts';
import { textComparisonProblem, textImportProblem, textMemberProblem } from './textFacts.ts';
import { undeclaredImport } from './undeclaredImport.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

interface ImportNode {
  readonly source: { readonly value?: unknown } | null;
  readonly importKind?: string;
  readonly exportKind?: string;
}

interface VariableNode {
  /** A pattern that destructures has no name. */
  readonly id: { readonly name?: string };
  readonly init: object | null;
}

interface MemberNode {
  readonly object: object;
  readonly property: { readonly name?: string };
}

interface BinaryNode {
  readonly operator: string;
  readonly left: object;
  readonly right: object;
}

interface SpecifierNode {
  readonly imported: { readonly name?: string };
  readonly parent: ImportNode;
}

interface RuleContext {
  readonly filename: string;
  readonly sourceCode: { getText(node: object): string };
  report(problem: { readonly node: object; readonly message: string }): void;
}

/** The rules `ftl/architecture`, `ftl/text-facts` and `ftl/duration-name` for oxlint. */
export default {
  meta: { name: 'ftl' },
  rules: {
    architecture: {
      create(context: RuleContext) {
        const file = relative(ROOT, context.filename).replaceAll(sep, '/');
        const check = (node: ImportNode): void => {
          const specifier = node.source?.value;
          const isType = (node.importKind ?? node.exportKind) === 'type';
          const message =
            typeof specifier === 'string'
              ? (importProblem(file, specifier, isType) ?? undeclaredImport(file, specifier))
              : null;
          if (message !== null) {
            context.report({ node, message });
          }
        };
        return {
          ImportDeclaration: check,
          ImportExpression: check,
          ExportNamedDeclaration: check,
          ExportAllDeclaration: check,
        };
      },
    },
    'text-facts': {
      create(context: RuleContext) {
        const source = (node: object) => context.sourceCode.getText(node);
        const report = (node: object, message: string | null): void => {
          if (message !== null) {
            context.report({ node, message });
          }
        };
        return {
          MemberExpression: (node: MemberNode) =>
            report(node, textMemberProblem(source(node.object), node.property.name ?? '')),
          BinaryExpression: (node: BinaryNode) =>
            report(node, textComparisonProblem(node.operator, source(node.left), source(node.right))),
          ImportSpecifier(node: SpecifierNode): void {
            const isOfTexts = String(node.parent.source?.value).endsWith('texts/mapValues.ts');
            report(node, isOfTexts ? textImportProblem(node.imported.name ?? '') : null);
          },
        };
      },
    },
    'duration-name': {
      create: (context: RuleContext) => ({
        VariableDeclarator(node: VariableNode): void {
          const message = node.init && durationNameProblem(node.id.name ?? '', context.sourceCode.getText(node.init));
          if (message !== null) {
            context.report({ node, message });
          }
        },
      }),
    },
  },
};

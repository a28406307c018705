/**
 * The API for plugins: `import … from 'fabric-ftl/plugins'`, wherever their files are (docs/nodes/plugins.md).
 */
export {
  defaultEndorsement,
  type Endorsement,
  type EndorsementContext,
  type EndorsementPlugin,
  type EndorsementPluginFactory,
} from './endorsementPlugins.ts';
export { unpackHeaders } from './unpackProposal.ts';
export type { ValidationContext, ValidationPlugin } from '#fabric/validation/policies/validationPlugins.ts';
export { IdentityView } from '#fabric/protos/serializedIdentity.ts';

export { cohortHolder, filePath, holderPath } from './credentials/addresses.rules.ts';
export { issuerAt } from './credentials/content.rules.ts';
export { bundleOf, credentialsOf, latestCredentials } from './credentials/queries.ts';
export { type IssuerDocument, issuerOrigin } from './format/issuer.rules.ts';
export { type Bundle, readSubmission } from './verifier/submission.rules.ts';
export { checkBundle } from './verifier/verify.rules.ts';

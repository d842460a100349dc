export { editionsNaming } from './core/naming.queries.ts';
export { territoriesWithReports } from './core/queries.ts';
export { editionPath, reportsTopic } from './core/rules.ts';

export { editionsNaming } from './core/naming.queries.ts';
export { territoriesWithReports } from './core/queries.ts';
export { both, editionPath, type Measure, noText, reportsTopic } from './core/rules.ts';

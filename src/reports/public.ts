export { territoriesWithReports } from './core/queries.ts';
export { reportsTopic } from './core/rules.ts';

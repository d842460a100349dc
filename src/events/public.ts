export { eventYear, nextEvents, territoriesWithAgenda } from './core/queries.ts';
export { agendaTopic } from './core/rules.ts';

export { eventYear, nextEvents, territoriesWithAgenda } from './core/queries.ts';
export { agendaTopic, publicPlace, whenText } from './core/rules.ts';

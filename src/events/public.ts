export { eventsHeld, eventYear, nextEvents, territoriesWithAgenda } from './core/queries.ts';
export { registrants } from './core/registrants.queries.ts';
export { agendaTopic, publicPlace } from './core/rules.ts';
export { firstDayOf, whenText } from './core/schedule.rules.ts';

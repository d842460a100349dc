export { eventPermissions } from './core/permissions.ts';
export {
  countParticipants,
  eventsHeld,
  eventYear,
  findEventAt,
  nextEvents,
  territoriesWithAgenda,
} from './core/queries.ts';
export { registrants } from './core/registrants.queries.ts';
export { agendaTopic, eventIn, picturePath, publicEventPath, publicPlace } from './core/rules.ts';
export { firstDayOf, whenAndZone, whenText } from './core/schedule.rules.ts';
export { eventsTitled } from './core/search.queries.ts';

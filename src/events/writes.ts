export { moveEventsToZone } from './core/time-zone.writes.ts';

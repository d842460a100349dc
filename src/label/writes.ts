export {
  addTerritoryLink,
  lockTerritories,
  removeTerritoryLinks,
  replaceTerritoryNames,
} from './candidature/territories/writes.ts';
export { removeOfficeRecord, storeOfficeRecord } from './elsewhere/external/office-record.writes.ts';
export { enterTerritories } from './elsewhere/past/territories.writes.ts';

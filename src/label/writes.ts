export { removeOfficeRecord, storeOfficeRecord } from './external/office-record.writes.ts';
export { enterTerritories } from './past/territories.writes.ts';

export {
  addTerritoryLink,
  lockTerritories,
  removeTerritoryLinks,
  replaceTerritoryNames,
} from './territories/writes.ts';

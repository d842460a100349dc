export { removeOfficeRecord, storeOfficeRecord } from './external/office-record.writes.ts';
export { enterTerritories } from './past/territories.writes.ts';

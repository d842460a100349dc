export { removeOfficeRecord, storeOfficeRecord } from './external/office-record.writes.ts';

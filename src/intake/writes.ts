export { attachFiles, storeFiles } from './core/attachments.writes.ts';
export { mailTeams } from './core/mail.writes.ts';
export { recordLateFiling } from './late-filing/writes.ts';
export { requestWrites } from './requests/writes.ts';

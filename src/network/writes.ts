export { requestOwnSite } from './members/applicants.writes.ts';

export { siteState } from './queries/site-state.ts';
export { siteFrame } from './views/site-frame.ts';
export { followTimeZone, loadTimeZone } from './views/time-zone.ts';

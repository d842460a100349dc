export { frenchTextsOn } from './core/french-texts.queries.ts';
export { followTimeZone, loadTimeZone, siteFrame, siteState, withinAreas } from './core/site.queries.ts';

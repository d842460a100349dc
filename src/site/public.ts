export { type AxesWording, defaultAxes, type ProgrammeAxis, programmeAxes } from './core/axes.rules.ts';
export { frenchTextsOn } from './core/french-texts.queries.ts';
export type { PageContent } from './core/page.rules.ts';
export { followTimeZone, siteFrame, siteState, withinAreas } from './core/site.queries.ts';
export { loadTimeZone } from './core/stored-settings.queries.ts';
export { emptyPaths, lastEmptyPaths } from './menu/empty-pages.queries.ts';
export { findPage } from './pages/queries.ts';
export { isKeptFromIndex } from './sharing/indexing.queries.ts';

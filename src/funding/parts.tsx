// The door of markup: what higher screens show of the funding.

export { instrumentName } from './core/instrument.component.ts';
export { fundingCrumb, fundingTabs, RehearsalNotice, rehearsalNotice } from './core/layout.component.tsx';

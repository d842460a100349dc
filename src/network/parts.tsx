export { labelFigures } from './members/label-figures.component.ts';
export { networkReads } from './national/reads.component.ts';
export { networkChampionsLink, networkResults } from './national/site-links.component.tsx';
export { labelLine, labelMention } from './territory/label.component.tsx';

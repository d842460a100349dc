export { labelFigures } from './members/label-figures.component.ts';
export { networkChampionsLink, networkResults } from './national/site-links.component.tsx';

export { labelFigures } from './members/label-figures.component.ts';
export { FranceMap } from './national/france-map.component.tsx';
export { francePicture } from './national/france-picture.component.ts';
export { jobsSince } from './national/jobs-since.component.tsx';
export { networkReads } from './national/reads.component.ts';
export { networkChampionsLink, networkResults } from './national/site-links.component.tsx';
export { ProgressTable } from './progress/table.component.tsx';
export { applicationCards } from './territory/application-cards.component.tsx';
export { labelLine, labelMention } from './territory/label.component.tsx';

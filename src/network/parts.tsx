export { labelFigures } from './members/label-figures.component.ts';

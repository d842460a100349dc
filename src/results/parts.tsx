export { labelMeasures } from './territory/report.component.ts';

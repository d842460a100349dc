export { mapOverview } from './charts/map-overview.component.tsx';
export { Logo } from './logos/logo.component.tsx';
export { YearChart, yearChartSize } from './profile/year-chart.component.tsx';
export { SourceLine, SourceLink } from './sources/citation.component.tsx';

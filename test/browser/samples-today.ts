import { withMovedYear } from '#kit/dates/example-dates.ts';
import { samplePaths } from './sample-paths.ts';

/** The samples for an example that was loaded today: its cohort is named after the year. */
export const samplesToday: typeof samplePaths = Object.fromEntries(
  Object.entries(samplePaths).map(([route, path]) => [
    route,
    path?.replace(/champions-\d{4}/, (cohort) => withMovedYear(cohort, new Date())) ?? null,
  ]),
);

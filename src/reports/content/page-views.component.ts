import { both, type Measure } from '../core/rules.ts';
import { figure, measuresFrom } from './measure.component.ts';
import { measureWords as w } from './messages.ts';
import { periodWords } from './period.messages.ts';
import type { YearData } from './queries.ts';

export function pageViewMeasures({ views, period, today }: YearData): Measure[] {
  const sum = (key: 'fr' | 'en' | 'booklets'): number =>
    views.reduce((total, one) => total + (one[key] ?? 0), 0);
  const measure = measuresFrom('companies', {
    perimeter: w.publicPages,
    source: w.viewCounter,
    coverage: both((lang) => (period ? periodWords : w).monthsCounted[lang](views.length)),
    day: today,
  });
  const totals = [
    ['pageViews', sum('fr') + sum('en')],
    ['englishPageViews', sum('en')],
    ['booklets', sum('booklets')],
  ] as const;
  return totals.filter(([, count]) => count > 0).map(([key, count]) => measure(key, figure(count)));
}

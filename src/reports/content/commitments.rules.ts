import type { Measure, Settings } from '../core/rules.ts';

function wordingsIn(measures: readonly Measure[], key: string): (string | undefined)[] {
  const display = measures.find((one) => one.key === key)?.display;
  return display?.kind === 'table' ? display.rows.map(([wording]) => wording?.fr) : [];
}

/** The section on goals leaves out its commitments when the one on the label lists them all. A headline figure stays. */
export function withoutRepeatedCommitments(
  measures: readonly Measure[],
  settings: Settings,
): readonly Measure[] {
  const listed = settings.hiddenSections.includes('results') ? [] : wordingsIn(measures, 'results-pledges');
  if (!wordingsIn(measures, 'commitments').every((wording) => listed.includes(wording))) return measures;
  return measures.filter(
    ({ key }) => key !== 'commitments' && (key !== 'kept' || settings.headlines?.includes(key)),
  );
}

// Where no fictitious territory has a label, their rows show what their directories say.
import type { Network } from '#network/public.ts';
import type { Figure } from '../core/figure.rules.ts';

const yearsBack = 3;

export function fictitiousFigures(
  { member, directoryFigures: figures }: Network['territories'][number],
  href: string,
): Figure[] {
  if (member?.kind !== 'example') return [];
  const last = figures.jobs?.figureYears?.last ?? 0;
  const earlier = member.content?.totals.find(
    ({ measure, year }) => measure === 'jobs' && year !== null && year >= last - yearsBack && year < last,
  );
  const { raised } = figures;
  return [
    { key: 'earlierJobs', value: earlier?.value ?? null, date: earlier?.year?.toString() ?? null, href },
    { key: 'listedRaised', value: raised?.value ?? null, date: raised?.year?.toString() ?? null, href },
  ];
}

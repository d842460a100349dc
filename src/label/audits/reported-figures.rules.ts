import type { ReportedFigure } from '#kit/http/visit.ts';
import type { AuditCopy } from '../model/audit-copy.rules.ts';
import type { CallIndicator } from '../model/call-content.rules.ts';
import type { DepositFigure } from '../model/deposit-content.rules.ts';

/** An indicator of the call that the territory's summary answers, with its latest figure there. */
export interface Answered {
  readonly indicator: CallIndicator;
  readonly figure: ReportedFigure;
}

function depositFigure({ indicator, figure }: Answered): DepositFigure {
  return {
    id: `network/${figure.measure}/${figure.readOn}`,
    value: figure.value,
    precision: figure.isMinimum ? 'more_than' : 'exact',
    text: null,
    unit: indicator.unit,
    perimeter: figure.definition,
    source: figure.source,
    asOf: figure.asOf,
    mark: 'S',
    ...(figure.coverage.fr !== '' && { note: figure.coverage }),
  };
}

/** Today's copy with the summary's figures, except where the team has entered a new one since the label. */
export function withReportedFigures(
  after: AuditCopy,
  before: AuditCopy | null,
  answered: readonly Answered[],
): AuditCopy {
  const idIn = (copy: AuditCopy | null, key: string): string | undefined => {
    const figure = copy?.figures.find((one) => one.indicator === key)?.figure;
    return figure && 'given' in figure ? figure.given.id : undefined;
  };
  const figures = new Map(after.figures.map((one) => [one.indicator, one.figure]));
  for (const one of answered) {
    const { key } = one.indicator;
    if ([undefined, idIn(before, key)].includes(idIn(after, key)))
      figures.set(key, { given: depositFigure(one) });
  }
  return { ...after, figures: [...figures].map(([indicator, figure]) => ({ indicator, figure })) };
}

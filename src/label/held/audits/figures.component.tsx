import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { hasTimeLeft, newlyListedText, percentDone, signedText } from '#register/public.ts';
import { isCountedMinimum } from '../../candidature/dossier/figures/counts.rules.ts';
import { FigureProof, figureText } from '../../candidature/dossier/figures/figure.component.tsx';
import type { AuditFigure } from '../../model/audit-copy.rules.ts';
import { figureWords } from './figures.messages.ts';
import type { ComparedFigure } from './figures.rules.ts';
import { auditWords } from './messages.ts';

const words = { ...auditWords, ...figureWords };

function valueText(figure: AuditFigure, lang: Lang): string {
  return figureText({ ...figure, isMinimum: isCountedMinimum(figure) }, lang);
}

function side(visit: Visit, figure: AuditFigure | null, filed: AuditFigure | null = null): VNode {
  const { lang } = visit;
  if (figure === null) return <span class="unknown">{words.unknown[lang]}</span>;
  return (
    <div>
      <strong>{valueText(figure, lang)}</strong>{' '}
      {filed && <p class="muted">{words.filed[lang](valueText(filed, lang))}</p>}
      <details>
        <summary>{words.proof[lang]}</summary>
        <FigureProof visit={visit} figure={figure} />
      </details>
    </div>
  );
}

function changeText({ change, before, after }: ComparedFigure, lang: Lang): string {
  const w = inLang(words, lang);
  if (change.kind === 'apart') return `${w.apart} (${change.why.map((one) => w[one]).join(', ')})`;
  if (change.kind === 'not_measured')
    return change.since
      ? w.notMeasuredSince(formatPartialDate(change.since, lang), change.since.length === 10)
      : w.notMeasured;
  if (change.kind !== 'changed') return w[change.kind];
  if (before?.hasBrackets || after?.hasBrackets)
    return `${w.by(signedText(change.by, lang))} ${w.betweenFloors}`;
  return change.by === 0 ? w.same : w.by(signedText(change.by, lang));
}

function targetsCell({ targets }: ComparedFigure, lang: Lang, today: string): VNode[] | string {
  const w = inLang(words, lang);
  if (targets.length === 0) return '–';
  return targets.map(({ value, due, isReached, progress }) => (
    <div key={`${value} ${due}`}>
      <strong>{formatNumber(value, lang)}</strong>{' '}
      {isReached === false && hasTimeLeft(due, today) ? (
        <span class="badge">{w.inProgress}</span>
      ) : (
        isReached !== null && (
          <span class="badge" data-tone={isReached ? 'success' : 'warning'}>
            {isReached ? w.reached : w.missed}
          </span>
        )
      )}
      {progress !== null && <p>{w.progress(percentDone(progress))}</p>}
      {due && <p class="muted">{`${w.dueIs} ${formatPartialDate(due, lang)}`}</p>}
    </div>
  ));
}

interface Props {
  readonly visit: Visit;
  readonly rows: readonly ComparedFigure[];
  /** The audit's page, for a reader who may add to its figures. */
  readonly editPath: string | undefined;
}

export function AuditFigures({ visit, rows, editPath }: Props): VNode {
  const { lang } = visit;
  const w = inLang(words, lang);
  const changeCell = (row: ComparedFigure): VNode => (
    <div>
      <p>{changeText(row, lang)}</p>
      {row.change.kind === 'changed' && Boolean(row.after?.newlyListed) && (
        <p>{newlyListedText(row.after?.newlyListed, lang)}</p>
      )}
      {row.reason && <p class="muted">{w.declared(row.reason)}</p>}
      {editPath && (
        <a href={visit.href(`${editPath}?chiffre=${encodeURIComponent(row.indicator)}#mesure`)}>
          {w.edit}
          <span class="visually-hidden">, {row.name[lang]}</span>
        </a>
      )}
    </div>
  );
  return (
    <DataTable
      caption={w.figures}
      hideCaption
      rows={rows}
      columns={[
        { head: w.figure, cell: (row) => row.name[lang] },
        { head: w.before, cell: (row) => side(visit, row.before, row.filed) },
        { head: w.after, cell: (row) => (row.change.kind === 'not_measured' ? '–' : side(visit, row.after)) },
        { head: w.change, text: true, cell: changeCell },
        rows.some((row) => row.targets.length > 0) && {
          head: w.target,
          cell: (row) => targetsCell(row, lang, civilDay(visit.ctx.now())),
        },
      ]}
    />
  );
}

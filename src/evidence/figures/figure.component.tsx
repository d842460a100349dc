import { inLang, untranslated } from '#kit/base/i18n.ts';
import { withUnit } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import {
  bareWords,
  type Figure,
  figureAddress,
  figureWithUnit,
  type Indicator,
  isUnknown,
  mayStandAlone,
  precisionOf,
  unitAfter,
} from '../core/figure.rules.ts';
import { evidenceWords } from '../core/messages.ts';
import { Mark, SourceLine } from '../sources/citation.component.tsx';

interface FigureValueProps {
  readonly visit: Pick<Visit, 'lang' | 'href'>;
  readonly indicator: Indicator;
  readonly figure: Figure;
}

/**
 * One figure alone: label, number, unit, mark, opening onto definition, perimeter, source and date.
 * A value whose source page is not recorded is not printed alone (GRE-17): the card sends to all the values instead.
 */
export function FigureValue(props: FigureValueProps & { open?: boolean }) {
  const { visit, indicator, figure } = props;
  const w = inLang(evidenceWords, visit.lang);
  return (
    <div class="figure">
      <p class="figure-label">
        <a href={visit.href(figureAddress(indicator))}>{indicator.name[visit.lang]}</a>
      </p>
      {mayStandAlone(figure) || isUnknown(figure) ? (
        <FigureBody {...props} />
      ) : (
        <>
          <p>{w.notAlone}</p>
          <p>
            <a href={visit.href(figureAddress(indicator))}>{w.seeAll}</a>
          </p>
        </>
      )}
    </div>
  );
}

/** A figure inside a sentence: a link to its proof, with its unit. */
export function FigureInline({ visit, indicator, figure }: FigureValueProps) {
  const shown = mayStandAlone(figure)
    ? figureWithUnit(figure, indicator, visit.lang)
    : evidenceWords.unknown[visit.lang];
  return (
    <>
      <a class="figure-inline" href={visit.href(figureAddress(indicator, figure))}>
        {shown}
      </a>{' '}
      <Mark visit={visit} mark={figure.mark} />
    </>
  );
}

/** The inside of a figure's card, among its rivals or alone. `open` shows the proof at once. */
export function FigureBody({
  visit,
  indicator,
  figure,
  open = false,
}: FigureValueProps & { open?: boolean }) {
  const w = inLang(evidenceWords, visit.lang);
  const unit = unitAfter(figure, indicator, visit.lang);
  const bare = bareWords(figure, visit.lang);
  const whole = withUnit(bare, unit, visit.lang);
  const isSignFirst = !whole.endsWith(unit);
  const precision = precisionOf(figure, visit.lang);
  return (
    <>
      <p class="figure-value">
        {precision && <span class="figure-unit">{precision}</span>}
        <span class={isUnknown(figure) ? 'figure-number unknown' : 'figure-number'}>
          {isSignFirst ? whole : bare}
        </span>{' '}
        {unit && !isSignFirst && <span class="figure-unit">{unit} </span>}
        <Mark visit={visit} mark={figure.mark} />
      </p>
      {figure.unknownReason && <p class="unknown-reason">{figure.unknownReason[visit.lang]}</p>}
      {!open && (
        <p class="figure-perimeter" lang={untranslated(figure.perimeter, visit.lang)}>
          {figure.perimeter[visit.lang]}
        </p>
      )}
      {figure.standing === 'minority' && <p class="figure-perimeter">{w.minority}</p>}
      {figure.standing === 'most_sources' && <p class="figure-perimeter">{w.mostSources}</p>}
      {figure.replacedBy && <p class="figure-perimeter">{w.corrected}</p>}
      {figure.withdrawn && <p class="figure-perimeter">{w.withdrawn(figure.withdrawn)}</p>}
      {open ? (
        <div class="figure-proof">
          <Proof visit={visit} indicator={null} figure={figure} />
        </div>
      ) : (
        <details class="figure-proof">
          <summary>{w.proof}</summary>
          <Proof visit={visit} indicator={indicator} figure={figure} />
        </details>
      )}
    </>
  );
}

/** Where a figure comes from; without its definition on the indicator's own page, whose first lines give it. */
function Proof({
  visit,
  indicator,
  figure,
}: Omit<FigureValueProps, 'indicator'> & { indicator: Indicator | null }) {
  const w = inLang(evidenceWords, visit.lang);
  const note = figure.note?.[visit.lang] ?? null;
  return (
    <dl class="facts" data-narrow="yes">
      {indicator && (
        <div>
          <dt>{w.definition}</dt>
          <dd lang={untranslated(indicator.definition, visit.lang)}>{indicator.definition[visit.lang]}</dd>
        </div>
      )}
      <div>
        <dt>{w.perimeter}</dt>
        <dd lang={untranslated(figure.perimeter, visit.lang)}>{figure.perimeter[visit.lang]}</dd>
      </div>
      <Fact term={w.source}>
        <SourceLine visit={visit} source={figure.source} />
      </Fact>
      <Fact term={w.date}>
        {figure.asOf ? (
          <time datetime={figure.asOf}>{formatPartialDate(figure.asOf, visit.lang)}</time>
        ) : (
          <span class="unknown">{w.unknownDate}</span>
        )}
      </Fact>
      {note && <Fact term={w.note}>{note}</Fact>}
    </dl>
  );
}

interface FigureTableProps {
  readonly visit: Pick<Visit, 'lang' | 'href'>;
  readonly indicator: Indicator;
  readonly figures: readonly Figure[];
  readonly anchored: boolean;
}

/** Values that do not contradict each other, one a line: what, how much, when, who says so. */
export function FigureTable({ visit, indicator, figures, anchored }: FigureTableProps) {
  const w = inLang(evidenceWords, visit.lang);
  return (
    <DataTable
      caption={indicator.name[visit.lang]}
      hideCaption
      rows={figures}
      rowAttributes={(figure) => ({ id: anchored ? `chiffre-${figure.id}` : undefined })}
      columns={[
        { head: w.perimeter, cell: (figure) => figure.perimeter[visit.lang] },
        { head: w.value, cell: (figure) => <Value visit={visit} indicator={indicator} figure={figure} /> },
        {
          head: w.date,
          cell: ({ asOf }) =>
            asOf ? (
              <time datetime={asOf}>{formatPartialDate(asOf, visit.lang)}</time>
            ) : (
              <span class="unknown">{w.unknownDate}</span>
            ),
        },
        { head: w.source, cell: (figure) => <SourceLine visit={visit} source={figure.source} /> },
      ]}
    />
  );
}

function Value({
  visit,
  indicator,
  figure,
}: Pick<FigureTableProps, 'visit' | 'indicator'> & { figure: Figure }) {
  const words = figureWithUnit(figure, indicator, visit.lang);
  return (
    <>
      {isUnknown(figure) ? <span class="unknown">{words}</span> : <strong>{words}</strong>}{' '}
      <Mark visit={visit} mark={figure.mark} />
      {figure.unknownReason && <p class="unknown-reason">{figure.unknownReason[visit.lang]}</p>}
      {figure.note && (
        <p class="unknown-reason" lang={untranslated(figure.note, visit.lang)}>
          {figure.note[visit.lang]}
        </p>
      )}
    </>
  );
}

interface RivalFiguresProps {
  readonly visit: Pick<Visit, 'lang' | 'href'>;
  readonly indicator: Indicator;
  readonly figures: readonly Figure[];
  /** Level of the heading in its page; 2 by default. */
  readonly level?: 2 | 3 | 4;
  /** On the indicator's own page: each value at its anchor, its proof unfolded, and no link to itself. */
  readonly anchored?: boolean;
  /** Unfolds the proofs, where the definition is given above. */
  readonly open?: boolean;
}

/**
 * All the values of an indicator side by side: none is averaged, none is picked, none is set aside (GRE-16).
 * Contradictions are cards parted by « ≠ »; values of other dates or perimeters are the lines of a table.
 */
export function RivalFigures({
  visit,
  indicator,
  figures,
  level = 2,
  anchored = false,
  open = anchored,
}: RivalFiguresProps) {
  const w = inLang(evidenceWords, visit.lang);
  const Heading = `h${level}` as const;
  const id = `valeurs-${indicator.slug}`;
  const name = indicator.name[visit.lang];
  const isRival = indicator.reading === 'rivals' && figures.length > 1;
  const title = isRival ? w.rivalsTitle(name, figures.length) : name;
  const Block = isRival ? 'section' : 'div';
  return (
    <Block class={isRival ? 'rivals' : 'stack'} data-gap="small" aria-labelledby={isRival ? id : undefined}>
      <Heading id={id}>
        {anchored ? title : <a href={visit.href(figureAddress(indicator))}>{title}</a>}
      </Heading>
      {indicator.note && (
        <p class="muted" lang={untranslated(indicator.note, visit.lang)}>
          {indicator.note[visit.lang]}
        </p>
      )}
      {figures.length > 1 && !isRival ? (
        <FigureTable visit={visit} indicator={indicator} figures={figures} anchored={anchored} />
      ) : (
        <ul class={isRival && neighboursDiffer(figures) ? 'rivals-list' : 'figures'}>
          {figures.map((figure) => (
            <li class="figure" key={figure.id} id={anchored ? `chiffre-${figure.id}` : undefined}>
              <FigureBody visit={visit} indicator={indicator} figure={figure} open={open} />
            </li>
          ))}
        </ul>
      )}
    </Block>
  );
}

/** The sign « ≠ » stands between two cards: only where it is true, and where the cards hold in one line. */
function neighboursDiffer(figures: readonly Figure[]): boolean {
  const said = figures.map((figure) => figure.text?.fr ?? figure.value);
  return figures.length <= 4 && said.every((one, rank) => rank === 0 || one !== said[rank - 1]);
}

import type { ComponentChildren, VNode } from 'preact';
import { MethodLink } from '#evidence/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { shortBracket } from '../figures/data/bracket.rules.ts';
import { changeWords } from './messages.ts';
import {
  type ChangeLine,
  type ComparedCompany,
  changeLines,
  isExact,
  isMeasuredAgain,
  type Level,
  type Measured,
  type Split,
  splitOf,
  tallyOf,
} from './split.rules.ts';
import {
  changePartNames,
  levelCoverage,
  levelText,
  type SplitRow,
  signedText,
  splitRows,
} from './text.rules.ts';

const linesId = 'ecarts';

interface SplitProps {
  readonly visit: Visit;
  readonly split: Split;
  readonly caption: string;
}

function splitNote({ growth, before, after, withheld }: Split, lang: Lang): string {
  const w = inLang(changeWords, lang);
  const percent = (rate: number): string =>
    signedText(Math.round(rate * 1000) / 10, lang) + (lang === 'fr' ? '\u00a0%' : '%');
  return [
    growth && growth.rate !== null && w.growth(percent(growth.rate), growth.companies),
    (before?.inBrackets || after?.inBrackets) && w.brackets,
    withheld > 0 && w.withheld(withheld),
  ]
    .filter(Boolean)
    .join(' ');
}

/** A change in its four parts. Nothing where it is unknown, or where nobody measured again. */
export function ChangeSplit({ visit: { lang }, split, caption }: SplitProps): VNode | null {
  const w = inLang(changeWords, lang);
  if (split.change === null || !split.isMeasured) return null;
  const rows = splitRows(split, lang);
  const companies = rows.reduce((all, row) => all + row.companies, 0);
  const note = splitNote(split, lang);
  return (
    <>
      <DataTable<SplitRow>
        caption={caption}
        rows={rows}
        total={{ name: w.total, change: split.change, companies }}
        columns={[
          { head: w.part, cell: (row) => row.name },
          { head: w.companies, num: true, cell: (row) => formatNumber(row.companies, lang) },
          {
            head: w.change,
            num: true,
            cell: (row) => (row.change === null ? w.unknown : signedText(row.change, lang)),
          },
        ]}
      />
      {note && <p class="muted">{note}</p>}
    </>
  );
}

function measuredText(figure: Measured | null, isThere: boolean, lang: Lang): string {
  if (figure === null) return isThere ? changeWords.unknown[lang] : '–';
  const { value, high, year } = figure;
  const bracket = { low: value, high: high ?? Infinity };
  return `${isExact(figure) ? formatNumber(value, lang) : shortBracket(bracket, lang)} (${year})`;
}

interface LinesProps {
  readonly visit: Visit;
  readonly lines: readonly ChangeLine[];
  readonly caption: string;
  readonly hrefOf?: ((slug: string) => string | null) | undefined;
}

/** The companies behind a split, the largest changes first. */
export function ChangeLines({ visit, lines, caption, hrefOf }: LinesProps): VNode {
  const { lang } = visit;
  const w = inLang(changeWords, lang);
  const nameOf = ({ slug, name }: ChangeLine): ComponentChildren => {
    const href = slug && hrefOf?.(slug);
    return href ? <a href={href}>{name}</a> : (name ?? w.gone);
  };
  return (
    <PagedTable<ChangeLine>
      visit={visit}
      id={linesId}
      caption={caption}
      rows={lines.toSorted((a, b) => Math.abs(b.change) - Math.abs(a.change))}
      columns={[
        { head: w.company, cell: nameOf },
        { head: w.part, cell: (line) => changePartNames[line.part][lang] },
        { head: w.before, num: true, cell: (line) => measuredText(line.before, line.wasThere, lang) },
        { head: w.after, num: true, cell: (line) => measuredText(line.after, line.isThere, lang) },
        {
          head: w.change,
          num: true,
          cell: (line) => (isMeasuredAgain(line) ? signedText(line.change, lang) : w.notMeasured),
        },
      ]}
    />
  );
}

/** The same, folded until the reader turns one of its pages. */
export function FoldedChangeLines(props: Omit<LinesProps, 'caption'>): VNode {
  const w = inLang(changeWords, props.visit.lang);
  return (
    <details open={props.visit.url.searchParams.has(linesId)}>
      <summary>{w.byCompany}</summary>
      <div class="stack">
        <p class="muted">{w.source}</p>
        <ChangeLines {...props} caption={w.byCompany} />
      </div>
    </details>
  );
}

function Total({ level, lang }: { level: Level | null; lang: Lang }): VNode {
  if (level === null) return <span class="unknown">{changeWords.unknown[lang]}</span>;
  return (
    <>
      <strong>{levelText(level, lang)}</strong> <span class="muted">({levelCoverage(level, lang)})</span>
    </>
  );
}

interface JobsSinceProps extends Pick<LinesProps, 'visit' | 'hrefOf'> {
  readonly companies: readonly ComparedCompany[];
  readonly title: 'sinceSelection' | 'sinceAward';
}

/** What became of a cohort's jobs, or of a call's winners'. Nothing where none has a public headcount. */
export function JobsSince({ visit, companies, title, hrefOf }: JobsSinceProps): VNode | null {
  const { lang } = visit;
  const w = inLang(changeWords, lang);
  const split = splitOf([tallyOf(companies)]);
  if (split.before === null && split.after === null) return null;
  return (
    <section class="stack" aria-labelledby="emplois-depuis">
      <h2 id="emplois-depuis">{w[title]}</h2>
      <dl class="facts">
        <Fact term={w.before}>
          <Total level={split.before} lang={lang} />
        </Fact>
        <Fact term={w.after}>
          {!split.isMeasured && split.before?.year ? (
            w.notMeasuredSince(split.before.year)
          ) : (
            <Total level={split.after} lang={lang} />
          )}
        </Fact>
      </dl>
      <ChangeSplit visit={visit} split={split} caption={w.byOrigin} />
      <FoldedChangeLines visit={visit} lines={changeLines(companies)} hrefOf={hrefOf} />
      <MethodLink visit={visit} section="cohorts" />
    </section>
  );
}

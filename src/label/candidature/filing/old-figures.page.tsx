import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { countText, figureText, saidFigure } from '../dossier/figures/figure.component.tsx';
import type { OfferedFigure } from '../dossier/figures/queries.ts';
import { figureUpdate } from '../dossier/figures/update.page.ts';
import { oldFigureWords } from './old-figures.messages.ts';
import type { OldFigure } from './old-figures.queries.ts';

interface Props {
  readonly visit: Visit;
  readonly slug: string;
  readonly figures: readonly OldFigure[];
  /** The page has already warned of them. */
  readonly isAnnounced?: boolean;
}

/** Each old figure beside the newer ones that can replace it. */
export function OldFigures({ visit, slug, figures, isAnnounced }: Props): VNode | null {
  if (figures.length === 0) return null;
  const { lang } = visit;
  const w = inLang(oldFigureWords, lang);
  const dated = (one: OfferedFigure): string =>
    `${figureText(saidFigure(one), lang)} (${one.perimeter[lang]}, ${formatPartialDate(one.asOf, lang)})`;
  const offers = ({ indicator, figure, newer, count }: OldFigure): VNode | VNode[] => {
    const path = `/candidatures/${slug}/dossier/chiffres/${indicator.key}`;
    const choices = newer.map((one) => ({ text: dated(one), figure: one.id, count: '', kind: '' }));
    if (count) {
      const text = `${countText(count, figure.unit, lang)} (${w.directory})`;
      choices.push({ text, figure: '', count: String(count.value), kind: count.counted });
    }
    if (choices.length === 0) return <a href={visit.href(path)}>{w.enter}</a>;
    const replaced = { slug, indicator: indicator.key, replaces: figure.id };
    return choices.map(({ text, ...choice }) => (
      <figureUpdate.Form
        key={choice.figure}
        visit={visit}
        thing={{ ...replaced, ...choice }}
        intro={text}
        about={text}
      />
    ));
  };
  return (
    <>
      {!isAnnounced && <Notice kind="warning" text={w.count(figures.length)} />}
      <DataTable
        caption={w.title}
        note={w.why}
        rows={figures}
        columns={[
          { head: w.indicator, cell: (one) => one.indicator.name[lang] },
          { head: w.presented, text: true, cell: (one) => dated(one.figure) },
          { head: w.newer, text: true, cell: offers },
        ]}
      />
    </>
  );
}

/** For a page that quotes the dossier's counts: those that the directory no longer gives. */
export function MovedCounts({ visit, slug, figures }: Props): VNode | null {
  if (figures.length === 0) return null;
  const { lang } = visit;
  const w = inLang(oldFigureWords, lang);
  return (
    <Notice kind="warning" title={w.title}>
      <ul>
        {figures.map(({ indicator, figure, count }) => (
          <li key={indicator.key}>
            <a href={visit.href(`/candidatures/${slug}/dossier/chiffres#chiffre-${indicator.key}`)}>
              {indicator.name[lang]}
            </a>
            {count && w.moved(figureText(saidFigure(figure), lang), countText(count, figure.unit, lang))}
          </li>
        ))}
      </ul>
    </Notice>
  );
}

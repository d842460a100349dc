import { inLang, untranslated } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { toCsv } from '#kit/formats/csv.ts';
import { csvDownload, json } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { type Figure, type IndicatorFigures, isUnknown, singleValue } from '../core/figure.rules.ts';
import { ManageLinks } from '../core/manage-links.component.tsx';
import { figurePageWords } from '../core/messages.ts';
import { editVerbs, evidencePermissions } from '../core/permissions.ts';
import { MarksKey } from '../sources/citation.component.tsx';
import { figureColumns, figureRows, figuresJson } from './export.rules.ts';
import { FigureBody, RivalFigures } from './figure.component.tsx';
import { IndicatorLine } from './indicator-line.component.tsx';
import { allFigures, findIndicator, indicatorOwner } from './queries.ts';

/** GET /chiffres: every indicator, rivals side by side, unknown said. */
export const showFigures: Screen = async (visit) => {
  const w = inLang(figurePageWords, visit.lang);
  const all = await allFigures(visit.ctx);
  const groups = groupsOf(all, visit);
  const hasDashboard = visit.ctx.territory && isOffered(visit.ctx, { path: '/acteurs/tableau' });
  return page(visit, {
    title: w.title,
    description: w.description,
    heading: { kicker: w.title, text: w.headline, lead: w.lead, details: <ManageLinks visit={visit} /> },
    actions: [
      { path: '/sources', label: w.sources },
      { path: '/chiffres.csv', label: w.csv },
      { path: '/chiffres.json', label: w.json },
    ],
    body: (
      <>
        {hasDashboard && (
          <p>
            {w.fromDirectory} <a href={visit.href('/acteurs/tableau')}>{w.dashboard}</a>
            {' · '}
            <a href={visit.href('/acteurs/tableau#parcours')}>{w.origins}</a>
          </p>
        )}
        {all.length === 0 && (
          <div class="empty">
            <p>{hasDashboard ? w.noOther : w.none}</p>
            <p>{w.noneHint}</p>
          </div>
        )}
        {groups.map((group) => (
          <section key={group.id} class="stack" aria-labelledby={group.id}>
            <h2 id={group.id}>{group.title}</h2>
            <p>{group.lead}</p>
            <div>
              {group.indicators.map((one) => (
                <IndicatorLine key={one.indicator.slug} visit={visit} {...one} />
              ))}
            </div>
          </section>
        ))}
        <MarksKey visit={visit} />
      </>
    ),
  });
};

/** Contradictions first, because they are what a reader must not miss; then what is not known; then the rest. */
function groupsOf(all: readonly IndicatorFigures[], visit: Visit) {
  const w = inLang(figurePageWords, visit.lang);
  const unknown = all.filter(({ figures }) => figures.every(isUnknown));
  const known = all.filter((one) => !unknown.includes(one));
  const groups = [
    {
      id: 'contradictions',
      title: w.rivals,
      lead: w.rivalsLead,
      indicators: known.filter((one) => one.indicator.reading === 'rivals'),
    },
    { id: 'inconnus', title: w.unknown, lead: w.unknownLead, indicators: unknown },
    {
      id: 'autres',
      title: w.series,
      lead: w.seriesLead,
      indicators: known.filter((one) => one.indicator.reading === 'series'),
    },
  ];
  return groups.filter((group) => group.indicators.length > 0);
}

/** Only those who edit an indicator see its corrected and withdrawn values. */
async function editsIndicator({ ctx, viewer }: Visit, id: string): Promise<boolean> {
  const owner = (await indicatorOwner(ctx, id)) ?? undefined;
  return Object.values(editVerbs).some((verb) => mayWithAny(viewer, evidencePermissions, verb, owner));
}

/** GET /chiffres/:slug: the definition, then every value with its perimeter, source, date and mark, each at its anchor. */
export const showFigure: Screen = async (visit) => {
  const w = inLang(figurePageWords, visit.lang);
  const { indicator, figures, replaced, withdrawn } = found(
    await findIndicator(visit.ctx, visit.params['slug'] ?? ''),
  );
  const name = indicator.name[visit.lang];
  const seesHistory = replaced.length + withdrawn.length > 0 && (await editsIndicator(visit, indicator.id));
  return page(visit, {
    title: name,
    description: indicator.definition[visit.lang],
    crumbs: [{ path: '/chiffres', label: w.title }],
    heading: {
      kicker: w.kicker,
      lead: (
        <span lang={untranslated(indicator.definition, visit.lang)}>{indicator.definition[visit.lang]}</span>
      ),
      details: <ManageLinks visit={visit} />,
    },
    body: (
      <>
        <RivalFigures visit={visit} indicator={indicator} figures={figures} anchored />
        <HowToRead visit={visit} figures={figures} />
        {[
          { id: 'corrections', title: w.replaced, past: replaced },
          { id: 'retraits', title: w.withdrawn, past: withdrawn },
        ]
          .filter(({ past }) => seesHistory && past.length > 0)
          .map(({ id, title, past }) => (
            <section key={id} class="stack" aria-labelledby={id}>
              <h2 id={id}>{title}</h2>
              <ul class="figures">
                {past.map((figure) => (
                  <li class="figure" key={figure.id} id={`chiffre-${figure.id}`}>
                    <FigureBody visit={visit} indicator={indicator} figure={figure} open />
                  </li>
                ))}
              </ul>
            </section>
          ))}
        <MarksKey visit={visit} />
      </>
    ),
  });
};

/** What the program does not do to these values, and whether one of them may be cited alone (GRE-16, GRE-17). */
function HowToRead({ visit, figures }: { visit: Visit; figures: readonly Figure[] }) {
  const w = inLang(figurePageWords, visit.lang);
  const alone = singleValue(figures);
  return (
    <section class="stack" data-gap="small" aria-labelledby="lecture">
      <h2 id="lecture">{w.howToRead}</h2>
      <p>{w.neverPicked}</p>
      {alone.ok ? (
        <p>{w.single}</p>
      ) : (
        <>
          <p>{w.noSingle}</p>
          <ul>
            {alone.refusals.map((refusal) => (
              <li key={refusal}>{w[refusal]}</li>
            ))}
          </ul>
        </>
      )}
    </section>
  );
}

/** GET /chiffres.csv: the values of the page, one a line; what is not known is an empty cell. */
export const showFiguresCsv: Screen = async (visit) =>
  csvDownload(toCsv(figureColumns, figureRows(await allFigures(visit.ctx), visit.lang)), 'chiffres.csv');

/** GET /chiffres.json: the values of the page in both languages; null is what is not known. */
export const showFiguresJson: Screen = async (visit) =>
  json({ indicators: figuresJson(await allFigures(visit.ctx), visit.site.publicUrl) });

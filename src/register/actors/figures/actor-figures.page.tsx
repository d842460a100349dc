import type { VNode } from 'preact';
import { MarksKey, MethodLink } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { findActor } from '../actors/actor.queries.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { figurePermissions } from '../core/permissions.ts';
import { profileWords } from '../core/profile.messages.ts';
import { movedNotice } from '../duplicates/redirect.page.tsx';
import { periodSaid } from '../model/indicator.rules.ts';
import { withdrawFigure } from './figures.actions.ts';
import { actorFigures, type FiguresOfIndicator, type ToldFigure } from './figures.queries.ts';
import { figureWords } from './messages.ts';
import { FigureCell, FigureTable } from './table.component.tsx';

/** GET /acteurs/:slug/chiffres: every figure of an actor beside its rivals, with its definition and its source. */
export const showActorFigures: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(figureWords, lang);
  const slug = visit.params['slug'] ?? '';
  const { actor } = found(await findActor(visit.ctx, slug));
  const moved = await movedNotice(visit, slug);
  const enters = may(visit.viewer, figurePermissions, 'figure.enter', visit.ctx.territory?.id);
  const told = await actorFigures(visit.ctx, slug, enters ? 'team' : 'public');
  const standing = told.filter((one) => one.years.length > 0);
  return page(visit, {
    title: w.title(actor.name),
    crumbs: directoryCrumbs(lang, actor),
    heading: { kicker: actor.name, text: w.short, lead: w.lead, details: <p>{w.rule}</p> },
    actions: [
      enters && { path: `/acteurs/${slug}/faits/gestion`, label: w.edit, main: true },
      { path: '/acteurs/indicateurs', label: w.indicators },
    ],
    body: (
      <>
        {moved}
        {standing.length === 0 && (
          <div class="empty">
            <p>{w.none}</p>
            <p>{w.noneHint}</p>
          </div>
        )}
        {standing.map((one) => (
          <FigureTable key={one.indicator.code} visit={visit} slug={slug} told={one} acts={null} />
        ))}
        <MethodLink visit={visit} section="headcount" />
        <Gone visit={visit} told={told} />
        <section class="stack" aria-labelledby="marks">
          <h2 id="marks">{inLang(profileWords, lang).marks}</h2>
          <MarksKey visit={visit} />
        </section>
      </>
    ),
  });
};

/** POST /acteurs/:slug/chiffres/:id/retrait: takes a figure off; it stays in the history. */
export const figureWithdrawal: DeclaredForm<{ readonly slug: string; readonly id: string }> = declareForm({
  load: ({ params: { slug = '', id = '' } }: Visit) => ({ slug, id }),
  form: ({ lang }, { slug, id }) => ({
    path: `/acteurs/${slug}/chiffres/${id}/retrait`,
    button: { label: figureWords.withdraw[lang], kind: 'quiet' },
  }),
  act: ({ ctx, viewer }, figure) => withdrawFigure(ctx, viewer, figure),
  refusals: {},
  back: (_, { slug }) => `/acteurs/${slug}/faits/gestion`,
});

/** Corrects or withdraws a figure that was entered under an indicator. */
export function FigureActions({
  visit,
  slug,
  figure,
}: {
  visit: Visit;
  slug: string;
  figure: Pick<ToldFigure, 'id' | 'period'>;
}): VNode {
  const w = inLang(figureWords, visit.lang);
  const base = `/acteurs/${slug}/chiffres`;
  return (
    <div class="row">
      <a href={visit.href(`${base}/nouveau?remplace=${figure.id}`)}>
        {w.correct}
        <span class="visually-hidden"> ({figure.period})</span>
      </a>
      <figureWithdrawal.Form visit={visit} thing={{ slug, id: figure.id }} about={figure.period} />
    </div>
  );
}

/** What stands no more, said with what became of it. */
export function Gone({ visit, told }: { visit: Visit; told: readonly FiguresOfIndicator[] }) {
  const { lang } = visit;
  const w = inLang(figureWords, lang);
  const gone = told.flatMap(({ indicator, gone: figures }) =>
    figures.map((figure) => ({ indicator, figure })),
  );
  if (gone.length === 0) return null;
  return (
    <details>
      <summary>
        {w.gone} ({gone.length})
      </summary>
      <ul>
        {gone.map(({ indicator, figure }) => (
          <li key={figure.id}>
            {indicator.name[lang]}, {periodSaid(indicator.kind, figure.period, lang)}
            {lang === 'fr' ? ' : ' : ': '}
            <FigureCell visit={visit} indicator={indicator} figure={figure} />,{' '}
            <span lang="fr">{figure.source.publisher}</span>,{' '}
            {figure.withdrawnAt === null ? w.corrected : w.withdrawnOn(formatDay(figure.withdrawnAt, lang))}
          </li>
        ))}
      </ul>
    </details>
  );
}

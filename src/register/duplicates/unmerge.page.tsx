import { inLang } from '#kit/base/i18n.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { hasRefusedForm } from '#kit/forms/page-forms.tsx';
import { redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { actorFieldNames } from '../actors/fields.messages.ts';
import { profilesNow } from '../actors/lookup.queries.ts';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import type { ActorField } from '../model/actor-fields.rules.ts';
import { importWords } from '../sources/messages.ts';
import { unmergeActors } from './actions.ts';
import { mergeText } from './history.component.tsx';
import { mergeActWords, mergeRefusals } from './merge.messages.ts';
import { type MergeBlocker, mergeBlockers, mergeHistory } from './merges.queries.ts';

const separationForm = declareForm({
  load: ({ params }) => params['slug'] ?? '',
  form: ({ lang }, slug) => ({ path: `/acteurs/${slug}/separation`, button: mergeActWords.undoButton[lang] }),
  act: ({ ctx, viewer }, slug, { once }) => unmergeActors(ctx, viewer, { slug, once }),
  refusals: mergeRefusals,
  back: (_, slug) => `/acteurs/${slug}`,
});

export const postSeparation: Screen = separationForm.postOn(showSeparation);

/** GET /acteurs/:slug/separation: what undoing the merge of this profile gives back, and what keeps it from being undone. */
export async function showSeparation(visit: Visit): Promise<Response> {
  const { lang } = visit;
  const w = inLang(mergeActWords, lang);
  const slug = visit.params['slug'] ?? '';
  const profile = found((await profilesNow(visit.ctx, [slug])).get(slug));
  const merges = await mergeHistory(visit.ctx, slug);
  const standing = merges.findLast((one) => one.absorbed.slug === slug && one.undone === null);
  if (profile.survivor === null || standing === undefined) {
    if (!hasRefusedForm(visit)) return redirect(visit, `/acteurs/${slug}`);
    return page(visit, { title: w.undoTitle, heading: {}, crumbs: directoryCrumbs(visit.lang), body: null });
  }
  const blockers = await mergeBlockers(visit.ctx.db, profile.id);
  const { absorbed, survivor } = standing;
  return page(visit, {
    title: w.undoTitle,
    heading: { lead: <bdi>{w.undoLead(absorbed.name, survivor.name)}</bdi> },
    crumbs: directoryCrumbs(visit.lang, survivor),
    body: (
      <>
        <p>
          <bdi>{mergeText(standing, lang)}</bdi>.
        </p>
        {blockers.length > 0 ? (
          <Notice kind="warning" text={w.restsOnIt}>
            <ul>
              {blockers.map((one) => (
                <Blocker key={`${one.code} ${one.slug} ${one.field} ${one.number}`} visit={visit} one={one} />
              ))}
            </ul>
          </Notice>
        ) : (
          <separationForm.Form visit={visit} thing={slug} />
        )}
      </>
    ),
  });
}

/** The decision, with the way to where it is undone. */
function Blocker({ visit, one }: { visit: Visit; one: MergeBlocker }) {
  const { lang } = visit;
  const w = inLang(mergeActWords, lang);
  const said = one.field === null ? '' : ` (${actorFieldNames[one.field as ActorField][lang]})`;
  const path =
    one.importId === null ? `/acteurs/${one.slug}/valeurs/${one.field}` : `/acteurs/imports/${one.importId}`;
  return (
    <li>
      <a href={visit.href(path)}>
        {one.number === null ? <bdi>{one.name}</bdi> : inLang(importWords, lang).number(one.number)}
      </a>
      {lang === 'fr' ? ' : ' : ': '}
      {w[one.code]}
      {said}
    </li>
  );
}

import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import type { OnlineRegister } from '#sirene/public.ts';
import type { MatchState } from '../model/match-state.rules.ts';
import { listAsked, matchingPath } from './layout.page.tsx';
import { askOnline } from './online.actions.ts';
import { onlineWords } from './online.messages.ts';

/** Searches the online register for an actor, from its question or from the form that links another unit. */
export function onlineForm(
  register: OnlineRegister | null,
  about: 'question' | 'further_unit',
): DeclaredForm<MatchState> {
  const isQuestion = about === 'question';
  const pageOf = ({ params: { slug } }: Visit): string =>
    isQuestion ? `${matchingPath}/${slug}` : `/acteurs/${slug}/unites`;
  return declareForm<MatchState, never, null>({
    load: async (visit) => listAsked((await visit.form()).text('liste')),
    form: (visit, list) => ({
      path: `${pageOf(visit)}/repertoire-en-ligne`,
      hidden: isQuestion ? { liste: list } : undefined,
      button: { label: onlineWords.ask[visit.lang], kind: 'secondary' },
    }),
    act: async ({ ctx, viewer, lang, params: { slug = '' } }) => {
      const done = await askOnline(ctx, viewer, register, { slug, about });
      const code = done.ok ? done.value : (done.refusals[0] ?? 'UNREACHABLE');
      if (code === null) return ok(null);
      const w = inLang(onlineWords, lang);
      const cause = code === 'BUSY' ? w.BUSY(pauseText(register?.pauseLeft() ?? 0, lang)) : w[code];
      return refuse({ code, sentence: done.ok ? `${cause} ${w.partly}` : cause });
    },
    refusals: {},
    statuses: { DECIDED_MEANWHILE: 409 },
    back: (visit, list) => `${pageOf(visit)}?${isQuestion ? `liste=${list}&` : ''}entendu=oui`,
  });
}

/** « 45 secondes », « 3 minutes »: never shorter than it is. */
function pauseText(milliseconds: number, lang: Lang): string {
  const w = inLang(onlineWords, lang);
  const seconds = Math.max(1, Math.ceil(milliseconds / 1_000));
  if (seconds < 120) return w.seconds(seconds);
  return w.minutes(Math.ceil(seconds / 60));
}

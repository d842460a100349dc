import type { Lang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Choice } from '#kit/forms/fields.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { takesReviews } from '../../model/candidature-states.rules.ts';
import { recomputeConflicts } from '../jury/conflict-refresh.actions.ts';
import { type SeatedExpert, type SessionDesk, sessionDesk } from '../jury/session-detail.queries.ts';
import { findSession } from '../jury/sessions.queries.ts';
import { assignDirectly } from './actions.ts';
import { directRefusals, directWords as w } from './direct.messages.ts';
import { assignmentPath, toAssignedExperts } from './forms.page.ts';

type Offer = Pick<SessionDesk, 'dossiers' | 'experts'>;

export async function loadOffer({ ctx, params }: Visit): Promise<Offer> {
  const { dossiers, experts } = await sessionDesk(
    ctx,
    found(await findSession(ctx, params['session'] ?? '')).id,
  );
  return {
    dossiers: dossiers.filter(({ state }) => takesReviews(state)),
    experts: experts.filter(({ state }) => state !== 'free' && state !== 'removed'),
  };
}

function expertChoice({ expert, state, apart, entrusted }: SeatedExpert, lang: Lang): Choice {
  const choice = { value: expert.id, label: expert.name ?? '–' };
  if (state !== 'accepted')
    return { ...choice, disabled: true, hint: (state === 'declined' ? w.declined : w.notAccepted)[lang] };
  const conflicts = apart.length > 0 && w.conflicts[lang](apart.map(({ title }) => title[lang]).join(', '));
  return { ...choice, hint: [entrusted > 0 && w.load[lang](entrusted), conflicts].filter(Boolean).join(' ') };
}

/** Gives the ticked applications to the ticked experts, without the solver. */
export const directForm: DeclaredForm<Offer> = fieldForm({
  load: loadOffer,
  fields: (_, { dossiers, experts }) => ({
    dossiers: ask.several(w.dossiers, dossiers, (one, lang) => ({
      value: one.candidatureId,
      label: one.title[lang],
      hint: one.experts > 0 && w.given[lang](one.experts),
    })),
    experts: ask.several(w.experts, experts, expertChoice),
  }),
  form: (visit, { dossiers }) => ({
    path: `${assignmentPath(visit)}/directe`,
    values: { dossiers: dossiers.length === 1 ? dossiers : [] },
    button: { label: w.assign[visit.lang], kind: 'secondary' },
  }),
  mails: toAssignedExperts,
  act: async ({ ctx, viewer, params, site }, _, { values: { dossiers, experts }, key }) => {
    await recomputeConflicts(ctx);
    return assignDirectly(ctx, viewer, {
      session: params['session'] ?? '',
      pairs: dossiers.flatMap((one) =>
        experts.map(({ expert }) => ({ dossier: one.candidatureId, expert: expert.id })),
      ),
      publicUrl: site.publicUrl,
      once: key,
    });
  },
  refusals: directRefusals,
  back: (visit) => `${assignmentPath(visit)}#now`,
});

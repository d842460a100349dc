import { Corrections } from '#evidence/parts.tsx';
import { withdrawalsOf } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { listCalls } from '../../call/calls/queries.ts';
import { publicCrumbs } from '../../candidature/candidatures/navigation.component.tsx';
import { type Candidature, pastSources } from '../../candidature/candidatures/queries.ts';
import { pastRefusals, pastWords } from '../../core/past.messages.ts';
import { labelsWords } from '../../held/network/messages.ts';
import { pastMoves } from '../../model/past-step.rules.ts';
import { pastCandidature, recordPastCandidature, recordPastCommitment, recordPastStep } from './actions.ts';
import { commitmentFields, type IdentityChoices, identityFields, newStepFields } from './fields.component.ts';
import { importWords } from './import.messages.ts';
import { importsPath } from './paths.rules.ts';
import { listTerritories } from './queries.ts';

const load = ({ ctx, viewer, params }: Visit): Promise<Candidature> =>
  pastCandidature(ctx, viewer, params['slug'] ?? '');

export async function identityChoices(ctx: Ctx): Promise<IdentityChoices> {
  return { calls: await listCalls(ctx), territories: await listTerritories(ctx) };
}

/** /labels/anterieurs */
export const pastCandidatureForm = fieldScreens({
  load: async (visit) => ({
    choices: await identityChoices(visit.ctx),
    withdrawals: await withdrawalsOf(visit.ctx, 'label/candidature'),
  }),
  fields: ({ viewer }, { choices }) =>
    ask.group({ ...identityFields(viewer, choices), ...newStepFields(null) }),
  page: (visit, { choices, withdrawals }) => {
    const { lang } = visit;
    return {
      title: pastWords.title[lang],
      lead: pastWords.lead[lang],
      crumbs: [{ path: '/labels', label: labelsWords.title[lang] }],
      before: (
        <p>
          <a href={visit.href(importsPath)}>{importWords.title[lang]}</a>
        </p>
      ),
      values: { event: 'labelled' as const, call: choices.calls.length === 1 ? choices.calls[0] : null },
      after: <Corrections visit={visit} corrections={withdrawals} caption="withdrawals" mayEdit />,
    };
  },
  act: ({ ctx, viewer }, _, sent) => recordPastCandidature(ctx, viewer, sent),
  next: (slug) => `/candidatures/${slug}`,
  refusals: pastRefusals,
});

/** /labels/anterieurs/:slug */
export const pastStepForm = fieldScreens({
  load,
  fields: (_, past) => ask.group(newStepFields(past)),
  page: ({ lang }, past) => ({
    title: pastWords.addStep[lang],
    lead: pastWords.lead[lang],
    crumbs: publicCrumbs(lang, past.slug, past.title),
    closed: pastMoves(past.state).length === 0 ? pastWords.ended[lang] : null,
  }),
  act: ({ ctx, viewer }, { slug }, sent) => recordPastStep(ctx, viewer, slug, sent),
  refusals: pastRefusals,
});

/** /labels/anterieurs/:slug/engagement */
export const pastCommitmentForm = fieldScreens({
  load: async (visit) => {
    const past = await load(visit);
    return { past, sources: await pastSources(visit.ctx, past) };
  },
  fields: (_, { sources }) => commitmentFields(sources),
  page: ({ lang }, { past, sources }) => {
    const w = inLang(pastWords, lang);
    return {
      title: w.addCommitment,
      lead: w.commitmentLead,
      crumbs: publicCrumbs(lang, past.slug, past.title),
      closed: sources.length === 0 ? w.noSource : null,
    };
  },
  act: ({ ctx, viewer }, { past }, sent) => recordPastCommitment(ctx, viewer, past.slug, sent),
  refusals: pastRefusals,
});

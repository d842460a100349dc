import { fieldForm } from '#kit/fields/field-form.ts';
import { found } from '#kit/http/stop.ts';
import { candidatureFor } from '../../core/permissions.ts';
import { findCandidature, pastSources } from '../candidatures/queries.ts';
import { amendCommitment, takeCommitment } from './actions.ts';
import { amendmentFields, commitmentFields } from './fields.component.ts';
import { commitmentRefusals, commitmentWords } from './messages.ts';
import { adoptedVotes } from './resolutions.queries.ts';

export function commitmentsPath(slug: string): string {
  return `/candidatures/${slug}/dossier/engagements`;
}

/** A new commitment: words, who, nature, amount and date if known. */
export const newCommitment = fieldForm({
  load: async ({ ctx, viewer, params: { slug = '' } }) => {
    await candidatureFor(ctx, viewer, 'commitment.manage', slug);
    return found(await findCandidature(ctx, slug));
  },
  fields: (_, { call }) => commitmentFields(call.content.indicators),
  form: ({ lang }, { slug }) => ({ path: commitmentsPath(slug), button: commitmentWords.add[lang] }),
  act: ({ ctx, viewer }, { slug }, { values: draft, once }) =>
    takeCommitment(ctx, viewer, { slug, draft, once }),
  refusals: commitmentRefusals,
  back: (_, { slug }) => commitmentsPath(slug),
});

/** What happened to a commitment since. */
export const newAmendment = fieldForm({
  load: async ({ ctx, viewer, params: { slug = '', id = '' } }) => {
    await candidatureFor(ctx, viewer, 'commitment.manage', slug);
    const candidature = found(await findCandidature(ctx, slug));
    return {
      slug,
      id,
      sources: await pastSources(ctx, candidature),
      votes: await adoptedVotes(ctx, candidature),
    };
  },
  fields: (_, { sources, votes }) => amendmentFields(sources, votes),
  form: ({ lang }, { slug, id }) => ({
    path: `${commitmentsPath(slug)}/${id}`,
    intro: commitmentWords.amendHint[lang],
    button: commitmentWords.amend[lang],
  }),
  act: ({ ctx, viewer }, { slug, id }, { values: amendment, once }) =>
    amendCommitment(ctx, viewer, { slug, commitmentId: id, amendment, once }),
  refusals: commitmentRefusals,
  faultFields: { AMOUNT_NOT_FOR_KIND: 'amount', SOURCE_UNKNOWN: 'source' },
  back: (_, { slug, id }) => `${commitmentsPath(slug)}/${id}`,
});

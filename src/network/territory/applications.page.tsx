import type { VNode } from 'preact';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type ExternalApplication, externalApplications, type OfficeApplication } from '#label/public.ts';
import { ownNetworkPath } from '../model/member.rules.ts';
import { chooseDossier } from './applications.actions.ts';
import { territoryWords } from './messages.ts';
import { findOffice } from './queries.ts';
import { type Office, ownApplications } from './rules.ts';

interface Choice {
  readonly office: Office;
  readonly application: OfficeApplication;
  readonly dossiers: readonly ExternalApplication[];
}

async function choicesOf({ ctx }: Visit): Promise<Choice[]> {
  const office = await findOffice(ctx, ctx.territory?.id);
  if (!office) return [];
  const dossiers = (await externalApplications(ctx, [office.territoryId])).filter((one) => !one.isDeleted);
  return dossiers.length === 0
    ? []
    : ownApplications(office).map((application) => ({ office, application, dossiers }));
}

export const dossierForm = fieldForm({
  load: async (visit): Promise<Choice> => {
    const slug = await hiddenField(visit, 'application');
    return found((await choicesOf(visit)).find((one) => one.application.slug === slug));
  },
  fields: ({ lang }, { application, dossiers }) => ({
    dossier: ask
      .one(
        territoryWords.dossierOf[lang](application.title[lang]),
        dossiers,
        ({ slug, title }) => ({ value: slug, label: title[lang] }),
        { kind: 'picker', hint: territoryWords.dossierHint },
      )
      .optional(),
  }),
  form: ({ lang }, { application, dossiers }) => ({
    path: ownNetworkPath,
    hidden: { act: 'dossier', application: application.slug },
    saved: { dossier: dossiers.find((one) => one.office_slug === application.slug) ?? null },
    button: { label: territoryWords.saveDossier[lang], kind: 'secondary' },
  }),
  act: ({ ctx }, { office, application }, { values, key }) =>
    chooseDossier(ctx, office, { application, dossierId: values.dossier?.candidature_id ?? null }, key),
  refusals: {},
  back: () => ownNetworkPath,
});

/** For each application at the office, which dossier here it is. Folded once that is known. */
export async function dossierChoices(visit: Visit): Promise<VNode[]> {
  const { lang } = visit;
  return (await choicesOf(visit)).map((choice) => {
    const { slug, title } = choice.application;
    const isKnown = choice.dossiers.some((one) => one.office_slug === slug);
    const folded = isKnown ? territoryWords.dossierOf[lang](title[lang]) : undefined;
    return <dossierForm.Form key={slug} visit={visit} thing={choice} folded={folded} />;
  });
}

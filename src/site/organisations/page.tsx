import { CorrectionLink, correctionScreens } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { organisationKindName, organisationKindQuestion } from '#people/parts.tsx';
import { listOrganisations, organisationKinds } from '#people/public.ts';
import { correctOrganisationKind } from './actions.ts';
import { organisationRefusals, organisationWords } from './messages.ts';

const kindsPath = '/mandats/organisation/type';

/** GET /mandats/organisation/type */
export const showOrganisationKinds: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(organisationWords, lang);
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    crumbs: [],
    body: (
      <PagedTable
        visit={visit}
        id="organisations"
        size={50}
        caption={w.title}
        rows={await listOrganisations(visit.ctx)}
        columns={[
          { head: w.organisation, cell: (one) => one.name },
          { head: w.kind, cell: (one) => organisationKindName(one.kind, lang) },
          {
            head: w.actions,
            cell: ({ id, name }) => <CorrectionLink visit={visit} path={`${kindsPath}/${id}`} about={name} />,
          },
        ]}
      />
    ),
  });
};

/** /mandats/organisation/type/:id */
export const organisationKindCorrection: ActScreens = correctionScreens({
  load: async ({ ctx, params }) =>
    found((await listOrganisations(ctx)).find(({ id }) => id === params['id'])),
  fields: ({ ctx }, { kind }) => ({
    kind: ask
      .one(organisationWords.kind, organisationKinds, (value) => ({ value, label: value }))
      .askedAs({ parts: { questions: (_, lang) => [organisationKindQuestion(lang, ctx, kind)] } }),
  }),
  page: ({ lang, path }, { id, name, kind }) => ({
    record: { kind: 'people/organisation', id, title: { fr: name, en: name }, listedOn: path },
    crumbs: [{ path: kindsPath, label: organisationWords.title[lang] }],
    lead: organisationWords.lead[lang],
    saved: { kind: organisationKinds.find((one) => one === kind) },
    withdrawable: false,
    isPrivate: true,
  }),
  act: ({ ctx }, _organisation, request) => correctOrganisationKind(ctx, request),
  refusals: organisationRefusals,
});

import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { byField, declareForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { isTeamRole } from '../../candidature/candidatures/membership.queries.ts';
import { externalCallsPath } from '../../candidature/candidatures/navigation.component.tsx';
import { labelPermissions } from '../../core/permissions.ts';
import { externalRefusals, externalWords } from './messages.ts';
import { askedLabelForm, officeCallTable, startForm, updateForm } from './office-call.page.tsx';
import { setDeleted } from './outcome.actions.ts';
import { type ExternalApplication, externalApplications } from './queries.ts';
import { ExternalBadge } from './status.component.tsx';

/** The team's application at this address, even if it is deleted. */
async function loadOwn({
  ctx,
  viewer: { acting },
  params,
}: Visit): Promise<Pick<ExternalApplication, 'slug' | 'candidature_id'>> {
  const own = await externalApplications(ctx, [found(acting).organisationId]);
  return found(own.find((one) => one.slug === params['slug']));
}

export const deletion = declareForm({
  load: loadOwn,
  form: ({ lang }, { slug }) => ({
    path: `/candidatures/${slug}/externe`,
    hidden: { act: 'delete' },
    button: { label: externalWords.delete[lang], kind: 'quiet' },
  }),
  act: ({ ctx }, { candidature_id }, { once }) => setDeleted(ctx, candidature_id, true, once),
  refusals: externalRefusals,
  back: (_visit, { slug }) => `${externalCallsPath}?supprime=${slug}`,
});

export const restoration = declareForm({
  load: loadOwn,
  form: ({ lang }, { slug }) => ({
    path: `/candidatures/${slug}/externe/restauration`,
    button: { label: externalWords.undo[lang], kind: 'secondary' },
  }),
  act: ({ ctx }, { candidature_id }, { once }) => setDeleted(ctx, candidature_id, false, once),
  refusals: externalRefusals,
  back: () => externalCallsPath,
});

/** GET /candidatures/externes */
export async function showExternalCalls(visit: Visit): Promise<Response> {
  const { ctx, lang, viewer } = visit;
  const w = inLang(externalWords, lang);
  const teams = viewer.mandates.filter((one) => isTeamRole(one.role)).map((one) => one.organisationId);
  const all = await externalApplications(ctx, teams);
  const isLead = mayWithAny(viewer, labelPermissions, 'candidature.open');
  const deleted = all.find((one) => one.isDeleted && one.slug === visit.url.searchParams.get('supprime'));
  const officeCalls = await officeCallTable(visit);
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    actions: [isLead && { path: `${externalCallsPath}/nouveau`, label: w.start, main: true }],
    notice: deleted && {
      kind: 'success',
      text: w.deleted(deleted.title[lang]),
      children: isLead && <restoration.Form visit={visit} thing={deleted} />,
    },
    body: (
      <>
        {officeCalls}
        <DataTable
          caption={w.title}
          hideCaption={!officeCalls}
          empty={{
            title: w.none,
            text: w.noneHint,
            action: isLead && { href: visit.href(`${externalCallsPath}/nouveau`), label: w.startFirst },
          }}
          rows={all.filter((one) => !one.isDeleted)}
          columns={[
            {
              head: w.application,
              cell: (one) => <a href={visit.href(`/candidatures/${one.slug}/dossier`)}>{one.title[lang]}</a>,
            },
            { head: w.callName, text: true, cell: (one) => one.callName[lang] },
            { head: w.status, cell: (one) => <ExternalBadge visit={visit} record={one} /> },
            { head: w.closes, cell: ({ closes }) => closes && formatPartialDate(closes, lang) },
            { head: w.labelUntil, cell: ({ label_until: until }) => until && formatPartialDate(until, lang) },
          ]}
        />
      </>
    ),
  });
}

export const postExternalCalls: Screen = byField('act', {
  start: startForm.postOn(showExternalCalls),
  label: askedLabelForm.postOn(showExternalCalls),
  update: updateForm.postOn(showExternalCalls),
});

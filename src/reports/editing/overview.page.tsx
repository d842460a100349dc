import type { VNode } from 'preact';
import { inLang, languages } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ZipEntry } from '#kit/files/zip-stream.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { groupedTab, type WorkspaceSource } from '#kit/http/workspace.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { draftTitle, reportWords } from '../core/messages.ts';
import { reportPermissions } from '../core/permissions.ts';
import { readEditions } from '../core/queries.ts';
import { type Edition, publicPath, teamPath } from '../core/rules.ts';
import { fileName } from '../reading/document.component.ts';
import { unstoredEdition } from '../reading/issued.component.ts';
import { editionText } from '../reading/wording.component.ts';
import { teamReports } from './access.page.ts';
import { deleteDraft, withdrawReport } from './actions.ts';
import { editRefusals, editWords } from './messages.ts';

export const workspace: WorkspaceSource = {
  dependsOn: ['reports/report'],
  tools: (viewer) =>
    may(viewer, reportPermissions, 'annual_report.manage')
      ? [groupedTab('reports', 'annualReports', teamPath, reportWords.reports)]
      : [],
  tasks: async () => [],
};

interface Row {
  readonly key: number;
  readonly title: string;
  readonly hasDraft: boolean;
  readonly edition: Edition | undefined;
}

function RowLinks({ visit, row }: { readonly visit: Visit; readonly row: Row }): VNode {
  const w = inLang(editWords, visit.lang);
  const links = [
    row.hasDraft ? { path: '', label: w.openDraft } : { path: '/modifier', label: w.correct },
    ...(row.edition?.withdrawal === null ? [{ path: '/retrait', label: w.withdraw }] : []),
  ];
  return (
    <span class="report-links">
      {links.map(({ path, label }) => (
        <a key={path} href={visit.href(`${teamPath}/${row.key}${path}`)}>
          {label}
          <span class="visually-hidden"> {row.title}</span>
        </a>
      ))}
    </span>
  );
}

/** GET /territoire/rapports */
export const showTeamReports: Screen = async (visit) => {
  const { lang } = visit;
  const [w, r] = [inLang(editWords, lang), inLang(reportWords, lang)];
  const { drafts, editions } = await teamReports(visit);
  const reports = new Map([...drafts, ...editions].map((one) => [one.key, one]));
  const rows = [...reports.values()]
    .sort((a, b) => b.year - a.year || b.key - a.key)
    .map(({ key, ...report }) => ({
      key,
      title: draftTitle(report, lang),
      hasDraft: drafts.some((one) => one.key === key),
      edition: editions.find((one) => one.key === key),
    }));
  const stateOf = ({ edition }: Row): string => {
    if (!edition) return r.draft;
    return edition.withdrawal ? w.withdrawn : editionText(edition, lang);
  };
  const done = Object.entries(w.done).find(([key]) => key === visit.url.searchParams.get('fait'));
  return page(visit, {
    title: r.reports,
    actions: [{ path: `${teamPath}/nouveau`, label: w.create, main: true }],
    notice: done && { kind: 'success', text: done[1] },
    body: (
      <DataTable<Row>
        caption={r.reports}
        hideCaption
        empty={{
          title: w.none,
          text: w.empty,
          action: { href: visit.href(`${teamPath}/nouveau`), label: w.createFirst },
        }}
        rows={rows}
        columns={[
          {
            head: w.report,
            cell: ({ key, title, edition }) => (
              <a href={visit.href(`${edition ? publicPath : teamPath}/${key}`)}>{title}</a>
            ),
          },
          { head: w.state, cell: stateOf },
          { head: w.actions, cell: (row) => <RowLinks visit={visit} row={row} /> },
        ]}
      />
    ),
  });
};

/** /territoire/rapports/:year/suppression */
export const deletionForm: ActScreens = fieldScreens({
  load: async (visit) => found((await teamReports(visit)).draft),
  page: ({ lang }, draft) => ({
    title: editWords.deleteDraft[lang],
    lead: editWords.deleteLead[lang],
    crumbs: [{ path: `${teamPath}/${draft.key}`, label: draftTitle(draft, lang) }],
    button: { label: editWords.deleteDraft[lang], kind: 'danger' },
  }),
  act: ({ ctx }, { key }, { once }) => deleteDraft(ctx, key, once),
  refusals: editRefusals,
  next: () => `${teamPath}?fait=suppression`,
});

/** /territoire/rapports/:year/retrait */
export const withdrawalForm: ActScreens = fieldScreens({
  load: async (visit) => found((await teamReports(visit)).lastEdition),
  fields: { reason: ask.text(editWords.withdrawalReason, { hint: editWords.isPublic, max: 500 }) },
  page: ({ lang }, { withdrawal, ...edition }) => {
    const [w, r] = [inLang(editWords, lang), inLang(reportWords, lang)];
    return {
      kicker: draftTitle(edition, lang),
      title: w.withdrawTitle,
      lead: w.withdrawLead,
      crumbs: [{ path: teamPath, label: r.reports }],
      closed: withdrawal && editRefusals.NOT_PUBLISHED[lang],
      button: { label: w.withdrawTitle, kind: 'danger' },
    };
  },
  act: ({ ctx }, { key }, sent) => withdrawReport(ctx, key, sent),
  refusals: editRefusals,
  next: () => `${teamPath}?fait=retrait`,
});

/** The PDF of every edition, withdrawn ones included, for the team's download of all its data. */
export async function* reportFiles(visit: Visit): AsyncGenerator<ZipEntry> {
  const { ctx } = visit;
  for (const edition of await readEditions(ctx))
    for (const lang of languages) {
      const stored = edition.pdf[lang];
      yield {
        path: ['rapports', fileName(edition, 'pdf', lang)],
        content:
          (stored && (await ctx.files.get(stored))) || (await unstoredEdition(visit, edition, 'pdf', lang)),
      };
    }
}

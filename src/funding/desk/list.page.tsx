import { piecesOf } from '#evidence/public.ts';
import { callPageWords, callTabs, deskPanel } from '#intake/parts.tsx';
import type { DeskList } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { Panel } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { type PageOptions, page } from '#kit/ui/page.tsx';
import { notedApplication } from '../applications/desk.component.tsx';
import { draftList } from '../applications/drafts.component.tsx';
import { draftWords, filingWords } from '../applications/drafts.messages.ts';
import { Replies } from '../applications/filing.component.tsx';
import { StateBadge } from '../applications/list.component.tsx';
import { applicationsList } from '../applications/lists.page.tsx';
import { applicationWords, bulkDone } from '../applications/messages.ts';
import { RequestFacts } from '../awards/summary.component.tsx';
import { grantCallHead } from '../call-page/head.page.ts';
import { callCrumbs } from '../calls/call.component.tsx';
import { fundingTabs } from '../core/layout.component.tsx';
import { DoneNotice } from '../core/selection.page.tsx';
import { findCall } from '../ledger/envelopes.queries.ts';
import type { Application } from '../model/application.rules.ts';
import { applicationSubject, exchangesPath } from '../model/paths.rules.ts';

async function panelOf(visit: Visit, list: DeskList<Application>, id: string): Promise<Panel | null> {
  const application = typeof list.rows === 'function' ? undefined : list.rows.find((one) => one.id === id);
  if (!application) return null;
  const reader = list.desk.mayRead(application) ? 'overseer' : 'applicant';
  const pieces = await piecesOf(visit.ctx, applicationSubject(id));
  const reading = { visit, application, pieces, reader } as const;
  const content = (
    <>
      <p class="row">
        <StateBadge lang={visit.lang} application={application} />
        <a href={visit.href(exchangesPath(id))}>{filingWords.exchanges[visit.lang]}</a>
      </p>
      <RequestFacts {...reading} />
      <Replies {...reading} />
    </>
  );
  return deskPanel(visit, list, application, notedApplication(application), content);
}

/** The list of one call's applications is a tab of that call. */
async function filteredCallFrame(
  visit: Visit,
): Promise<Pick<PageOptions, 'crumbs' | 'tabs' | 'heading' | 'isOfRecord'>> {
  const [slug, other] = visit.url.searchParams.getAll('appel');
  const call = slug && !other ? await findCall(visit.ctx, slug) : null;
  const tabs = call && (await grantCallHead(visit, call)).tabs;
  return tabs
    ? {
        heading: { text: callPageWords.applications[visit.lang] },
        crumbs: callCrumbs(visit.lang, call),
        tabs: callTabs(visit.lang, tabs, 'applications'),
        isOfRecord: true,
      }
    : {};
}

/** GET /financements/dossiers */
export const showApplications: Screen = async (visit) => {
  const w = inLang(applicationWords, visit.lang);
  const list = await applicationsList(visit);
  const body = (
    <>
      {visit.url.searchParams.get('fait') === 'suppression' && (
        <Notice kind="success" text={draftWords.deleted[visit.lang]} />
      )}
      <DoneNotice visit={visit} messages={bulkDone} />
      {await draftList(visit)}
      {await listView(visit, { ...list, panel: (id) => panelOf(visit, list, id) })}
    </>
  );
  return page(visit, {
    title: w.list,
    heading: { lead: w.listLead },
    tabs: fundingTabs(visit),
    ...(await filteredCallFrame(visit)),
    body,
  });
};

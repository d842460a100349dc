import { allCallsCrumb, callTabs } from '#intake/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { type PageOptions, page } from '#kit/ui/page.tsx';
import { labelCallHead } from '../call/calls/head.page.ts';
import { listCalls } from '../call/calls/queries.ts';
import { candidatureConflicts } from '../candidature/candidatures/membership.queries.ts';
import { type WaitingSummary, waitingSummaries } from '../candidature/opening/summary.queries.ts';
import { instructionWords } from '../core/office.messages.ts';
import { mayInstruct } from '../core/office.permissions.ts';
import { waveRehearsed } from '../rehearsal/queries.ts';
import { WaveRehearsal } from '../rehearsal/wave.page.tsx';
import { filesList } from './files-list.page.tsx';
import { filePanel } from './files-panel.page.tsx';

type Props = { readonly visit: Visit; readonly summaries: readonly WaitingSummary[] };

/** A summary has no desk yet: it is listed apart from the files, and leads to where it is read and answered. */
export function WaitingSummaries({ visit, summaries }: Props) {
  const { lang } = visit;
  const w = inLang(instructionWords, lang);
  if (summaries.length === 0) return null;
  return (
    <section aria-labelledby="summaries">
      <h2 id="summaries">{w.summaries}</h2>
      <ul>
        {summaries.map(({ slug, title, at }) => (
          <li key={slug}>
            <a href={visit.href(`/candidatures/${slug}/synthese`)}>{title[lang]}</a>,{' '}
            {w.summaryReceived(formatDay(at, lang))}
          </li>
        ))}
      </ul>
    </section>
  );
}

/** The list of one call's applications is a tab of that call. */
async function filteredCallFrame(visit: Visit): Promise<Pick<PageOptions, 'crumbs' | 'tabs' | 'isOfRecord'>> {
  const { ctx, lang, url } = visit;
  const [slug, other] = url.searchParams.getAll('appel');
  const call = slug && !other ? (await listCalls(ctx)).find((one) => one.slug === slug) : undefined;
  const tabs = call && labelCallHead(visit, call, true).tabs;
  if (!tabs) return {};
  const crumbs = [allCallsCrumb(lang), { path: tabs.overview, label: call.name[lang] }];
  return { crumbs, tabs: callTabs(lang, tabs, 'applications'), isOfRecord: true };
}

/** GET /instruction?appel=&q=&etat=&interlocuteur=&retard=&tri=&page=: every filed candidature, for the office and whoever decides. */
export const showFiles: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(instructionWords, lang);
  const conflicts = await candidatureConflicts(ctx, visit.viewer);
  const list = await filesList(visit);
  return page(visit, {
    title: w.title,
    headers: { 'cache-control': 'private, no-store' },
    heading: { lead: w.lead },
    ...(await filteredCallFrame(visit)),
    body: (
      <>
        <WaitingSummaries
          visit={visit}
          summaries={(await waitingSummaries(ctx)).filter((one) => !conflicts.has(one.slug))}
        />
        {await listView(visit, { ...list, panel: (slug) => filePanel(visit, list, slug) })}
        {visit.site.demo && visit.site.example && mayInstruct(visit.viewer) && (
          <WaveRehearsal visit={visit} rehearsed={await waveRehearsed(ctx)} />
        )}
      </>
    ),
  });
};

import type { VNode } from 'preact';
import { MethodLink } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { download } from '#kit/http/answers.ts';
import { imageResponse } from '#kit/http/image-response.ts';
import { createQueue } from '#kit/http/in-turn.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { logoBytes } from '#register/public.ts';
import { reportTitle, reportWords } from '../core/messages.ts';
import { reportPermissions } from '../core/permissions.ts';
import { readDrafts, readEditions } from '../core/queries.ts';
import {
  championsOf,
  currentEdition,
  type Draft,
  type Edition,
  editionPath,
  type Format,
  formats,
  photosOf,
  publicPath,
} from '../core/rules.ts';
import { Cover, Headlines, ReportBody } from './body.component.tsx';
import { fileName } from './document.component.ts';
import { unstoredEdition } from './issued.component.ts';
import { readingWords } from './messages.ts';
import { editionText } from './wording.component.ts';

export const queued = createQueue();

/** The editions of the report in the address, and the one asked for: the latest by default. */
async function editionAsked({ ctx, params, url }: Visit): Promise<{ edition: Edition; all: Edition[] }> {
  const all = (await readEditions(ctx)).filter((one) => String(one.key) === params['year']);
  const asked = url.searchParams.get('edition');
  return { edition: found(all.find((one) => asked === null || String(one.number) === asked)), all };
}

/** GET /rapports-annuels */
export const showReports: Screen = async (visit) => {
  const { lang } = visit;
  const r = inLang(reportWords, lang);
  const editions = await readEditions(visit.ctx);
  const current = editions.filter((one) => one === currentEdition(editions, one.key));
  return page(visit, {
    title: r.reports,
    heading: { lead: current.length === 0 && readingWords.none[lang] },
    body: current.map((edition, rank) => (
      <section key={edition.id}>
        <h2>
          <a href={visit.href(`${publicPath}/${edition.key}`)}>{reportTitle(edition.content, lang)}</a>
        </h2>
        <p class="muted">{editionText(edition, lang)}</p>
        {rank === 0 && (
          <Headlines
            content={edition.content}
            lang={lang}
            notesAt={visit.href(`${publicPath}/${edition.key}`)}
          />
        )}
        {rank === 0 && <MethodLink visit={visit} section="report" />}
      </section>
    )),
  });
};

function Editions({ visit, all }: { readonly visit: Visit; readonly all: readonly Edition[] }): VNode {
  const w = inLang(readingWords, visit.lang);
  return (
    <section>
      <h2>{w.editions}</h2>
      <ul>
        {all.map((one) => (
          <li key={one.id}>
            <a href={visit.href(editionPath(one))}>{editionText(one, visit.lang)}</a>
            {one.reason && !one.withdrawal && w.colon + one.reason}
            {one.withdrawal && ` (${w.wasWithdrawn})`}
          </li>
        ))}
      </ul>
    </section>
  );
}

/** GET /rapports-annuels/:year */
export const showReport: Screen = async (visit) => {
  const { lang } = visit;
  const [w, r] = [inLang(readingWords, lang), inLang(reportWords, lang)];
  const { edition, all } = await editionAsked(visit);
  const { key, content, withdrawal, reason } = edition;
  const frame = { title: reportTitle(content, lang), crumbs: [{ path: publicPath, label: r.reports }] };
  const current = currentEdition(all, key);
  const latest = current && current !== edition && (
    <p>
      <a href={visit.href(`${publicPath}/${key}`)}>{w.latest}</a>
    </p>
  );
  if (withdrawal)
    return page(visit, {
      ...frame,
      heading: { lead: editionText(edition, lang) },
      body: (
        <Notice kind="warning" title={w.withdrawn(formatPartialDate(withdrawal.day, lang))}>
          <p>{withdrawal.reason}</p>
          {latest}
        </Notice>
      ),
    });
  return page(visit, {
    ...frame,
    notice: latest
      ? { kind: 'warning', text: w.replaced, children: latest }
      : reason !== '' && { kind: 'info', text: w.correction + w.colon + reason },
    body: (
      <>
        <Cover visit={visit} reportKey={key} content={content}>
          <h1>{frame.title}</h1>
          <p>{editionText(edition, lang)}</p>
          <p class="report-links no-print">
            {formats.map((format) => (
              <a key={format} href={visit.href(editionPath(edition, `/rapport.${format}`))}>
                {r[format]}
              </a>
            ))}
          </p>
        </Cover>
        <ReportBody
          reportKey={key}
          visit={visit}
          content={content}
          logoAddress={(hash) => visit.href(`${publicPath}/${key}/logos/${hash}`)}
        />
        {all.length > 1 && <Editions visit={visit} all={all} />}
      </>
    ),
  });
};

/** GET /rapports-annuels/:year/logos/:hash: a champion's logo as it was published, even if the directory has another today. */
export const showReportLogo: Screen = async ({ ctx, params: { year, hash = '' } }) => {
  const isPublished = (await readEditions(ctx))
    .filter((one) => String(one.key) === year && one.withdrawal === null)
    .some((one) => championsOf(one.content).some(({ logo }) => logo === hash));
  const bytes = found(isPublished ? await logoBytes(ctx, hash) : null);
  return new Response(new Uint8Array(bytes), {
    headers: { 'content-type': 'image/png', 'cache-control': 'public, max-age=86400' },
  });
};

/** GET /rapports-annuels/:year/photos/:hash: public while an edition shows it. The team also sees those of its draft and of withdrawn editions. */
export const showReportPhoto: Screen = async (visit) => {
  const { ctx, viewer, params } = visit;
  const { year, hash = '' } = params;
  const hasPhoto = (one: Draft): boolean =>
    String(one.key) === year && photosOf(one.settings).some(({ sha256 }) => sha256 === hash);
  const editions = (await readEditions(ctx)).filter(hasPhoto);
  // Caches ask again each time, so that a withdrawal takes effect at once.
  if (editions.some((one) => one.withdrawal === null))
    return imageResponse(visit, hash, 'public, no-cache', 'jpeg');
  const isTeam = mayWithAny(viewer, reportPermissions, 'annual_report.manage', found(ctx.territory).id);
  if (!isTeam || ![...editions, ...(await readDrafts(ctx))].some(hasPhoto)) throw new Stop('NOT_FOUND');
  return imageResponse(visit, hash, 'private, no-store', 'jpeg');
};

/** The file stored at publication, or else its replacement. */
export function downloadReport(format: Format): Screen {
  return async (visit) => {
    const { ctx, lang } = visit;
    const { edition } = await editionAsked(visit);
    if (edition.withdrawal) throw new Stop('NOT_FOUND');
    const name = fileName(edition, format, lang);
    const stored = edition[format][lang];
    const file = stored && (await ctx.files.get(stored));
    if (file) return download(file, name, mediaTypes[format]);
    return queued(async () =>
      download(await unstoredEdition(visit, edition, format, lang), name, mediaTypes[format]),
    )(visit);
  };
}

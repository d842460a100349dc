// A job's own address: its progress, then its answer.

import type { VNode } from 'preact';
import { addressIn, inLang } from '../base/i18n.ts';
import { formatBytes } from '../base/numbers.ts';
import { writeCookie } from '../formats/cookies.ts';
import { frameWords } from '../http/messages.ts';
import { Stop } from '../http/stop.ts';
import type { Screen, Visit } from '../http/visit.ts';
import { Notice } from '../ui/notice.tsx';
import { page } from '../ui/page.tsx';
import type { Job } from './job.ts';
import { jobsOf, keptMinutes } from './job-list.ts';
import { cookiesOf, jobCookieName, jobsPath } from './job-request.ts';
import { isFile, type KeptAnswer } from './kept-answer.ts';
import { jobWords } from './messages.ts';
import { progressHeader } from './progress-header.ts';
import { progressPage } from './progress-page.tsx';

const cookieSeconds = 4 * 3600;
const headers = { 'cache-control': 'private, no-store', 'x-robots-tag': 'noindex' };

/** The address names the page to go back to, which a process that has restarted would not know. */
export function redirectToJob({ lang, site }: Visit, { id, request, browser }: Job): Response {
  const query = request.back ? `?vers=${encodeURIComponent(request.back)}` : '';
  const cookie = writeCookie(site, jobCookieName, browser, { maxAge: cookieSeconds });
  const location = addressIn(lang, `${jobsPath}/${id}`) + query;
  return new Response(null, { status: 303, headers: { ...headers, location, 'set-cookie': cookie } });
}

function inFrameOf({ frame }: Job, visit: Visit): Visit {
  if (!frame) return visit;
  if (frame.lang === visit.lang) return { ...visit, ...frame };
  // Its menus are in the other language.
  return { ...visit, viewer: frame.viewer, site: { ...visit.site, identity: frame.site.identity } };
}

export function jobProgressPage(visit: Visit, job: Job): Response {
  const w = inLang(jobWords, visit.lang);
  const [title, lead] = job.isLong ? [w.title, w.resultHere] : [w.heldUpTitle, w.heldUp];
  return progressPage(inFrameOf(job, visit), job.progress, {
    title,
    heading: { lead, ...(job.name && { kicker: job.name }) },
  });
}

/** GET /traitements/:id?vers=&fichier= */
export const showJob: Screen = (visit) => {
  const jobs = jobsOf(visit.ctx.live);
  const id = visit.params['id'] ?? '';
  const processId = /^([0-9a-f]{8})\.[\w-]+$/.exec(id)?.[1];
  if (processId === undefined) throw new Stop('NOT_FOUND');
  if (processId !== jobs.processId) return lostPage(visit, 'interrupted');
  const job = jobs.find(id);
  if (!job?.belongsTo(cookiesOf(visit))) return lostPage(visit, 'gone');
  if (job.state === 'running') return jobProgressPage(visit, job);
  if (visit.request.headers.has(progressHeader)) return new Response(null, { status: 204, headers });
  const { answer } = job;
  // The session may have been closed since. A redirect shows nothing, and may be that of a sign-out.
  const isSamePerson = job.personId === null || job.personId === visit.viewer.personId;
  return answer && (isSamePerson || answer.status === 303)
    ? collect(visit, job, answer)
    : lostPage(visit, 'gone');
};

function collect(visit: Visit, job: Job, answer: KeptAnswer): Response {
  if (isFile(answer) && !visit.url.searchParams.has('fichier')) return readyPage(visit, job, answer);
  job.isCollected = true;
  if (job.request.route.method === 'POST' || answer.status !== 200 || isFile(answer))
    return answer.response();
  // A page that was asked for is shown at its own address, where it can be loaded again.
  job.isExpectedBack = true;
  return new Response(null, { status: 303, headers: { ...headers, location: job.request.address } });
}

function readyPage(visit: Visit, job: Job, { size }: KeptAnswer): Response {
  const w = inLang(jobWords, visit.lang);
  const file = `${visit.url.pathname}?fichier=1`;
  return page(inFrameOf(job, visit), {
    title: w.readyTitle,
    heading: {},
    notice: { kind: 'success', text: w.ready(keptMinutes) },
    reloadSeconds: job.isCollected ? undefined : 1,
    headers: job.isCollected ? headers : { ...headers, refresh: `0; url=${file}` },
    body: (
      <p class="row">
        <a class="button" href={file} data-turbo="false">
          {w.download(formatBytes(size, visit.lang))}
        </a>
        <BackLink visit={visit} />
      </p>
    ),
  });
}

function lostPage(visit: Visit, why: 'interrupted' | 'gone'): Response {
  const w = inLang(jobWords, visit.lang);
  const isInterrupted = why === 'interrupted';
  return page(visit, {
    title: isInterrupted ? w.interruptedTitle : w.goneTitle,
    heading: {},
    status: isInterrupted ? 410 : 404,
    headers,
    body: (
      <>
        <Notice kind="warning" role="alert" text={isInterrupted ? w.interrupted : w.gone(keptMinutes)} />
        <p>
          <BackLink visit={visit} />
        </p>
      </>
    ),
  });
}

function BackLink({ visit }: { visit: Visit }): VNode {
  const { lang, url, viewer } = visit;
  const asked = url.searchParams.get('vers') ?? '';
  if (/^\/(?![/\\])[!-~]*$/.test(asked)) return <a href={asked}>{jobWords.back[lang]}</a>;
  if (viewer.personId === null) return <a href={visit.href('/')}>{frameWords.backHome[lang]}</a>;
  return <a href={visit.href('/mon-espace')}>{frameWords.workspace[lang]}</a>;
}

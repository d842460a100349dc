// Runs a request so that its sender is answered within seconds, however long the work takes. See docs/reference/jobs.md.
import { type Database, isInLongTransaction } from '../db/database.ts';
import type { Route } from '../http/route.ts';
import type { Visit } from '../http/visit.ts';
import type { Job } from './job.ts';
import { type JobList, jobsOf } from './job-list.ts';
import { jobProgressPage, redirectToJob } from './job-page.tsx';
import { cookiesOf, type JobRequest, jobsPath, readJobRequest } from './job-request.ts';
import { isFile, KeptAnswer } from './kept-answer.ts';

/** How many milliseconds a request waits for its own answer. */
export interface JobDelays {
  /** On a route declared as a job. */
  readonly job: number;
  /** On any other, while a job or a long transaction may be holding it up. */
  readonly heldUp: number;
}

const usualDelays: JobDelays = { job: 3_000, heldUp: 500 };
/** A page that is usually quick waits so many times longer. */
const slowPageFactor = 3;
const checkEveryMs = 100;
/** After a long job, caches are loaded again and tables vacuumed, which can still hold up a public form such as a sign-in. */
const upkeepMs = 90_000;
/** With this many jobs in a process, a form that is held up keeps its connection and waits. */
const jobsMax = 500;

export interface JobParts {
  readonly route: Route;
  /** Without a viewer: the session is read by `work`, since the database may be busy. */
  readonly visit: Visit;
  readonly database: Database;
  readonly delays?: JobDelays | undefined;
  work(job?: Job): Promise<Response>;
  /** Logs an error, and gives its page. */
  fail(error: unknown): Response | Promise<Response>;
}

/** False for nearly every request, which then costs nothing more. */
export function mayBeJob(route: Route, live: Visit['ctx']['live'], database: Database): boolean {
  return !route.open && (Boolean(route.job) || jobsOf(live).size > 0 || isInLongTransaction(database));
}

/** The request's own answer if it comes soon, or if its sender cannot follow a job. Otherwise a redirect, and the work goes on. */
export async function answerAsJob(parts: JobParts): Promise<Response> {
  const { route, visit, database } = parts;
  // A visitor gets the waiting page of `slow-pages.ts`.
  if (route.job === 'when slow' && cookiesOf(visit).session === null) return parts.work();
  const jobs = jobsOf(visit.ctx.live);
  const known = route.method === 'GET' ? knownAnswer(jobs, route, visit) : null;
  if (known) return known;
  if (!route.job && (jobs.size >= jobsMax || !mayBeHeldUp(route, jobs, database))) return parts.work();
  const request = await readJobRequest(route, visit);
  if (!route.job && !request.isFromPage && !route.upload) return parts.work();
  const same = request.isFromPage ? jobs.all().find((job) => isRepeated(job, request)) : undefined;
  if (!same) {
    const job = jobs.start(request);
    return firstAnswer(job, run(jobs, job, parts), parts);
  }
  same.isKept = true;
  return firstAnswer(
    same,
    same.ended.then(() => null),
    parts,
  );
}

function mayBeHeldUp({ method, gate }: Route, jobs: JobList, database: Database): boolean {
  const since = performance.now() - (method === 'POST' && gate.kind === 'public' ? upkeepMs : 0);
  const mayWrite = ({ isLong, endedAt, request }: Job): boolean =>
    isLong && request.route.method === 'POST' && (endedAt === null || endedAt > since);
  return isInLongTransaction(database) || jobs.all().some(mayWrite);
}

/** A job's progress, or the answer that this browser comes back for. Neither reads the database. */
function knownAnswer(jobs: JobList, route: Route, visit: Visit): Response | null {
  const sender = cookiesOf(visit);
  if (sender.browser === null) return null;
  if (route.path.startsWith(`${jobsPath}/`)) {
    const job = jobs.find(visit.params['id'] ?? '');
    return job?.state === 'running' && job.belongsTo(sender) ? jobProgressPage(visit, job) : null;
  }
  const address = visit.url.pathname + visit.url.search;
  // Somebody who closed the progress page opens the sign-in link again.
  const isAwaited = (job: Job): boolean =>
    job.isExpectedBack || (job.request.usesSignInLink && !job.isCollected && job.answer?.status === 303);
  const job = jobs
    .all()
    .find((one) => one.request.address === address && one.belongsTo(sender) && isAwaited(one));
  if (!job?.answer) return null;
  const response = job.answer.response();
  jobs.remove(job.id);
  return response;
}

/** Whether this request is a second click on what the job is doing. */
function isRepeated(job: Job, request: JobRequest): boolean {
  const { route, content, session, once, moment } = job.request;
  if (job.state !== 'running' || !job.isFromPage || content === null) return false;
  if (content !== request.content || session !== request.session) return false;
  // After a write, the same address may give something else.
  if (route.method === 'GET') return route.job === true && job.personId !== null && moment === request.moment;
  if (once !== null && once === request.once) return true;
  // A page that was loaded again has another key. Two ordinary forms with the same content may both be meant.
  return job.isKept && job.belongsTo(request) && (job.isLong || route.unconfirmed === true);
}

/** Does the work. Null when its answer is kept. */
async function run(jobs: JobList, job: Job, parts: JobParts): Promise<Response | null> {
  let status = 500;
  try {
    const response = await parts.work(job);
    // A streamed file is written as it is read, which is most of its work.
    const isExport = job.isLong && job.isFromPage && job.personId !== null && isFile(response);
    if (!job.isKept && !isExport) {
      status = response.status;
      return response;
    }
    job.answer = await keep(job, response).catch(async (error: unknown) =>
      KeptAnswer.of(await parts.fail(error)),
    );
    status = job.answer.status;
    return job.isKept ? null : job.answer.response();
  } finally {
    job.end(status >= 500 ? 'failed' : 'done');
    // The record's page tells of a failure.
    if (job.isKept || (job.state === 'failed' && job.subject !== null)) jobs.keep(job);
    else jobs.remove(job.id);
  }
}

async function keep(job: Job, response: Response): Promise<KeptAnswer> {
  if (!isFile(response)) return KeptAnswer.of(response);
  const onRead = (done: number): void => {
    job.signal.throwIfAborted();
    const { phase, total } = job.reported;
    // Bytes are shown only for a file that gives no percentage.
    if (phase !== 'exporting' || total === null) job.reported = { phase: 'exporting', done, total: null };
  };
  onRead(0);
  return KeptAnswer.of(response, onRead);
}

/** The job's answer, or an earlier one as soon as that can be given. */
async function firstAnswer(job: Job, answer: Promise<Response | null>, parts: JobParts): Promise<Response> {
  const began = performance.now();
  const early = Promise.withResolvers<Response>();
  const timer = setInterval(() => {
    const response = job.state === 'running' ? earlyAnswer(job, began, parts) : null;
    if (!response) return;
    job.isKept = true;
    early.resolve(response);
  }, checkEveryMs);
  const first = await Promise.race([answer, early.promise]).finally(() => clearInterval(timer));
  return first ?? job.answer?.response() ?? redirectToJob(parts.visit, job);
}

function earlyAnswer(job: Job, began: number, { visit, delays = usualDelays }: JobParts): Response | null {
  const now = performance.now();
  if (!job.isFromPage)
    return job.forPrograms && now - job.forPrograms.since >= delays.job ? job.forPrograms.answer() : null;
  const { route } = job.request;
  const delay = job.isLong ? delays.job : delays.heldUp;
  const isUsuallyQuick = route.job === 'when slow' || route.tellsToWait;
  if (now - began < (isUsuallyQuick ? slowPageFactor * delay : delay)) return null;
  const writes = job.transaction !== 'none';
  // A visitor's download is only streamed: strangers must not fill the disk.
  const canLeave =
    route.method === 'POST' ? job.hasBody : route.tellsToWait || (job.isLong && job.personId !== null);
  return canLeave || writes ? redirectToJob(visit, job) : null;
}

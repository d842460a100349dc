import { interruptionTopic, type Live, murmurOf } from '../live/live.ts';
import { heartbeatMs, maxPages, maxSubjects } from '../live/pace.ts';
import { Stop } from './stop.ts';
import type { Visit } from './visit.ts';

// What one page costs this program, generously: a murmur is passed on at this pace times the pages that listen, so that a
// hall of 124 members voting and a thousand spectators never ask for more pages than one core draws.
const murmurMsPerListener = 10;

/** An optional message is dropped while the client has not read the earlier ones. */
type Send = (text: string, optional?: boolean) => void;

/** Public pages to send with each change of a subject. */
export interface Pushed {
  readonly paths: readonly string[];
  readonly read: NonNullable<Visit['publicPage']>;
}

/**
 * GET /en-direct: version numbers, at once and then at each change; pages then fetch themselves with their own permissions.
 * `sujets` names the subjects. `page=<subject> <path>` also asks for that public page at
 * each change, which saves each spectator a request.
 */
export function streamLive(visit: Visit): Response {
  const { live } = visit.ctx;
  const subjects = [...new Set((visit.url.searchParams.get('sujets') ?? '').split(','))];
  if (subjects.length > maxSubjects || !subjects.every(isAnnounced)) throw new Stop('NOT_FOUND');
  return eventStream(visit, (send) => {
    const leaves = subjects.map((subject) =>
      sendWithHeartbeat(live, subject, send, pushedOf(visit, subject)),
    );
    return () => {
      for (const leave of leaves) leave();
    };
  });
}

function pushedOf({ url, publicPage }: Visit, subject: string): Pushed | undefined {
  const paths = url.searchParams
    .getAll('page')
    .slice(0, maxPages)
    .flatMap((one) => (one.startsWith(`${subject} `) ? [one.slice(subject.length + 1)] : []))
    .filter((path) => /^(\/[\w-]+){0,3}\/conseil\/seances\/[\w-]+(\/ecran)?$/.test(path));
  return publicPage && paths.length > 0 ? { paths, read: publicPage } : undefined;
}

/**
 * Sends `<subject> <version>` at each change and repeats it as a heartbeat, so that a browser can tell a quiet sitting from a
 * dead connection. The version is `unknown` while this process cannot hear of changes. A pushed page comes just before its version,
 * as `<subject> <version> <path> <page>`; if it is slow to render, the next heartbeat tells the version without it.
 */
export function sendWithHeartbeat(live: Live, subject: string, send: Send, pushed?: Pushed): () => void {
  let latest = 0;
  let told: number | null = null;
  let isOpen = true;
  let beat: NodeJS.Timeout | undefined;
  const tell = (version: number): void => {
    told = version;
    clearTimeout(beat);
    beat = setTimeout(repeat, heartbeatMs).unref();
    send(`data: ${subject} ${live.isInterrupted?.() ? 'unknown' : version}\n\n`);
  };
  const repeat = (): void => tell(latest);
  const push = async (version: number, { paths, read }: Pushed): Promise<void> => {
    const pages = await Promise.all(paths.map(read));
    if (!isOpen || version <= (told ?? 0)) return;
    for (const [rank, page] of pages.entries())
      if (page && !live.isInterrupted?.())
        send(`data: ${subject} ${version} ${paths[rank]} ${page}\n\n`, true);
    tell(version);
  };
  const leaveInterruption = live.subscribe(interruptionTopic, repeat);
  const leave = follow(live, subject, (version) => {
    latest = version;
    if (pushed && told !== null) void push(version, pushed);
    else repeat();
  });
  return () => {
    isOpen = false;
    clearTimeout(beat);
    leaveInterruption();
    leave();
  };
}

/** `begin` starts sending and returns how to stop. */
function eventStream({ request }: Visit, begin: (send: Send) => () => void): Response {
  const headers = {
    'content-type': 'text/event-stream',
    'cache-control': 'no-store',
    'x-accel-buffering': 'no',
  };
  // The router drops the body of a HEAD request without cancelling it, so it would never stop.
  if (request.method === 'HEAD') return new Response(null, { headers });
  let stop = (): void => {};
  const body = new ReadableStream<Uint8Array>(
    {
      start(controller) {
        stop = begin((text, optional) => {
          if (!optional || (controller.desiredSize ?? 0) > 0) controller.enqueue(Buffer.from(text));
        });
      },
      cancel: () => stop(),
    },
    { highWaterMark: maxPages },
  );
  return new Response(body, { headers });
}

/** Only what is public by law is announced: a sitting is; a candidature's draft is not. */
export function isAnnounced(subject: string): boolean {
  return /^council\/sitting\/[0-9a-f-]{36}$/.test(subject);
}

/** The number that a page compares: it grows with every change of the subject, murmurs included. */
export function liveVersion(live: Live, subject: string): number {
  return Math.max(live.version(subject), live.version(murmurOf(subject)));
}

/**
 * The number that a page carries when what it shows was read since `moment`: never one that was given while it was being
 * drawn, which it may have missed.
 */
export function drawnVersion(live: Live, subject: string, moment: number): number {
  return Math.min(liveVersion(live, subject), moment);
}

/** Tells the version now, then at each change at once, and at each murmur when its turn comes. Answers how to stop. */
export function follow(live: Live, subject: string, tell: (version: number) => void): () => void {
  let later: NodeJS.Timeout | null = null;
  const tellNow = () => {
    if (later) clearTimeout(later);
    later = null;
    tell(liveVersion(live, subject));
  };
  const leaveSubject = live.subscribe(subject, tellNow);
  const leaveMurmur = live.subscribe(murmurOf(subject), () => {
    later ??= setTimeout(tellNow, murmurMsPerListener * live.audience(subject));
  });
  tellNow();
  return () => {
    if (later) clearTimeout(later);
    leaveSubject();
    leaveMurmur();
  };
}

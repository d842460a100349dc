import { interruptionTopic, type Live, murmurOf } from '../live/live.ts';
import { heartbeatMs, maxSubjects } from '../live/pace.ts';
import { Stop } from './stop.ts';
import type { Visit } from './visit.ts';

// Comments keep proxies from closing a quiet stream.
const keepAliveMs = 20_000;
// What one page costs this program, generously: a murmur is passed on at this pace times the pages that listen, so that a
// hall of 124 members voting and a thousand spectators never ask for more pages than one core draws.
const murmurMsPerListener = 10;

type Send = (text: string) => void;

/**
 * GET /en-direct: version numbers, at once and then at each change. It says « something changed », never what: pages fetch
 * themselves again with their own permissions. `sujet` names one subject; `sujets`, which pages use, names several.
 */
export function streamLive(visit: Visit): Response {
  const { live } = visit.ctx;
  const several = visit.url.searchParams.get('sujets');
  if (several === null) {
    const subject = visit.url.searchParams.get('sujet') ?? '';
    if (!isAnnounced(subject)) throw new Stop('NOT_FOUND');
    return eventStream((send) => sendOne(live, subject, send));
  }
  const subjects = [...new Set(several.split(','))];
  if (subjects.length > maxSubjects || !subjects.every(isAnnounced)) throw new Stop('NOT_FOUND');
  return eventStream((send) => {
    const leaves = subjects.map((subject) => sendWithHeartbeat(live, subject, send));
    return () => {
      for (const leave of leaves) leave();
    };
  });
}

function sendOne(live: Live, subject: string, send: Send): () => void {
  const leave = follow(live, subject, (version) => send(`event: version\ndata: ${version}\n\n`));
  const beat = setInterval(() => send(':\n\n'), keepAliveMs).unref();
  send('retry: 1000\n\n');
  return () => {
    clearInterval(beat);
    leave();
  };
}

/**
 * Sends `<subject> <version>` at each change and repeats it as a heartbeat, so that a browser can tell a quiet sitting from a
 * dead connection. The version is `unknown` while this process cannot hear of changes.
 */
export function sendWithHeartbeat(live: Live, subject: string, send: Send): () => void {
  let told = 0;
  let beat: NodeJS.Timeout | undefined;
  const repeat = (): void => {
    clearTimeout(beat);
    beat = setTimeout(repeat, heartbeatMs).unref();
    send(`data: ${subject} ${live.isInterrupted?.() ? 'unknown' : told}\n\n`);
  };
  const leaveInterruption = live.subscribe(interruptionTopic, repeat);
  const leave = follow(live, subject, (version) => {
    told = version;
    repeat();
  });
  return () => {
    clearTimeout(beat);
    leaveInterruption();
    leave();
  };
}

/** `begin` starts sending and returns how to stop. */
function eventStream(begin: (send: Send) => () => void): Response {
  let stop = (): void => {};
  const body = new ReadableStream<Uint8Array>({
    start(controller) {
      stop = begin((text) => controller.enqueue(Buffer.from(text)));
    },
    cancel: () => stop(),
  });
  return new Response(body, {
    headers: { 'content-type': 'text/event-stream', 'cache-control': 'no-store', 'x-accel-buffering': 'no' },
  });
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

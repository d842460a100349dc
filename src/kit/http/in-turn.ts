import { setTimeout as sleep } from 'node:timers/promises';
import { checkRoomForPdf, isVisitorWork } from '../base/visitor-work.ts';
import type { Screen } from './visit.ts';

/**
 * A queue for costly requests, which would otherwise fill the event loop and the embedded database's single connection.
 * The screens that it wraps run one at a time, and one that had to wait starts after a pause as long as the previous one took:
 * a crowd of them leaves other pages half of the time. A request whose client has left is not run.
 * Visitors wait apart from the site's own users, and only so many of them for a PDF.
 */
export function createQueue(): (screen: Screen) => Screen {
  const [visitors, users] = [createSingleQueue(), createSingleQueue()];
  return (screen) => (visit) => (isVisitorWork() ? visitors : users)(screen)(visit);
}

function createSingleQueue(): (screen: Screen) => Screen {
  let last: Promise<unknown> = Promise.resolve();
  let waiting = 0;
  return (screen) => (visit) => {
    if (isVisitorWork() && visit.path.endsWith('.pdf')) checkRoomForPdf(waiting);
    waiting += 1;
    let began = 0;
    const answer = last.then(() => {
      waiting -= 1;
      began = performance.now();
      return visit.request.signal.aborted ? new Response(null, { status: 408 }) : screen(visit);
    });
    last = answer
      .catch(() => {})
      .then(() => (waiting > 0 ? sleep(Math.min(performance.now() - began, longestPauseMs)) : undefined));
    return answer;
  };
}

const longestPauseMs = 1000;

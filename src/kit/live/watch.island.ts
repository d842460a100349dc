// Connects a page to the stream of its subject.
import { silenceMs } from './pace.ts';
import { createSharedStream, type Followed, openEventSource, type VersionListener } from './shared-stream.ts';

/** Set by `kit/http/build-assets.ts`. */
declare const STREAM_WORKER_HREF: string;

let workerFailed = false;

/**
 * Follows a subject and returns how to stop. `onSilence` is called when nothing came for `silenceMs`: the page keeps its own
 * timer, because the worker may have been ended.
 */
export function watchSubject(
  followed: Followed,
  listener: VersionListener,
  onSilence: () => void,
): () => void {
  let leave = (): void => {};
  let timer: ReturnType<typeof setTimeout> | undefined;
  const expectMessage = (): void => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      onSilence();
      join();
    }, silenceMs);
  };
  const hear: VersionListener = (version, pushed) => {
    expectMessage();
    listener(version, pushed);
  };
  const join = (): void => {
    leave();
    expectMessage();
    leave = throughWorker(followed, hear, join) ?? whileVisible(followed, hear);
  };
  join();
  return () => {
    clearTimeout(timer);
    leave();
  };
}

/** Null where there is no shared worker. It needs no secure context, unlike Web Locks and service workers. */
function throughWorker(
  followed: Followed,
  listener: VersionListener,
  onFailure: () => void,
): (() => void) | null {
  if (workerFailed) return null;
  try {
    const worker = new SharedWorker(STREAM_WORKER_HREF);
    worker.onerror = () => {
      workerFailed = true;
      onFailure();
    };
    worker.port.onmessage = ({ data }: MessageEvent<Parameters<VersionListener>>) => listener(...data);
    worker.port.postMessage(followed);
    return () => {
      worker.onerror = null;
      worker.port.onmessage = null;
      worker.port.postMessage(null);
      worker.port.close();
    };
  } catch {
    return null;
  }
}

/** A stream of this tab's own. Hidden tabs give up their connection, and catch up when they are shown. */
function whileVisible(followed: Followed, listener: VersionListener): () => void {
  const watch = createSharedStream(openEventSource);
  let leave: (() => void) | null = null;
  const update = (): void => {
    leave?.();
    leave = document.hidden ? null : watch(followed, listener);
  };
  document.addEventListener('visibilitychange', update);
  update();
  return () => {
    document.removeEventListener('visibilitychange', update);
    leave?.();
  };
}

// One event stream for many pages, reopened whenever it fails or falls silent.
import { wallClock } from '../dates/clock.ts';
import { maxPages, maxSubjects, retryMs, silenceMs } from './pace.ts';

/** A public page that came in the stream. */
export interface PushedPage {
  /** Gzipped, in base64. */
  readonly page: string;
  /** When it came, by the device's clock. */
  readonly at: number;
}

/** Called with the subject's version at each change and each heartbeat, and with null when it is not known. */
export type VersionListener = (version: number | null, pushed?: PushedPage) => void;

export interface Followed {
  readonly subject: string;
  /** The path of a public page that is to come with each change. */
  readonly path?: string | undefined;
}

/** Follows a subject and returns how to stop. */
export type Watch = (followed: Followed, listener: VersionListener) => () => void;

/** Opens an event stream and returns how to close it. */
export type OpenStream = (address: string, onData: (data: string) => void, onError: () => void) => () => void;

export const openEventSource: OpenStream = (address, onData, onError) => {
  const source = new EventSource(address);
  source.onmessage = (event: MessageEvent<string>) => onData(event.data);
  source.onerror = onError;
  return () => source.close();
};

/** EventSource is not left to reconnect by itself: it gives up for good on a 502, and never notices a stall. */
export function createSharedStream(open: OpenStream): Watch {
  const watchers = new Set<Followed & { readonly listener: VersionListener }>();
  const versions = new Map<string, number | null>();
  let address: string | null = null;
  let close = (): void => {};
  let timer: ReturnType<typeof setTimeout> | undefined;

  function schedule(next: () => void, ms: number): void {
    clearTimeout(timer);
    timer = setTimeout(next, ms);
  }

  function disconnect(): void {
    clearTimeout(timer);
    close();
    close = () => {};
    versions.clear();
  }

  function connect(): void {
    disconnect();
    if (address === null) return;
    schedule(fail, silenceMs);
    close = open(address, hear, fail);
  }

  function hear(data: string): void {
    const [subject = '', said, path, page] = data.split(' ');
    const version = said === 'unknown' ? null : Number(said);
    schedule(fail, silenceMs);
    versions.set(subject, version);
    for (const one of watchers) {
      if (one.subject !== subject) continue;
      if (page === undefined) one.listener(version);
      else if (one.path === path) one.listener(version, { page, at: wallClock().getTime() });
    }
  }

  function fail(): void {
    disconnect();
    // Spread out, so that a whole hall does not come back in the same instant.
    schedule(connect, retryMs * (0.25 + 0.75 * Math.random()));
    for (const one of watchers) one.listener(null);
  }

  function update(): void {
    const subjects = [...new Set([...watchers].map((one) => one.subject))].slice(-maxSubjects).sort();
    const pages = [...watchers].flatMap(({ subject, path }) =>
      path === undefined ? [] : [`&page=${encodeURIComponent(`${subject} ${path}`)}`],
    );
    const query = subjects.join(',') + [...new Set(pages)].slice(-maxPages).sort().join('');
    const wanted = subjects.length === 0 ? null : `/en-direct?sujets=${query}`;
    if (wanted === address) return;
    address = wanted;
    connect();
  }

  return (followed, listener) => {
    const watcher = { ...followed, listener };
    watchers.add(watcher);
    update();
    const known = versions.get(followed.subject);
    if (known !== undefined) listener(known);
    return () => {
      watchers.delete(watcher);
      update();
    };
  };
}

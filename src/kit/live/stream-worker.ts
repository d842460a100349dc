// A shared worker that holds the one stream of all the tabs: over HTTP/1.1 a browser opens only six connections to a host.
// A tab posts what it follows, or null for nothing, and receives the arguments of `VersionListener`.
import { createSharedStream, type Followed, openEventSource } from './shared-stream.ts';

const watch = createSharedStream(openEventSource);

addEventListener('connect', (event) => {
  const [port] = (event as MessageEvent).ports;
  if (!port) return;
  let leave: (() => void) | null = null;
  port.onmessage = ({ data: followed }: MessageEvent<Followed | null>) => {
    leave?.();
    leave = followed === null ? null : watch(followed, (...heard) => port.postMessage(heard));
  };
});

import { isLoopback } from '#people/core/demo.rules.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** The address that the driver gets. Another machine is reached over verified TLS, unless the URL or PGSSLMODE chooses otherwise. */
export function serverUrlOf(env: Environment, url: string | undefined): string | null {
  if (!url) return null;
  const mode = env['PGSSLMODE'];
  // Platforms set the URL themselves, some with `sslmode=prefer`, which the driver reads as `verify-full` whatever PGSSLMODE says.
  if (mode === 'no-verify') return url.replace(/(?<=[?&]sslmode=)prefer(?=&|$)/, 'no-verify');
  if (mode === 'disable' || /[?&]ssl(mode)?=[^&#]/.test(url) || hostsOf(url, env).every(isLocal)) return url;
  return url.replace(/#.*|$/, `${url.includes('?') ? '&' : '?'}sslmode=verify-full`);
}

/** As the driver reads them: the `host` parameter, else the URL's own hosts, else PGHOST. */
function hostsOf(url: string, env: Environment): string[] {
  if (/^(\/|socket:)/.test(url)) return [];
  const [, authority = '', query] =
    /^(?:[a-z]+:\/\/(?:[^/?#]*@)?([^/?#]*))?[^?#]*\??([^#]*)/i.exec(url) ?? [];
  const given = new URLSearchParams(query).getAll('host').at(-1) || authority || env['PGHOST'];
  return (given || 'localhost').split(',');
}

/** A path is the folder of a Unix socket. */
function isLocal(host: string): boolean {
  return isLoopback(host) || /^(\/|%2f)/i.test(host);
}

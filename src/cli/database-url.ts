import { isLoopback } from '#people/core/demo.rules.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** The address that the driver gets. Another machine is reached over verified TLS, unless the URL or PGSSLMODE chooses otherwise. */
export function serverUrlOf(env: Environment, given: string | undefined): string | null {
  if (!given) return null;
  const mode = env['PGSSLMODE'];
  const url = readableByDriver(given);
  // Platforms set the URL themselves, in forms that the driver reads as `verify-full` whatever PGSSLMODE says.
  if (mode === 'no-verify') {
    const overridden = /[?&]sslrootcert=[^&#]/.test(given) ? 'prefer' : 'prefer|require|true|1';
    return url.replace(new RegExp(`(?<=[?&]ssl(mode)?=)(${overridden})(?=[&#]|$)`, 'g'), 'no-verify');
  }
  if (mode === 'disable' || /[?&]ssl(mode)?=[^&#]/.test(url) || hostsOf(url, env).every(isLocal)) return url;
  return url.replace(/#.*|$/, `${url.includes('?') ? '&' : '?'}sslmode=verify-full`);
}

/** The driver takes `system` for a file's name, where PostgreSQL means the usual authorities. It fails on any other word after `ssl=`. */
function readableByDriver(url: string): string {
  return url
    .replace(/(?<=[?&])sslrootcert=system(?=[&#]|$)/, 'ssl=true')
    .replace(/(?<=[?&]ssl=)(?!(?:0|1|no-verify)(?:[&#]|$))[^&#]+/g, (word) =>
      /^(false|off|no|disabled?)$/i.test(word) ? '0' : 'true',
    );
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

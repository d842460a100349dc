/** RFC 2606 reserves `.invalid`: such an address belongs to nobody. */
export const demoAddressSuffix = '.invalid';

export function isDemoAddress(email: string): boolean {
  return email.endsWith(demoAddressSuffix);
}

/** True for a host name or address, with or without a port, that only this machine reaches. */
export function isLoopback(host: string): boolean {
  return host === '::1' || /^(localhost|127(\.\d{1,3}){3}|\[::1\])(:\d+)?$/i.test(host);
}

export function isLoopbackUrl(url: string): boolean {
  return URL.canParse(url) && isLoopback(new URL(url).host);
}

const proxyHeader = /forwarded|^via$|^x-original-|-(real|client|connecting)-ip$/;

/**
 * True when the request names this machine and shows no sign of a proxy or a tunnel. Checking the host also stops DNS
 * rebinding. Headers can be forged, so this means something only on a server that listens on a loopback address.
 */
export function isLocalRequest(
  { url, headers }: Request,
  headerNames: Iterable<string> = headers.keys(),
): boolean {
  const origin = headers.get('origin') ?? 'null';
  return (
    isLoopbackUrl(url) &&
    isLoopback(headers.get('host') ?? 'localhost') &&
    (origin === 'null' || isLoopbackUrl(origin)) &&
    ![...headerNames].some((name) => proxyHeader.test(name))
  );
}

/** The seat that a rehearsal's member bears in their name: « Siège 7 (fictif) », « Siège 7, titulaire 2 (fictif) »; else null. */
export function fictitiousSeat(name: string): number | null {
  const number = /^Siège (\d+)(?:, titulaire \d+)? \(fictif\)$/.exec(name)?.[1];
  return number === undefined ? null : Number(number);
}

/** The journal's subject for the work that the example leaves waiting for each role. */
export const waitingWorkSubject = 'people/example/waiting-work';

/** The journal's subject that says that the example was loaded with its story. */
export const storySubject = 'people/example/story';

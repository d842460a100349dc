import { type CookieOptions, parse, serialize } from 'hono/utils/cookie';

export function readCookie(request: Request, name: string): string | null {
  return parse(request.headers.get('cookie') ?? '', name)[name] ?? null;
}

/** A `set-cookie` value: hidden from scripts, never sent by another site's form, and only over TLS behind https. */
export function writeCookie(
  { publicUrl }: { readonly publicUrl: string },
  name: string,
  value: string,
  options: Pick<CookieOptions, 'maxAge' | 'path' | 'httpOnly'>,
): string {
  const secure = publicUrl.startsWith('https:');
  return serialize(name, value, { path: '/', httpOnly: true, sameSite: 'Lax', secure, ...options });
}

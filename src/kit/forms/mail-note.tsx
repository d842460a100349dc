// Pages are drawn without waiting, so a note whose recipients must be read is filled in once the page is drawn.
import type { VNode } from 'preact';
import { render } from 'preact-render-to-string';
import type { Visit } from '../http/visit.ts';
import { type Mailed, type Mails, mailedText } from './mailed.ts';

const pending = new WeakMap<Request, (() => Mailed | null | Promise<Mailed | null>)[]>();

/** Says that a form sends mail, and to how many. Nothing on a site that sends none. */
export function MailNote({
  visit,
  mails,
}: {
  readonly visit: Visit;
  readonly mails: Mails | undefined;
}): VNode | null {
  if (!mails || visit.site.mail === 'none') return null;
  if (typeof mails === 'function') {
    const reads = pending.get(visit.request) ?? [];
    pending.set(visit.request, reads);
    return <template data-mail-note={reads.push(mails) - 1} />;
  }
  if (mails.to === 0) return null;
  return <p class="mail-note muted">{mailedText(mails, visit.lang)}</p>;
}

/** The response, with the notes that its page left to fill in. */
export async function withMailNotes(visit: Visit, response: Response): Promise<Response> {
  const reads = pending.get(visit.request);
  if (!reads || !response.headers.get('content-type')?.startsWith('text/html')) return response;
  const parts = (await response.text()).split(/<template data-mail-note="(\d+)"><\/template>/);
  for (let rank = 1; rank < parts.length; rank += 2)
    parts[rank] = render(<MailNote visit={visit} mails={await reads[Number(parts[rank])]?.()} />);
  return new Response(parts.join(''), { status: response.status, headers: response.headers });
}

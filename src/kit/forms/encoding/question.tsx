// The question that every upload asks about a text whose encoding is not known. Its answer sends the same post again.
import { inLang } from '../../base/i18n.ts';
import { formatNumber } from '../../base/numbers.ts';
import type { IncomingFile } from '../../files/incoming-file.ts';
import type { Form } from '../../http/form.ts';
import { sameProcessCookie } from '../../http/unsent/kept-forms.ts';
import type { Visit } from '../../http/visit.ts';
import type { UnknownEncoding } from '../../tables/decode-text.ts';
import { encodingField } from '../../tables/encoding.ts';
import { Notice } from '../../ui/notice.tsx';
import { page } from '../../ui/page.tsx';
import { IdempotencyKey } from '../idempotency-key.tsx';
import { keepFile } from '../kept-pictures.ts';
import { encodingNames, encodingWords } from './messages.ts';

interface Asked {
  readonly posted?: Form | undefined;
  /** It is kept until the answer comes. */
  readonly upload?: { readonly field: string; readonly file: IncomingFile } | undefined;
  /** Where the answer goes, if not to the request's address. */
  readonly path?: string;
}

/** Answers a post with 422: the page, or the question in JSON for a program that asks for it. */
export async function askEncoding(
  visit: Visit,
  unknown: UnknownEncoding,
  { posted, upload, path }: Asked,
): Promise<Response> {
  const { lang, request } = visit;
  const { readings, changesAt } = unknown;
  const w = inLang(encodingWords, lang);
  const status = request.method === 'POST' ? 422 : 200;
  const headers = { 'cache-control': 'private, no-store' };
  const warning = changesAt === null ? null : w.changes(formatNumber(changesAt, lang));
  if (status === 422 && request.headers.get('accept')?.startsWith('application/json')) {
    const options = readings.map(({ encoding, text }) => ({ value: encoding, label: text }));
    const message = [w.question, warning].filter(Boolean).join(' ');
    return Response.json({ questions: [{ field: encodingField, message, options }] }, { status, headers });
  }
  const address = visit.url.pathname + visit.url.search;
  const kept = upload && (await keepFile(visit, upload.field, upload.file));
  const carried = Object.keys(posted?.values ?? {})
    .filter((name) => name !== 'once' && name !== encodingField)
    .flatMap((name) => (posted?.all(name) ?? []).map((value) => [name, value]));
  const response = page(visit, {
    title: w.title,
    heading: { kicker: kept?.fileName },
    status,
    headers,
    body: (
      <form
        class="form"
        method="post"
        action={path ? visit.href(path) : address}
        enctype={kept && 'multipart/form-data'}
        data-turbo="false"
      >
        <IdempotencyKey visit={visit} state={posted && { values: posted.values, faults: [] }} />
        {[...carried, ...(kept ? [[kept.box, kept.secret]] : [])].map(([name, value]) => (
          <input key={`${name} ${value}`} type="hidden" name={name} value={value} />
        ))}
        {warning && <Notice kind="warning" text={warning} />}
        <fieldset class="field">
          <legend>{w.question}</legend>
          <p class="field-hint">{w.hint}</p>
          <div class="stack">
            {readings.map(({ encoding, text }) => (
              <button
                key={encoding}
                type="submit"
                class="button encoding-reading"
                data-kind="secondary"
                name={encodingField}
                value={encoding}
              >
                <span>{text}</span> <small>{encodingNames[encoding][lang]}</small>
              </button>
            ))}
          </div>
        </fieldset>
        {kept && (
          <p>
            <a href={address}>{w.otherFile}</a>
          </p>
        )}
      </form>
    ),
  });
  if (kept) response.headers.append('set-cookie', sameProcessCookie(visit));
  return response;
}

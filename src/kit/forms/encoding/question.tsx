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
import { BoxList } from '../boxes.tsx';
import { ErrorSummary } from '../fields.tsx';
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

/** Excel for Windows, unless the file cannot be wholly in its encoding. */
function proposal({ readings, changesAt }: UnknownEncoding): string {
  const windows = readings.find(({ encoding }) => encoding === 'windows-1252');
  return windows && changesAt === null && !windows.text.includes('\ufffd') ? windows.encoding : '';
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
  const state = {
    values: { [encodingField]: proposal(unknown) },
    // The button sends the field, empty, after the chosen reading.
    faults: posted && encodingField in posted.values ? [{ field: encodingField, code: w.choose }] : [],
  };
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
        <ErrorSummary lang={lang} state={state} sentences={{}} />
        {warning && <Notice kind="warning" text={warning} />}
        <BoxList
          id={`f-${encodingField}`}
          name={encodingField}
          type="radio"
          label={w.question}
          hint={w.hint}
          state={state}
          choices={readings.map(({ encoding, text }) => ({
            value: encoding,
            label: text,
            hint: encodingNames[encoding][lang],
          }))}
        />
        <div class="form-actions">
          <button type="submit" class="button" name={encodingField} value="">
            {w.next}
          </button>
          {kept && <a href={address}>{w.otherFile}</a>}
        </div>
      </form>
    ),
  });
  if (kept) response.headers.append('set-cookie', sameProcessCookie(visit));
  return response;
}

// The addresses of an import whose file names people. No copy of the file is stored: it travels in the page's form.

import { deflateSync, inflateSync } from 'node:zlib';
import { inLang } from '../base/i18n.ts';
import { newId } from '../base/ids.ts';
import { ok, refuse } from '../base/result.ts';
import { actionContextOf } from '../context/action-context.ts';
import { actScreens } from '../forms/act-screens.tsx';
import { askEncoding } from '../forms/encoding/question.tsx';
import { codeOf, type FormRefusal, faultsOf } from '../forms/faults.ts';
import { idempotencyKey } from '../forms/idempotency-key.tsx';
import { fieldsOf } from '../forms/questions.tsx';
import { textCeilings } from '../forms/text-length.ts';
import { redirect } from '../http/answers.ts';
import { type Form, formOf } from '../http/form.ts';
import type { Gate, Route } from '../http/route.ts';
import { type ActScreens, at, form } from '../http/route-line.ts';
import { Stop } from '../http/stop.ts';
import type { Screen, Visit } from '../http/visit.ts';
import { UnknownEncoding } from '../tables/decode-text.ts';
import { encodingField } from '../tables/encoding.ts';
import { sentFormat } from '../tables/text-format.ts';
import { tableExtensions, tableUpload } from '../tables/upload.ts';
import { applyDraft, type Draft, planHash, type ReadDraft, readDraft } from './draft.ts';
import { draftPage, withPlan } from './draft-page.tsx';
import { importRefusals, uploadWords } from './messages.ts';
import { shownField, skipsPage } from './questions.ts';
import { openFaults, type Review } from './review.ts';
import type { ImportResult, ImportSpec } from './spec.ts';
import { type ReadTable, readTableBytes, readTableUpload, stopIfUnreadable } from './upload.ts';

/** `id` is new: the feature gives it to the change that its list offers to undo. */
export interface UnstoredImport<Place> {
  readonly place: Place;
  readonly id: string;
  /** The upload's form, or the page's, which carries the upload's answers. */
  readonly sent: Form;
}

export interface UnstoredImportSpec<Place, Item, Event>
  extends ImportSpec<Place, UnstoredImport<Place>, Item, Event> {
  /** The name of the upload's file field, and the last part of the address of the page's form. */
  readonly names: { readonly file: string; readonly post: string };
  /** The rows may be pasted instead of uploaded. */
  readonly takesPaste?: boolean;
  /** Keeps only the part of a large file that concerns this place. */
  reduce?(visit: Visit, place: Place, bytes: Uint8Array, sent: Form): ImportResult<Uint8Array>;
  /** Hidden fields that a program reads in the preview and sends to confirm it. Null while it must first answer a question. */
  programFields?(place: Place, review: Review): Readonly<Record<string, string>> | null;
  /** Where to go once it is imported. `added` is what `apply` answered. */
  next(open: UnstoredImport<Place>, added: readonly string[], sent: Form): string;
}

type Unstored<Place> = Draft<UnstoredImport<Place>>;

export const bytesMax = 10_000_000;
/** A form may weigh 1 MB. */
const packedMax = 900_000;

/** A file as a hidden field holds it. Null if it is too large. */
export function pack(bytes: Uint8Array): string | null {
  const packed = bytes.length > bytesMax ? null : deflateSync(bytes).toString('base64url');
  return packed !== null && packed.length <= packedMax ? packed : null;
}

export function unpack(packed: string): Buffer {
  try {
    return inflateSync(Buffer.from(packed, 'base64url'), { maxOutputLength: bytesMax });
  } catch {
    throw new Stop('BODY_UNREADABLE');
  }
}

function draftOf<Place>(visit: Visit, place: Place, table: ReadTable, sent: Form): Unstored<Place> {
  const id = newId(visit.ctx.now());
  return { id, open: { place, id, sent }, ...table, made: null };
}

interface Drawn {
  readonly read: ReadDraft;
  readonly packed: string;
  readonly fileName: string;
  readonly sent: Form;
  readonly refusals?: readonly FormRefusal<string>[];
}

async function draw<Place, Item, Event>(
  spec: UnstoredImportSpec<Place, Item, Event>,
  visit: Visit,
  draft: Unstored<Place>,
  { read, packed, fileName, sent, refusals }: Drawn,
): Promise<Response> {
  const { place } = draft.open;
  const planned = await withPlan(spec, visit, draft, read);
  const asked = new Set(read.review.questions.asked.map((one) => one.name));
  // What was answered with the upload may only be needed later.
  const carried = fieldsOf(spec.page(visit, place).questions, visit.lang)
    .filter(({ name }) => !asked.has(name) && sent.text(name) !== '')
    .map(({ name }) => [name, sent.text(name).slice(0, 200)]);
  const forProgram = skipsPage(sent) ? spec.programFields?.(place, read.review) : null;
  return draftPage(spec, visit, draft.open, planned, {
    fileName,
    path: `${spec.path(place)}/${spec.names.post}`,
    hidden: {
      ...Object.fromEntries(carried),
      ...forProgram,
      ...(draft.format.encoding && { [encodingField]: draft.format.encoding }),
      file: packed,
      fileName,
    },
    sent,
    needsAnswers: skipsPage(sent) && !forProgram,
    refusals,
  });
}

function uploadForm<Place, Item, Event>(spec: UnstoredImportSpec<Place, Item, Event>): ActScreens {
  const field = spec.names.file;
  return actScreens<Place, string, Response>({
    load: spec.load,
    files: spec.reduce ? tableUpload : { ...tableUpload, maxBytes: bytesMax },
    fileField: field,
    page: (visit, place: Place) => {
      const w = inLang(uploadWords, visit.lang);
      const shown = spec.page(visit, place);
      return {
        ...shown,
        questions: [
          {
            kind: 'files',
            name: field,
            label: w.file,
            hint: w.notKept,
            accept: tableExtensions,
            ...(spec.takesPaste && { optional: true }),
          },
          ...(spec.takesPaste
            ? [
                {
                  kind: 'long',
                  name: 'pasted',
                  label: w.paste,
                  optional: true,
                  lengthMax: textCeilings.pasted,
                } as const,
              ]
            : []),
          ...(shown.questions ?? []),
        ],
        hidden: { [shownField]: '' },
        button: w.next,
        data: { turbo: 'false' },
      };
    },
    act: async (visit, place, { files: [file], form: sent }): ImportResult<Response> => {
      const { lang } = visit;
      const reduce = async (whole: Uint8Array): ImportResult<Uint8Array> =>
        (await spec.reduce?.(visit, place, whole, sent)) ?? ok(whole);
      const pasted = spec.takesPaste ? sent.text('pasted') : '';
      if (pasted && file) return refuse({ field, code: 'FILE_UNREAD', sentence: uploadWords.notBoth[lang] });
      const format = sentFormat(sent);
      const table = pasted
        ? await readTableBytes(Buffer.from(pasted), { field: 'pasted', lang, format }, reduce)
        : await readTableUpload(file, { field, lang, format }, reduce);
      if (!table.ok) return table;
      const packed = pack(table.value.bytes);
      if (packed === null)
        return refuse({ field, code: 'FILE_UNREAD', sentence: uploadWords.tooLarge[lang] });
      const draft = draftOf(visit, place, table.value, sent);
      const read = await readDraft(spec, visit, draft, sent);
      return ok(
        await draw(spec, visit, draft, {
          read,
          packed,
          fileName: file?.name ?? uploadWords.pasted[lang],
          sent,
        }),
      );
    },
    refusals: { ...spec.refusals, ...importRefusals },
    next: (page) => page,
  });
}

/** Answers the page's form: imports what was previewed, or shows the page again. */
export async function postUnstored<Place, Item, Event>(
  spec: UnstoredImportSpec<Place, Item, Event>,
  visit: Visit,
): Promise<Response> {
  const place = await spec.load(visit);
  const sent = await visit.form();
  const packed = sent.text('file');
  const draft = draftOf(visit, place, { bytes: unpack(packed), format: sentFormat(sent) }, sent);
  const readAgain = (): Promise<ReadDraft> => readDraft(spec, visit, draft, sent).catch(stopIfUnreadable);
  let read: ReadDraft;
  try {
    read = await readAgain();
  } catch (error) {
    if (!(error instanceof UnknownEncoding)) throw error;
    return askEncoding(visit, error, { posted: sent });
  }
  const shown = { packed, fileName: sent.text('fileName').slice(0, 200).toWellFormed(), sent };
  if (sent.text('act') !== 'import' || openFaults(read.review).length > 0)
    return draw(spec, visit, draft, { ...shown, read });
  let added: readonly string[] | undefined;
  const done = await spec.write(
    actionContextOf(visit),
    {
      id: draft.id,
      event: 'applied',
      once: idempotencyKey(visit, sent.text('once'), 100),
      work: async (tx) => {
        const applied = await applyDraft(spec, { tx, visit, seen: sent.text('seen') }, draft, read.review);
        if (!applied.ok) return applied;
        if (!applied.value.isOnlyRefusals) added = applied.value.added;
        return ok(applied.value.events);
      },
    },
    place,
  );
  if (done.ok && added) return redirect(visit, spec.next(draft.open, added, sent));
  if (done.ok || done.refusals.some((one) => codeOf(one) === 'ALREADY_DONE'))
    return redirect(visit, spec.page(visit, place).crumbs.at(-1)?.path ?? spec.path(place));
  return draw(spec, visit, draft, { ...shown, read: await readAgain(), refusals: done.refusals });
}

/** Imports a file that a program sends without a preview. A refusal or an open question answers 422, with a page. */
export async function importUnpreviewed<Place, Item, Event>(
  spec: UnstoredImportSpec<Place, Item, Event>,
  visit: Visit,
  whole: Uint8Array,
): Promise<Response> {
  const place = await spec.load(visit);
  const sent = await visit.form();
  const refused = ({ body, headers }: Response): Response => new Response(body, { status: 422, headers });
  const table = await readTableBytes(
    whole,
    { field: spec.names.file, lang: visit.lang, format: sentFormat(sent) },
    async (all) => (await spec.reduce?.(visit, place, all, sent)) ?? ok(all),
  );
  if (!table.ok) {
    const faults = faultsOf(table.refusals, spec.refusals, { lang: visit.lang, fields: [], values: {} });
    const notice = faults.map((fault) => fault.code).join(' ');
    return refused(
      await uploadForm({ ...spec, page: (...shown) => ({ ...spec.page(...shown), closed: notice }) }).show(
        visit,
      ),
    );
  }
  const draft = draftOf(visit, place, table.value, sent);
  const { plan } = await withPlan(spec, visit, draft, await readDraft(spec, visit, draft, sent));
  const confirmed = new URLSearchParams(
    Object.keys(sent.values).flatMap((name) =>
      sent.all(name).map((value): [string, string] => [name, value]),
    ),
  );
  confirmed.set('file', deflateSync(draft.bytes).toString('base64url'));
  confirmed.set('separator', draft.format.separator ?? '');
  confirmed.set('act', 'import');
  confirmed.set('seen', plan ? planHash(plan) : '');
  const answer = await postUnstored(spec, { ...visit, form: () => Promise.resolve(formOf(confirmed)) });
  return answer.status === 200 ? refused(answer) : answer;
}

/** The upload at `path`, and the page's form below it. Give `post` where that address also takes a file without a preview. */
export function unstoredImportRoutes<Place, Item, Event>(
  path: string,
  gate: Gate,
  spec: UnstoredImportSpec<Place, Item, Event>,
  post: Screen = (visit) => postUnstored(spec, visit),
): Route[] {
  const job = { job: true };
  return [
    ...form(path, gate, uploadForm(spec), job),
    at('POST', `${path}/${spec.names.post}`, gate, post, job),
  ];
}

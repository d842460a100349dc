import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { textCeilings } from '#kit/forms/text-length.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { callFileOf, type ReadEdition } from '../calls/call-file.rules.ts';
import { publishCallWords } from '../calls/editor.messages.ts';
import { callWords } from '../calls/messages.ts';
import { findCall, listCalls } from '../calls/queries.ts';
import { toCandidates } from './mailed.component.ts';
import { checkCall, publishCall } from './publish.actions.ts';

interface Shown {
  readonly text: string;
  /** What was checked and can be published. */
  readonly fine: ReadEdition | null;
}

/** GET /appels/nouveau?depuis=french-tech-2019: the file of an edition, to be made into its next version. */
export const showCallForm: Screen = async (visit) => {
  const from = visit.url.searchParams.get('depuis');
  const text = from === null ? '' : await nextFile(visit, from);
  return draw(visit, { text, fine: null });
};

async function nextFile(visit: Visit, slug: string): Promise<string> {
  const { call } = found(await findCall(visit.ctx, slug));
  const { id: _id, ...edition } = call;
  const content = { ...edition.content, effect: null };
  return JSON.stringify(callFileOf({ ...edition, content, version: call.version + 1 }), null, 2);
}

const publication = declareForm<Shown, never, string | Shown>({
  load: () => ({ text: '', fine: null }),
  form: ({ lang }, { text }) => {
    const w = inLang(publishCallWords, lang);
    return {
      path: '/appels/nouveau',
      values: { file: text },
      questions: [
        {
          kind: 'long',
          name: 'file',
          lengthMax: textCeilings.pasted,
          label: w.file,
          hint: w.fileHint,
          lines: 24,
        },
      ],
      button: [
        { label: w.check, name: 'act', value: 'check' },
        { label: w.publish, kind: 'secondary', name: 'act', value: 'publish' },
      ],
    };
  },
  mails: toCandidates,
  act: async ({ ctx, viewer, lang, site }, _, { form, once }) => {
    const text = form.values['file'] ?? '';
    const isPublishing = form.text('act') === 'publish';
    const done = isPublishing
      ? await publishCall(ctx, viewer, { text, once, publicUrl: site.publicUrl })
      : await checkCall(ctx, text);
    if (done.ok) return ok(isPublishing ? `/appels/${done.value.slug}` : { text, fine: done.value });
    const twice = done.refusals.find((one) => one.code === 'ALREADY_DONE');
    if (twice) return ok(`/appels/${twice.at}`);
    const w = inLang(publishCallWords, lang);
    return refuse(...done.refusals.map(({ code, at }) => ({ field: 'file', code, sentence: w[code](at) })));
  },
  refusals: {},
  next: (done, visit) => (typeof done === 'string' ? done : draw(visit, done)),
  back: () => '/appels',
});

/** POST /appels/nouveau: checks, or publishes. */
export const postCallForm: Screen = publication.postOn(draw);

async function draw(visit: Visit, shown: Shown): Promise<Response> {
  const checked = shown.fine?.content;
  const { lang } = visit;
  const w = inLang(publishCallWords, lang);
  const calls = await listCalls(visit.ctx);
  return page(visit, {
    title: w.title,
    crumbs: [{ path: '/appels', label: callWords.calls[lang] }],
    heading: { lead: w.lead },
    notice: checked && {
      kind: 'success',
      title: w.fine,
      text: w.holds(checked.criteria.length, checked.rules.length, checked.cases.length),
    },
    body: (
      <>
        {calls.length > 0 && (
          <nav aria-labelledby="start-from">
            <h2 id="start-from">{w.startFrom}</h2>
            <ul>
              {calls.map((call) => (
                <li key={call.slug}>
                  <a href={visit.href(`/appels/nouveau?depuis=${call.slug}`)}>
                    {w.fromOne(call.name[lang], call.version + 1)}
                  </a>
                </li>
              ))}
            </ul>
          </nav>
        )}
        <publication.Form visit={visit} thing={shown} />
      </>
    ),
  });
}

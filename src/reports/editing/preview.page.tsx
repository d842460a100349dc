import { inLang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { download, redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import type { Omission } from '../content/assembly.rules.ts';
import { draftContent } from '../content/report.component.ts';
import { reportWords } from '../core/messages.ts';
import { type Draft, type Format, formats, type Printed, teamPath } from '../core/rules.ts';
import { ReportBody } from '../reading/body.component.tsx';
import { fileName, renderReport } from '../reading/document.component.ts';
import { queued } from '../reading/report.page.tsx';
import { readOnText } from '../reading/wording.component.ts';
import { teamReports } from './access.page.ts';
import { publishReport } from './actions.ts';
import { editRefusals, editWords } from './messages.ts';
import { Omissions } from './omissions.component.tsx';

interface Preview extends Printed, Draft {
  readonly editionsSeen: number;
  readonly omissions: readonly Omission[];
}

/** Null once the draft is published: a second click on the button then leads back to the list. */
async function loadPreview(visit: Visit): Promise<Preview | null> {
  const { editions, draft, lastEdition } = await teamReports(visit);
  if (!draft) {
    found(lastEdition);
    return null;
  }
  return {
    ...draft,
    ...(await draftContent(visit, draft, editions)),
    number: (lastEdition?.number ?? 0) + 1,
    reason: '',
    publishedAt: null,
    editionsSeen: editions.length,
  };
}

const versionOf = (preview: Preview | null): string => sha256(JSON.stringify(preview?.content ?? null));

const isCorrection = (preview: Preview | null): boolean => (preview?.number ?? 1) > 1;

const reasonField = ask.text(editWords.correctionReason, { hint: editWords.isPublic, max: 500 });

export const publicationForm: DeclaredForm<Preview | null> = fieldForm({
  load: loadPreview,
  fields: (_, preview) => ({
    reason: isCorrection(preview) ? reasonField : ask.fixed(''),
    seen: ask.hidden(),
  }),
  form: ({ lang, params }, preview) => {
    const w = inLang(editWords, lang);
    return {
      path: `${teamPath}/${params['year']}`,
      intro: isCorrection(preview) ? w.correctionHint : w.publishHint,
      hidden: { seen: versionOf(preview) },
      button: {
        label: w.publish,
        blocked: preview?.content.sections.length === 0 ? editRefusals.REPORT_EMPTY[lang] : undefined,
      },
    };
  },
  act: async ({ ctx }, preview, { values: { reason, seen }, once }) => {
    if (!preview) return refuse('ALREADY_DONE');
    if (preview.content.sections.length === 0) return refuse('REPORT_EMPTY');
    if (seen !== versionOf(preview)) return refuse('REPORT_CHANGED');
    const edition = { ...preview, reason, publishedAt: ctx.now() };
    const pdf = {
      fr: await renderReport(ctx, edition, 'pdf', 'fr'),
      en: await renderReport(ctx, edition, 'pdf', 'en'),
    };
    return publishReport(ctx, { ...edition, pdf }, once);
  },
  refusals: editRefusals,
  back: () => `${teamPath}?fait=publication`,
});

/** GET /territoire/rapports/:year: the draft as it would be published. */
export const showPreview: Screen = async (visit) => {
  const { lang } = visit;
  const preview = await loadPreview(visit);
  if (!preview) return redirect(visit, teamPath);
  const [w, r] = [inLang(editWords, lang), inLang(reportWords, lang)];
  const base = `${teamPath}/${preview.year}`;
  return page(visit, {
    title: r.title(preview.year),
    crumbs: [{ path: teamPath, label: r.reports }],
    heading: { kicker: r.draft, lead: readOnText(preview.content, lang) },
    actions: [
      { path: `${base}/modifier`, label: w.edit },
      ...formats.map((format) => ({ path: `${base}/rapport.${format}`, label: r[format] })),
    ],
    body: (
      <>
        <div class="panel no-print">
          <Omissions visit={visit} year={preview.year} omissions={preview.omissions} />
          <publicationForm.Form
            visit={visit}
            thing={preview}
            beside={<a href={visit.href(`${base}/suppression`)}>{w.deleteDraft}</a>}
          />
        </div>
        <ReportBody visit={visit} content={preview.content} />
      </>
    ),
  });
};

export function downloadDraft(format: Format): Screen {
  return async (visit) => {
    const { ctx, lang } = visit;
    const preview = found(await loadPreview(visit));
    const name = fileName(preview, format, lang);
    return queued(async () =>
      download(await renderReport(ctx, preview, format, lang), name, mediaTypes[format]),
    )(visit);
  };
}

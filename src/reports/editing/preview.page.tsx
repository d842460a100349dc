import type { VNode } from 'preact';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { memoize } from '#kit/base/memoize.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { byField, type DeclaredForm } from '#kit/forms/declare-form.tsx';
import { download, redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { logoPath } from '#register/public.ts';
import type { Omission } from '../content/assembly.rules.ts';
import { draftContent } from '../content/report.component.ts';
import { reportTitle, reportWords, sectionTitles } from '../core/messages.ts';
import { type Draft, type Format, formats, type Measure, type Printed, teamPath } from '../core/rules.ts';
import { Cover, ReportBody } from '../reading/body.component.tsx';
import { fileName, renderReport } from '../reading/document.component.ts';
import { queued } from '../reading/report.page.tsx';
import { readOnText } from '../reading/wording.component.ts';
import { teamReports } from './access.page.ts';
import { publishReport } from './actions.ts';
import { editRefusals, editWords, highlightWords, publishWords } from './messages.ts';
import { Omissions } from './omissions.component.tsx';
import { PublicParts } from './public-parts.component.tsx';

/** A year's section on the label, which a higher module reads. */
export type LabelMeasures = (visit: Visit, year: number) => Promise<readonly Measure[]>;

interface Preview extends Printed, Draft {
  readonly editionsSeen: number;
  readonly omissions: readonly Omission[];
}

/** Null once the draft is published: a second click on the button then leads back to the list. */
async function loadPreview(visit: Visit, labelMeasures: LabelMeasures): Promise<Preview | null> {
  const { editions, draft, lastEdition } = await teamReports(visit);
  if (!draft) {
    found(lastEdition);
    return null;
  }
  return {
    ...draft,
    ...(await draftContent(visit, draft, editions, await labelMeasures(visit, draft.year))),
    number: (lastEdition?.number ?? 0) + 1,
    reason: '',
    publishedAt: null,
    editionsSeen: editions.length,
  };
}

const versionOf = (preview: Preview | null): string => sha256(JSON.stringify(preview?.content ?? null));

const isCorrection = (preview: Preview | null): boolean => (preview?.number ?? 1) > 1;

const reasonField = ask.text(editWords.correctionReason, { hint: editWords.isPublic, max: 500 });

const previewPath = ({ params }: Visit): string => `${teamPath}/${params['year']}`;

/** In the address of the question: the version of the content that was previewed. */
const askParameter = 'publier';

/** The preview's button, which leads to the question and writes nothing. */
const publishButton: DeclaredForm<Preview | null> = fieldForm({
  load: async (visit): Promise<Preview | null> => {
    await teamReports(visit);
    return null;
  },
  fields: { seen: ask.hidden() },
  form: (visit, preview) => ({
    path: previewPath(visit),
    hidden: { seen: versionOf(preview) },
    button: {
      label: editWords.publish[visit.lang],
      blocked: preview?.content.sections.length === 0 ? editRefusals.REPORT_EMPTY[visit.lang] : undefined,
    },
  }),
  act: async (_, __, { values }) => ok(values.seen),
  refusals: editRefusals,
  next: (seen, visit) => `${previewPath(visit)}?${new URLSearchParams({ [askParameter]: seen })}`,
  back: previewPath,
});

const publicationForm = memoize(
  (labelMeasures: LabelMeasures): DeclaredForm<Preview | null> =>
    fieldForm({
      load: (visit) => loadPreview(visit, labelMeasures),
      fields: (_, preview) => ({
        reason: isCorrection(preview) ? reasonField : ask.fixed(''),
        seen: ask.hidden(),
      }),
      form: (visit, preview) => ({
        path: previewPath(visit),
        intro: (isCorrection(preview) ? editWords.correctionHint : publishWords.frozen)[visit.lang],
        hidden: { seen: visit.url.searchParams.get(askParameter) ?? versionOf(preview) },
        button: { label: publishWords.confirm[visit.lang], name: 'step', value: 'publish' },
        beside: <a href={visit.href(previewPath(visit))}>{publishWords.cancel[visit.lang]}</a>,
      }),
      act: async (visit, preview, { values: { reason, seen }, once }) => {
        const { ctx } = visit;
        if (!preview) return refuse('ALREADY_DONE');
        if (preview.content.sections.length === 0) return refuse('REPORT_EMPTY');
        if (seen !== versionOf(preview)) return refuse('REPORT_CHANGED');
        const edition = { ...preview, reason, publishedAt: ctx.now() };
        const render = async (format: Format): Promise<Said<Uint8Array>> => ({
          fr: await renderReport(visit, edition, format, 'fr'),
          en: await renderReport(visit, edition, format, 'en'),
        });
        return publishReport(ctx, { ...edition, pdf: await render('pdf'), docx: await render('docx') }, once);
      },
      refusals: editRefusals,
      back: () => `${teamPath}?fait=publication`,
    }),
);

interface DraftProps {
  readonly visit: Visit;
  readonly preview: Preview;
}

const partPath = (visit: Visit, part: string): string =>
  visit.href(`${previewPath(visit)}/modifier?partie=${part}`);

/** Links to the parts that the team has not written yet. */
function Additions({ visit, preview: { content } }: DraftProps): VNode {
  const { lang } = visit;
  const absent = (['introduction', 'highlights', 'outlook'] as const).filter(
    (part) => !content.sections.some(({ key }) => key === part),
  );
  const links = [
    ...absent.map((part) => [part, sectionTitles[part]] as const),
    ['cover', highlightWords.cover],
    ['sections', editWords.sections],
  ] as const;
  return (
    <p class="report-links">
      <strong>{editWords.complete[lang]}</strong>
      {links.map(([part, label]) => (
        <a key={part} href={partPath(visit, part)}>
          {label[lang]}
        </a>
      ))}
    </p>
  );
}

function DraftReport({ visit, preview }: DraftProps): VNode {
  const editLink = (part: string, title: string): VNode => (
    <a class="report-edit no-print" href={partPath(visit, part)}>
      {editWords.edit[visit.lang]}
      <span class="visually-hidden"> {title}</span>
    </a>
  );
  return (
    <>
      <Cover visit={visit} reportKey={preview.key} content={preview.content}>
        <p class="report-title">{reportTitle(preview.content, visit.lang)}</p>
      </Cover>
      <ReportBody
        visit={visit}
        reportKey={preview.key}
        editLink={editLink}
        content={preview.content}
        logoAddress={logoPath}
      />
    </>
  );
}

/** The question, above the report: if the report has changed meanwhile, it can be read again here. */
function askToPublish(visit: Visit, preview: Preview | null, labelMeasures: LabelMeasures): Response {
  const { Form } = publicationForm(labelMeasures);
  const { lang } = visit;
  if (!preview) return redirect(visit, teamPath);
  return page(visit, {
    title: preview.content.period
      ? publishWords.periodQuestion[lang]
      : publishWords.question[lang](preview.year),
    heading: {},
    crumbs: [
      { path: teamPath, label: reportWords.reports[lang] },
      { path: previewPath(visit), label: reportTitle(preview.content, lang) },
    ],
    body: (
      <>
        <div class="panel report-question">
          <PublicParts
            visit={visit}
            reportKey={preview.key}
            content={preview.content}
            settings={preview.settings}
          />
          <Form visit={visit} thing={preview} />
        </div>
        <DraftReport visit={visit} preview={preview} />
      </>
    ),
  });
}

/** GET /territoire/rapports/:year: the draft as it would be published. */
async function previewPage(visit: Visit, labelMeasures: LabelMeasures): Promise<Response> {
  const { lang } = visit;
  const preview = await loadPreview(visit, labelMeasures);
  if (!preview || visit.url.searchParams.has(askParameter))
    return askToPublish(visit, preview, labelMeasures);
  const [w, r] = [inLang(editWords, lang), inLang(reportWords, lang)];
  const base = previewPath(visit);
  return page(visit, {
    title: reportTitle(preview.content, lang),
    crumbs: [{ path: teamPath, label: r.reports }],
    heading: {
      kicker: r.draft,
      lead: `${w.draftLead} ${readOnText(preview.content, lang)}`,
      details: (
        <p class="report-links no-print">
          {formats.map((format) => (
            <a key={format} href={visit.href(`${base}/rapport.${format}`)}>
              {r[format]}
            </a>
          ))}
          <a href={visit.href(`${base}/suppression`)}>{w.deleteDraft}</a>
        </p>
      ),
    },
    actions: [
      { path: `${base}/modifier`, label: w.edit },
      <publishButton.Form key="publish" visit={visit} thing={preview} />,
    ],
    body: (
      <>
        <div class="no-print">
          <Additions visit={visit} preview={preview} />
        </div>
        <DraftReport visit={visit} preview={preview} />
        <div class="no-print">
          <Omissions
            visit={visit}
            reportKey={preview.key}
            content={preview.content}
            omissions={preview.omissions}
          />
        </div>
      </>
    ),
  });
}

export function showPreview(labelMeasures: LabelMeasures): Screen {
  return (visit) => previewPage(visit, labelMeasures);
}

/** POST /territoire/rapports/:year */
export function postPublication(labelMeasures: LabelMeasures): Screen {
  return byField('step', {
    '': publishButton.postOn(showPreview(labelMeasures)),
    publish: publicationForm(labelMeasures).postOn((visit, preview) =>
      askToPublish(visit, preview, labelMeasures),
    ),
  });
}

export function downloadDraft(format: Format, labelMeasures: LabelMeasures): Screen {
  return async (visit) => {
    const { lang } = visit;
    const preview = found(await loadPreview(visit, labelMeasures));
    const name = fileName(preview, format, lang);
    return queued(async () =>
      download(await renderReport(visit, preview, format, lang), name, mediaTypes[format]),
    )(visit);
  };
}

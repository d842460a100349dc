import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { ok } from '#kit/base/result.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { planHash } from '#kit/imports/draft.ts';
import { rowsInSight } from '#kit/imports/folded-rows.tsx';
import { refusalWords } from '#kit/imports/mail-refusals/messages.ts';
import { progressField } from '#kit/jobs/job-request.ts';
import { redirectProgramsTo } from '#kit/jobs/progress.ts';
import { isAcceptable, isAlert, isNotLocal } from '#register/actors/model/import-row.rules.ts';
import { peopleImportPath } from '#register/community/contacts/paths.rules.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { applyImport } from './apply.actions.ts';
import { takeImportTurn } from './batches/job.page.ts';
import { type DoubtfulRow, rowsRemarked } from './changes/same-list.queries.ts';
import { summaryWords } from './changes/summary.messages.ts';
import { countRemarks, type RemarkCount } from './changes/summary.queries.ts';
import { draftChoices } from './choices.queries.ts';
import { nameInRow } from './detail.component.tsx';
import { type DuesPlan, hasDues } from './dues/actions.ts';
import { duesWords } from './dues/messages.ts';
import { confirmedDuesQuestions, sentDues } from './dues/questions.page.ts';
import { withEffects } from './identity/effects.queries.ts';
import { type RowPairs, rowPairs } from './identity/pairs.queries.ts';
import { doubtQuestions, linesWithReasons, matchQuestions } from './identity/questions.page.ts';
import { importsPath, ownImport } from './layout.page.tsx';
import { judgeImport } from './preview.actions.ts';
import { type ImportNow, type ImportRow, listRemarkedRows } from './queries.ts';
import { remarkWords } from './rows.messages.ts';
import { importRefusals, importStepsWords } from './steps.messages.ts';
import { abandonImport, undoImport } from './undo.actions.ts';
import { publicationWords } from './visibility/messages.ts';
import { publishesTags } from './visibility/rules.ts';

const alertsMax = 200;

export interface Preview {
  readonly draft: ImportNow;
  /** The rows set aside that the team may tick to import them anyway. */
  readonly acceptable: readonly ImportRow[];
  /** How many others are set aside for their name, and not shown. */
  readonly moreAlerts: number;
  readonly doubtful: RowPairs;
  /** The rows that were taken for a known organisation by its website or its name. */
  readonly matched: RowPairs;
  /** The values typed in Totem that the file would replace, and the rows that name several profiles. */
  readonly asked: readonly DoubtfulRow[];
  readonly dues?: DuesPlan | null;
  /** Drawn inside the form, before and after its questions, so that its button stays in sight. */
  readonly content?: { readonly refusesMail: boolean; readonly summary: VNode; readonly rows: VNode };
}

export function unseenRows(remarks: readonly RemarkCount[]): number {
  return remarks.find(({ code }) => code === 'NOTHING_SHOWN')?.rows ?? 0;
}

export async function previewOf({ ctx }: Visit, draft: ImportNow): Promise<Preview> {
  const remarks = await countRemarks(ctx, draft.id);
  const codes = remarks.map(({ code }) => code).filter((code) => isAlert({ code }) && !isNotLocal(code));
  const alerts =
    codes.length > 0
      ? await listRemarkedRows(ctx, draft.id, codes, { limit: alertsMax, offset: 0 })
      : { rows: [], total: 0 };
  const asked: DoubtfulRow[] = [];
  for (const { code } of remarks)
    if (code === 'TYPED_KEPT' || code === 'ACTOR_AMBIGUOUS')
      asked.push(...(await rowsRemarked(ctx, draft.id, code)));
  return {
    draft,
    asked,
    acceptable: alerts.rows.filter((row) => row.outcome === 'alert' && isAcceptable(row.remarks)),
    moreAlerts: alerts.total - alerts.rows.length,
    doubtful: await withEffects(ctx, draft, await rowPairs(ctx, draft, ['MAY_BE_KNOWN'])),
    matched: await rowPairs(ctx, draft, ['MATCHED', 'FOUND_AGAIN']),
  };
}

function whichQuestions({ lang }: Visit, { draft: { judged }, asked }: Preview): Question[] {
  const w = inLang(summaryWords, lang);
  return asked.flatMap(({ line, cells, remark: { candidates, actors = [] } }): Question[] => {
    if (!candidates) return [];
    const choices = candidates.map((slug, at) => ({
      value: slug,
      label: `${actors[at]} (/acteurs/${slug})`,
    }));
    const label = w.which(line, nameInRow(cells, judged?.columns ?? []).slice(0, 120));
    return [{ kind: 'choice', name: `which-${line}`, label, prompt: w.whichNone, choices, optional: true }];
  });
}

function replaceQuestions({ lang }: Visit, { draft: { judged }, asked }: Preview): Question[] {
  const kept = asked.filter(({ remark }) => remark.code === 'TYPED_KEPT');
  const choices = [...Map.groupBy(kept, ({ line }) => line)].map(([line, same]) => ({
    value: String(line),
    label: importStepsWords.accept[lang](
      formatNumber(line, lang),
      nameInRow(same[0]?.cells ?? [], judged?.columns ?? []).slice(0, 120),
    ),
    hint: same.map(({ remark }) => remark.text).join(' ; '),
  }));
  const w = inLang(summaryWords, lang);
  return kept.length > 0
    ? [{ kind: 'ticks', name: 'replace', label: w.replaceTitle, hint: w.replaceHint, choices }]
    : [];
}

function confirmQuestions(
  { lang }: Visit,
  { draft: { judged }, acceptable, moreAlerts: more }: Preview,
): Question[] {
  if (judged === null || acceptable.length === 0) return [];
  const w = inLang(importStepsWords, lang);
  const choices = acceptable.map(({ line, cells, remarks }) => ({
    value: String(line),
    label: w.accept(formatNumber(line, lang), nameInRow(cells, judged.columns).slice(0, 120)),
    hint: remarks
      .filter(isAlert)
      .map(({ code }) => remarkWords[code][lang])
      .join(', '),
  }));
  const hint = more > 0 ? `${w.acceptHint} ${w.moreAlerts(formatNumber(more, lang))}` : w.acceptHint;
  return [{ kind: 'ticks', name: 'accept', label: w.acceptTitle, hint, choices }];
}

/** More than a few rows to decide on are shown on request, under their number. */
function foldedIfMany(questions: Question[], title: string): Question[] {
  const rows = questions.reduce((sum, one) => sum + (one.kind === 'ticks' ? one.choices.length : 1), 0);
  const [first] = questions;
  if (!first || rows <= rowsInSight) return questions;
  return [{ kind: 'group', name: `all-${first.name}`, label: `${title} (${rows})`, folded: true, questions }];
}

function confirmLabel({ lang }: Visit, { draft: { judged }, content, dues }: Preview, asks: boolean): string {
  const w = inLang(importStepsWords, lang);
  const { created = 0, updated = 0 } = judged?.counts ?? {};
  const memberships = dues?.items.length ?? 0;
  // The numbers are the preview's, and an answer changes them.
  const note = asks ? ` ${w.beforeTicks}` : '';
  if (created + updated > 0) {
    const label = w.confirm(created, updated, [formatNumber(created, lang), formatNumber(updated, lang)]);
    return (memberships > 0 ? `${label}, ${duesWords.count[lang](memberships)}` : label) + note;
  }
  if (memberships > 0) return memberWords.importCount[lang](memberships) + note;
  if (content?.refusesMail) return refusalWords.record[lang];
  if (!asks && publishesTags(judged?.columns ?? [])) return publicationWords.publishTags[lang];
  return asks ? w.confirmTicked : w.confirmCounts;
}

/** Ends the import's address when its preview was made again. */
export const outdatedQuery = '?registre=change';

/** Imports everything or nothing. If the register changed since the preview, the preview is made again. */
export const confirmForm = declareForm({
  load: async (visit) => previewOf(visit, await ownImport(visit)),
  form: (visit, preview) => {
    const { lang } = visit;
    const w = inLang(importStepsWords, lang);
    const { id, judged } = preview.draft;
    const { content, dues } = preview;
    const aboutRows = [
      ...doubtQuestions(preview.doubtful, lang),
      ...matchQuestions(preview.matched, lang),
      ...foldedIfMany(whichQuestions(visit, preview), summaryWords.whichTitle[lang]),
      ...foldedIfMany(replaceQuestions(visit, preview), summaryWords.replaceTitle[lang]),
      ...foldedIfMany(confirmQuestions(visit, preview), w.acceptTitle),
    ];
    return {
      path: `${importsPath}/${id}/application`,
      hidden: { ...progressField, difference: judged?.difference ?? '' },
      // Not among `hidden`, which must be the same when the form comes back with its ticks.
      values: { duesSeen: dues ? planHash(dues) : '' },
      data: { import: 'preview' },
      intro: content?.summary,
      questions: [
        ...(hasDues(preview.draft) ? confirmedDuesQuestions(visit) : []),
        ...aboutRows,
        ...(content
          ? [{ kind: 'custom', name: 'rows', label: '', questions: [], draw: () => content.rows } as const]
          : []),
        { kind: 'note', name: 'hint', label: w.confirmHint },
      ],
      button: confirmLabel(visit, preview, aboutRows.length > 0),
    };
  },
  act: async (visit, { draft, asked, doubtful }, { form, once }) => {
    const { ctx, viewer } = visit;
    const { id } = draft;
    const lines = (name: string): Set<number> =>
      new Set(form.all(name).map(Number).filter(Number.isSafeInteger));
    const difference = form.text('difference');
    const which = new Map(
      asked.map(({ line }) => [line, form.text(`which-${line}`)] as const).filter(([, slug]) => slug),
    );
    const same = new Set([...lines('same'), ...linesWithReasons(doubtful, form.all('sameAll'))]);
    const ticked = {
      accepted: lines('accept'),
      same,
      respelled: lines('rename'),
      apart: lines('apart'),
      replaced: lines('replace'),
      which,
    };
    const path = `${importsPath}/${id}`;
    redirectProgramsTo(visit, path);
    await takeImportTurn(visit, draft);
    const dues = sentDues(visit, form.text('duesSeen'), form.values);
    const done = await applyImport(ctx, viewer, { id, difference, dues, ...ticked, once });
    if (done.ok) return ok(path);
    const choices = await draftChoices(ctx.db, draft);
    if (!done.refusals.includes('REGISTER_MOVED') || choices === null) return done;
    redirectProgramsTo(visit, path + outdatedQuery);
    await judgeImport(ctx, viewer, id, choices);
    return ok(path + outdatedQuery);
  },
  refusals: importRefusals,
  next: (path: string) => path,
  back: (_, { draft }) => `${importsPath}/${draft.id}`,
});

export const undoForm = declareForm({
  load: ownImport,
  form: ({ lang }, one) => ({
    path: `${importsPath}/${one.id}/annulation`,
    hidden: progressField,
    folded: importStepsWords.undoTitle[lang],
    intro: [
      importStepsWords.undoLead[lang](one.judged?.counts.created ?? 0),
      ...(hasDues(one) ? [duesWords.undo[lang]] : []),
      importStepsWords.undoMerges[lang],
    ].join(' '),
    button: { label: importStepsWords.undo[lang], kind: 'danger' },
  }),
  act: async (visit, one, { once }) => {
    await takeImportTurn(visit, one);
    return undoImport(visit.ctx, visit.viewer, { id: one.id, once });
  },
  refusals: importRefusals,
  back: (_, { id }) => `${importsPath}/${id}`,
});

export const abandonForm = declareForm({
  load: ownImport,
  form: ({ lang }, { id }) => ({
    path: `${importsPath}/${id}/abandon`,
    button: { label: importStepsWords.abandon[lang], kind: 'quiet' },
  }),
  act: ({ ctx, viewer }, { id }) => abandonImport(ctx, viewer, id),
  refusals: importRefusals,
  next: async (_, visit) => ((await visit.form()).text('next') === 'people' ? peopleImportPath : importsPath),
  back: () => importsPath,
});

import type { ComponentChildren } from 'preact';
import { inLang } from '../base/i18n.ts';
import { actionContextOf } from '../context/action-context.ts';
import { codeOf, type FormRefusal, faultsOf } from '../forms/faults.ts';
import type { Form } from '../http/form.ts';
import type { Visit } from '../http/visit.ts';
import { Notice } from '../ui/notice.tsx';
import type { ChoiceFault } from './answers.ts';
import { choicesPage } from './choices-page.tsx';
import { type Draft, planDraft, planHash, type ReadDraft } from './draft.ts';
import { refusalWords } from './mail-refusals/messages.ts';
import { importRefusals, previewWords } from './messages.ts';
import { ImportPreview } from './preview-rows.tsx';
import { hasColumns, openFaults } from './review.ts';
import type { ImportPlan, ImportSpec } from './spec.ts';

export interface PlannedDraft<Item> extends ReadDraft {
  /** Null while something is left to ask. */
  readonly plan: ImportPlan<Item> | null;
}

export async function withPlan<Place, Open extends { readonly place: Place }, Item, Event>(
  spec: ImportSpec<Place, Open, Item, Event>,
  visit: Visit,
  { open }: Draft<Open>,
  read: ReadDraft,
): Promise<PlannedDraft<Item>> {
  const { review } = read;
  const reader = { hand: actionContextOf(visit), lang: visit.lang };
  const plan = review.isReadable ? await planDraft(spec, reader, open, review) : null;
  return { ...read, plan: openFaults(review).length === 0 ? plan : null };
}

interface Shown {
  readonly fileName: string;
  /** Where the form goes. */
  readonly path: string;
  readonly hidden?: Readonly<Record<string, string>>;
  /** The page asks for the preview, and does not show it. */
  readonly columnsOnly?: boolean;
  readonly sent?: Form | undefined;
  /** Open questions are faults, although no columns were sent. */
  readonly needsAnswers?: boolean;
  /** Why the import was just refused. */
  readonly refusals?: readonly FormRefusal<string>[];
  readonly after?: ComponentChildren;
}

/** The one page of a draft: its questions, its columns above its first rows, and its preview once nothing is left to ask. */
export async function draftPage<Place, Open extends { readonly place: Place }, Item, Event>(
  spec: ImportSpec<Place, Open, Item, Event>,
  visit: Visit,
  { place }: Open,
  { review, seen, plan: planned }: PlannedDraft<Item>,
  { fileName, path, hidden, columnsOnly, sent, needsAnswers, refusals = [], after }: Shown,
): Promise<Response> {
  const { lang } = visit;
  const w = inLang(previewWords, lang);
  const plan = columnsOnly ? null : planned;
  const upload = spec.page(visit, place);
  // The person changed a choice and pressed the main button: that is no fault, but the new preview must be seen.
  const isRedrawn = hasColumns(sent) && refusals.some((one) => codeOf(one) === 'IMPORT_CHANGED');
  const refused = faultsOf(
    isRedrawn ? [] : refusals,
    { ...spec.refusals, ...importRefusals },
    { lang, fields: [], values: {} },
  );
  const faults: ChoiceFault[] = [
    ...refused.map(({ code }) => ({ field: null, sentence: { fr: code, en: code } })),
    ...(hasColumns(sent) || needsAnswers ? openFaults(review) : review.faults),
    ...(plan?.blocked ? [{ field: null, sentence: plan.blocked }] : []),
  ];
  const onlyRefuses = plan?.mailRefusals !== undefined && plan.items.length === 0;
  return choicesPage(visit, {
    title: plan ? w.title : undefined,
    kicker: fileName || upload.title,
    crumbs: [...upload.crumbs, { path: spec.path(place), label: upload.title }],
    review,
    seen,
    faults,
    sent,
    form: { path, hidden: { ...hidden, ...(plan && { seen: planHash(plan) }) } },
    notes: plan && <Notice kind={isRedrawn ? 'warning' : 'info'} text={isRedrawn ? w.changed : w.notYet} />,
    preview: plan && (
      <ImportPreview lang={lang} review={review} rows={plan.rows} notes={plan.notes} totals={plan.totals}>
        {await spec.preview?.(visit, plan.items, place)}
      </ImportPreview>
    ),
    confirm:
      plan && !plan.blocked
        ? {
            label: onlyRefuses
              ? refusalWords.record[lang]
              : spec.words.apply[lang](plan.items.length, plan.items),
            isEmpty: plan.items.length === 0 && !onlyRefuses,
          }
        : null,
    after,
  });
}

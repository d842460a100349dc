// The page on which a record is corrected, withdrawn or restored. See docs/reference/extending.md#a-correction.

import type { ComponentChildren } from 'preact';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import {
  type FieldsFor,
  fieldFor,
  fieldScreens,
  formContent,
  type Shown,
  type WithValues,
} from '#kit/fields/field-form.ts';
import { type Answers, FormField } from '#kit/fields/form-field.ts';
import type { FieldOrFields, ValueOf } from '#kit/fields/grouped-fields.ts';
import type { ActPage, ActScreens } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { FieldRefusal } from '#kit/forms/form-reader.ts';
import type { Button } from '#kit/forms/form-spec.ts';
import type { Mailed } from '#kit/forms/mailed.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { Crumb } from '#kit/ui/page.tsx';
import { formerValuesField, History } from './history.component.tsx';
import { correctionRefusals, correctionWords, draftCorrectionWords } from './messages.ts';
import { correctionsOf } from './queries.ts';
import type {
  CorrectedRecord,
  Correction,
  CorrectionAction,
  CorrectionRefusal,
  CorrectionRequest,
} from './rules.ts';

interface CorrectionPage<Saved> {
  readonly record: CorrectedRecord;
  /** The last one is where the person goes back to. It is dropped while withdrawn if `ownsPage` is set. */
  readonly crumbs: readonly Crumb[];
  /** The record has a page of its own, which is gone while it is withdrawn. */
  readonly ownsPage?: boolean;
  readonly lead?: string;
  /** What the record's fields hold. */
  readonly saved?: Saved;
  readonly withdrawable?: boolean;
  readonly isPrivate?: boolean;
  /** Only its authors have read the record: the reason is optional, and a withdrawal is called a deletion. */
  readonly isDraft?: boolean;
  /** Why the record is final: shown in place of the form, above its earlier corrections. */
  readonly closed?: string | null;
  readonly after?: ComponentChildren;
}

interface Declaration<Thing, Code extends string, F> {
  /** Finds the record, withdrawn or not. Throws `Stop` for whoever may not correct it. */
  load(visit: Visit): Promise<Thing>;
  /** Without fields, the record can only be withdrawn. */
  readonly fields?: FieldsFor<F, Thing>;
  page(visit: Visit, thing: Thing): CorrectionPage<Shown<ValueOf<NoInfer<F>>>>;
  /** The box that tells those whom the change concerns, which the page ticks, and whom it mails. */
  readonly tell?: {
    field(visit: Visit, thing: Thing): FormField<boolean>;
    mails(visit: Visit, thing: Thing): Mailed | null;
  };
  /** Whom it mails without asking. */
  readonly mails?: Mailed;
  /** Calls `correctRecord`. */
  act(
    visit: Visit,
    thing: Thing,
    request: CorrectionRequest<ValueOf<NoInfer<F>>>,
    tells: boolean,
  ): Promise<Result<CorrectionAction, FormRefusal<NoInfer<Code> | CorrectionRefusal | FieldRefusal>>>;
  readonly refusals: Readonly<Record<Code, Said>>;
}

interface Loaded {
  readonly page: CorrectionPage<unknown>;
  /** The record's own fields. */
  readonly field: FormField<unknown>;
  /** Latest first. */
  readonly history: readonly Correction[];
  /** The first is what a post without `act` asks for. */
  readonly offered: readonly CorrectionAction[];
}

type Answered = Pick<CorrectionRequest, 'action' | 'values' | 'former' | 'reason'> & {
  readonly tell: boolean;
};

export function correctionScreens<Thing, Code extends string, F extends FieldOrFields = Record<never, never>>(
  declaration: Declaration<Thing, Code, F>,
): ActScreens {
  return fieldScreens({
    load: async (visit): Promise<Loaded & { readonly thing: Thing }> => {
      const thing = await declaration.load(visit);
      const page = declaration.page(visit, thing);
      const field = fieldFor(declaration.fields, visit, thing) as FormField<unknown>;
      const history = await correctionsOf(visit.ctx, page.record.kind, page.record.id);
      const hasQuestions = formContent(field, {}, visit.lang).questions.length > 0;
      return { thing, page, field, history, offered: offeredActions(page, history, hasQuestions) };
    },
    fields: (visit, loaded) =>
      correctionFields(loaded, visit.lang, declaration.tell?.field(visit, loaded.thing) ?? ask.fixed(false)),
    mails: (visit, { thing }) => declaration.tell?.mails(visit, thing) ?? declaration.mails ?? null,
    page: ({ lang }, loaded) => pageOf(loaded, lang),
    act: (visit, { thing, page: { record } }, { values: { tell, ...values }, key }) => {
      const request = { ...values, record, formPath: visit.path, key };
      return declaration.act(visit, thing, request as CorrectionRequest<ValueOf<F>>, tell);
    },
    refusals: { ...declaration.refusals, ...correctionRefusals },
    // A withdrawal stays on this page, which confirms it and offers to undo it.
    next: (done, visit, { page }) => (done === 'withdrawn' ? visit.path : (page.crumbs.at(-1)?.path ?? '/')),
  });
}

function offeredActions(
  { withdrawable = true }: Loaded['page'],
  [latest]: Loaded['history'],
  hasQuestions: boolean,
): CorrectionAction[] {
  if (latest?.action === 'withdrawn') return ['restored'];
  if (!hasQuestions) return ['withdrawn'];
  return withdrawable ? ['corrected', 'withdrawn'] : ['corrected'];
}

/** The button that was pressed, the record's fields, which are read only for a correction, and the reason. */
function correctionFields(
  { page, field, offered }: Loaded,
  lang: Lang,
  tell: FormField<boolean>,
): FormField<Answered> {
  const w = inLang(correctionWords, lang);
  const actionOf = (asked: string): CorrectionAction | null =>
    offered.find((one) => one === (asked || offered[0])) ?? null;
  const isCorrection = (answers: Answers): boolean => actionOf(answers('act')) === 'corrected';
  const reason = ask.text(w.reason, { hint: page.isPrivate ? w.privateReason : w.publicReason, max: 500 });
  return ask.group<Answered>({
    action: ask.hidden().map(actionOf).named('act'),
    // With `isRecord`, the action's refusals can name these fields by their keys.
    values: new FormField({ ...field.parts, isRecord: true })
      .onlyIf(isCorrection)
      .askedIf(offered.includes('corrected')),
    former: formerValuesField(field, page.saved)
      .onlyIf(isCorrection)
      .map((former) => former ?? {}),
    reason: page.isDraft ? reason.or(w.draftReason) : reason,
    tell,
  });
}

function pageOf({ page, field, history, offered }: Loaded, lang: Lang): WithValues<ActPage, Answered> {
  const w = inLang({ ...correctionWords, ...(page.isDraft && draftCorrectionWords) }, lang);
  const withdrawal = history[0]?.action === 'withdrawn' ? history[0] : null;
  const buttons: Record<CorrectionAction, Button> = {
    corrected: { label: w.save },
    withdrawn: { label: w.withdraw, kind: 'danger' },
    restored: { label: w.restore },
  };
  const titles = { corrected: w.edit, withdrawn: w.withdraw, restored: w.restore };
  return {
    kicker: page.record.title[lang],
    title: offered.length > 1 ? w.editOrWithdraw : titles[offered[0] ?? 'corrected'],
    lead: withdrawal ? undefined : page.lead,
    crumbs: withdrawal && page.ownsPage ? page.crumbs.slice(0, -1) : page.crumbs,
    before: withdrawal && <Notice kind="success" text={w.withdrawnOn(formatDay(withdrawal.at, lang))} />,
    closed: page.closed ?? null,
    saved: page.saved && !withdrawal ? { values: page.saved } : null,
    values: { tell: true },
    button: offered.map((value) => ({ ...buttons[value], name: 'act', value })),
    after: (
      <>
        {!withdrawal && page.after}
        <History lang={lang} history={history} field={field} />
      </>
    ),
  };
}

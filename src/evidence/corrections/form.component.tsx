import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { type FieldsFor, fieldFor, fieldScreens, formContent, type Shown } from '#kit/fields/field-form.ts';
import { FormField } from '#kit/fields/form-field.ts';
import type { FieldOrFields, ValueOf } from '#kit/fields/grouped-fields.ts';
import { type ActPage, type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { FieldRefusal } from '#kit/forms/form-reader.ts';
import { asTexts, type Button, type FormValues } from '#kit/forms/form-spec.ts';
import { fieldsOf, type Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import type { Crumb } from '#kit/ui/page.tsx';
import { correctionRefusals, correctionWords, draftCorrectionWords } from './messages.ts';
import { correctionsOf } from './queries.ts';
import type {
  CorrectedRecord,
  Correction,
  CorrectionAction,
  CorrectionRefusal,
  CorrectionRequest,
  UntypedCorrectionRequest,
} from './rules.ts';

export interface CorrectionPage {
  readonly record: CorrectedRecord;
  /** The last one is where the person goes back to. It is dropped while withdrawn if `ownsPage` is set. */
  readonly crumbs: readonly Crumb[];
  /** The record has a page of its own, which is gone while it is withdrawn. */
  readonly ownsPage?: boolean;
  readonly lead?: string;
  /** Without questions, the record can only be withdrawn. */
  readonly questions?: readonly Question[];
  readonly saved?: FormValues;
  readonly withdrawable?: boolean;
  readonly isPrivate?: boolean;
  /** Only its authors have read the record: the reason is optional, and a withdrawal is called a deletion. */
  readonly isDraft?: boolean;
  /** Why the record is final: shown in place of the form, above its earlier corrections. */
  readonly closed?: string | null;
  readonly after?: ComponentChildren;
}

interface Declaration<Thing, Code extends string> {
  /** Finds the record, withdrawn or not. Throws `Stop` for whoever may not correct it. */
  load(visit: Visit): Promise<Thing>;
  page(visit: Visit, thing: Thing): CorrectionPage;
  /** Calls `untypedCorrectRecord`. */
  act(
    visit: Visit,
    thing: Thing,
    request: UntypedCorrectionRequest,
  ): Promise<Result<CorrectionAction, FormRefusal<NoInfer<Code> | CorrectionRefusal | FieldRefusal>>>;
  readonly refusals: Readonly<Record<Code, Said>>;
}

interface Loaded<Thing> {
  readonly thing: Thing;
  readonly shown: CorrectionPage;
  readonly history: readonly Correction[];
}

interface TypedDeclaration<Thing, Code extends string, F> {
  /** Finds the record, withdrawn or not. Throws `Stop` for whoever may not correct it. */
  load(visit: Visit): Promise<Thing>;
  /** Without fields, the record can only be withdrawn. */
  readonly fields?: FieldsFor<F, Thing>;
  page(
    visit: Visit,
    thing: Thing,
  ): Omit<CorrectionPage, 'questions' | 'saved'> & { readonly saved?: Shown<ValueOf<NoInfer<F>>> };
  /** Calls `correctRecord`. */
  act(
    visit: Visit,
    thing: Thing,
    request: CorrectionRequest<ValueOf<NoInfer<F>>>,
  ): Promise<Result<CorrectionAction, FormRefusal<NoInfer<Code> | CorrectionRefusal | FieldRefusal>>>;
  readonly refusals: Readonly<Record<Code, Said>>;
}

type Change<Values> = Pick<CorrectionRequest<Values>, 'action' | 'values' | 'former'>;

/** The page on which a record is corrected, withdrawn or restored, with its earlier corrections. */
export function correctionScreens<Thing, Code extends string, F extends FieldOrFields = Record<never, never>>(
  declaration: TypedDeclaration<Thing, Code, F>,
): ActScreens {
  return fieldScreens({
    load: async (visit) => {
      const thing = await declaration.load(visit);
      const field = fieldFor(declaration.fields, visit, thing);
      const page = declaration.page(visit, thing);
      const { questions, saved } = formContent(field, page, visit.lang);
      const shown = { ...page, questions: questions.length > 0 ? questions : undefined, saved };
      const history = await correctionsOf(visit.ctx, page.record.kind, page.record.id);
      return { thing, field, shown, history };
    },
    fields: ({ lang }, loaded) => ({
      change: changeField(loaded.field, loaded),
      reason: reasonField(loaded.shown, lang),
    }),
    page: ({ lang }, loaded) => {
      const { saved, questions: _, values: __, ...page } = pageOf(loaded, lang);
      return { ...page, saved: saved && { change: { action: null, values: null, former: {} } } };
    },
    act: (visit, { thing, shown: { record } }, { values: { change, reason }, key }) =>
      declaration.act(visit, thing, { ...change, record, reason, formPath: visit.path, key }),
    refusals: { ...declaration.refusals, ...correctionRefusals },
    // A withdrawal stays on this page, which confirms it and offers to undo it.
    next: (done, visit, { shown }) =>
      done === 'withdrawn' ? visit.path : (shown.crumbs.at(-1)?.path ?? '/'),
  });
}

/** The button that was pressed. The record's fields are read only for a correction. */
function changeField<Values>(
  { parts }: FormField<Values>,
  loaded: Loaded<unknown>,
): FormField<Change<Values>> {
  const { shown } = loaded;
  const offered = offeredActions(loaded);
  return new FormField<Change<Values>>({
    ...parts,
    questions: () => (offered.includes('corrected') ? (shown.questions ?? []) : []),
    read: async (name, reading) => {
      const { form, lang } = reading;
      const action = offered.find((one) => one === (form.text('act') || offered[0])) ?? null;
      if (action !== 'corrected') return { action, values: null, former: {} };
      return { action, values: await parts.read(name, reading), former: formerValues(shown, form, lang) };
    },
    texts: () => shown.saved ?? {},
    isRecord: true,
  });
}

function reasonField({ isPrivate, isDraft }: CorrectionPage, lang: Lang): FormField<string> {
  const w = inLang({ ...correctionWords, ...(isDraft && draftCorrectionWords) }, lang);
  const reason = ask.text(w.reason, { hint: isPrivate ? w.privateReason : w.publicReason, max: 500 });
  return isDraft ? reason.or(w.draftReason) : reason;
}

export function untypedCorrectionScreens<Thing, Code extends string>(
  declaration: Declaration<Thing, Code>,
): ActScreens {
  return actScreens<Loaded<Thing>, Code | CorrectionRefusal, CorrectionAction>({
    load: async (visit) => {
      const thing = await declaration.load(visit);
      const shown = declaration.page(visit, thing);
      return { thing, shown, history: await correctionsOf(visit.ctx, shown.record.kind, shown.record.id) };
    },
    page: ({ lang }, loaded) => pageOf(loaded, lang),
    act: (visit, loaded, { form, once }) =>
      declaration.act(visit, loaded.thing, {
        record: loaded.shown.record,
        offered: offeredActions(loaded),
        former: formerValues(loaded.shown, form, visit.lang),
        formPath: visit.path,
        defaultReason: loaded.shown.isDraft ? correctionWords.draftReason[visit.lang] : undefined,
        form,
        once,
      }),
    refusals: { ...declaration.refusals, ...correctionRefusals },
    // A withdrawal stays on this page, which confirms it and offers to undo it.
    next: (done, visit, { shown }) =>
      done === 'withdrawn' ? visit.path : (shown.crumbs.at(-1)?.path ?? '/'),
  });
}

function offeredActions({ shown, history }: Loaded<unknown>): CorrectionAction[] {
  if (history[0]?.action === 'withdrawn') return ['restored'];
  if (!shown.questions) return ['withdrawn'];
  return shown.withdrawable === false ? ['corrected'] : ['corrected', 'withdrawn'];
}

function formerValues({ questions, saved }: CorrectionPage, form: Form, lang: Lang): Record<string, string> {
  const before = asTexts(saved);
  const plain = (text: string): string => text.replace(/\s+/g, ' ').trim();
  return Object.fromEntries(
    fieldsOf(questions, lang)
      .map(({ name }) => [name, before[name] ?? ''] as const)
      .filter(([name, value]) => plain(value) !== plain(form.text(name))),
  );
}

function pageOf(loaded: Loaded<unknown>, lang: Lang): ActPage {
  const { shown, history } = loaded;
  const w = inLang({ ...correctionWords, ...(shown.isDraft && draftCorrectionWords) }, lang);
  const offered = offeredActions(loaded);
  const withdrawal = history[0]?.action === 'withdrawn' ? history[0] : null;
  const buttons: Record<CorrectionAction, Button> = {
    corrected: { label: w.save },
    withdrawn: { label: w.withdraw, kind: 'danger' },
    restored: { label: w.restore },
  };
  const titles = { corrected: w.edit, withdrawn: w.withdraw, restored: w.restore };
  const hint = shown.isPrivate ? w.privateReason : w.publicReason;
  return {
    kicker: shown.record.title[lang],
    title: offered.length > 1 ? w.editOrWithdraw : titles[offered[0] ?? 'corrected'],
    lead: withdrawal ? undefined : shown.lead,
    crumbs: withdrawal && shown.ownsPage ? shown.crumbs.slice(0, -1) : shown.crumbs,
    before: withdrawal && <Notice kind="success" text={w.withdrawnOn(formatDay(withdrawal.at, lang))} />,
    closed: shown.closed ?? null,
    questions: [
      ...(withdrawal ? [] : (shown.questions ?? [])),
      { kind: 'text', name: 'reason', label: w.reason, hint, maxlength: 500, optional: shown.isDraft },
    ],
    saved: withdrawal ? undefined : shown.saved,
    button: offered.map((value) => ({ ...buttons[value], name: 'act', value })),
    after: (
      <>
        {!withdrawal && shown.after}
        <History lang={lang} history={history} fields={fieldsOf(shown.questions, lang)} />
      </>
    ),
  };
}

interface HistoryProps {
  readonly lang: Lang;
  readonly history: readonly Correction[];
  readonly fields: readonly Question[];
}

function History({ lang, history, fields }: HistoryProps): VNode {
  const w = inLang(correctionWords, lang);
  const formerOf = ({ former }: Correction): VNode[] =>
    fields
      .filter(({ name }) => name in former)
      .map((field) => {
        const value = former[field.name];
        const choice = 'choices' in field ? field.choices.find((one) => one.value === value) : undefined;
        return (
          <div key={field.name}>
            {lang === 'fr' ? `${field.label} : ` : `${field.label}: `}
            {choice?.label ?? (field.kind === 'tick' && value ? '✓' : value || w.blank)}
          </div>
        );
      });
  return (
    <DataTable
      caption={w.corrections}
      rows={history}
      columns={[
        { head: w.date, cell: (one) => formatDay(one.at, lang) },
        { head: w.action, cell: (one) => w[one.action] },
        { head: w.reason, text: true, cell: (one) => one.reason },
        { head: w.former, text: true, cell: (one) => (one.action === 'corrected' ? formerOf(one) : '—') },
      ]}
    />
  );
}

// What an origin declares, and what several origins share.

import type { ComponentChildren } from 'preact';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Area } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { codeOf, type FormRefusal } from '#kit/forms/faults.ts';
import type { FormContent } from '#kit/forms/form-spec.ts';
import type { Form } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Link } from '#kit/http/workspace.ts';
import { actorFieldNames } from '#register/actors/actors/fields.messages.ts';
import { type EnteredValue, shownInstead } from '#register/actors/actors/values.queries.ts';
import { saveCells } from '#register/team-table/table/cells.actions.ts';
import { namesOf, readChanges } from '#register/team-table/table/changes.queries.ts';
import type { TypedCell } from '#register/team-table/table/grid.rules.ts';
import { readTableFields } from '#register/team-table/table/rows.queries.ts';
import type { OnlineRegister } from '#sirene/public.ts';
import { type Decided, type Done, type Undone, withdrawCorrected } from './actions.ts';
import type { OriginId } from './decision.rules.ts';
import type { Count } from './queries.ts';

/** A line of the inbox. */
export interface Item {
  readonly id: string;
  /** Of the organisation. */
  readonly name: string;
  /** Kept with the decision, so it names no person. */
  readonly subject: string;
  /** For an origin that has several. */
  readonly kind?: { readonly value: string; readonly label: string };
  readonly siren?: string;
  readonly from: string | null;
  readonly day: string | null;
  /** Postponed, or refused and still on offer: not counted, and listed apart. */
  readonly isAside?: boolean;
}

export interface Line {
  readonly label: string;
  /** Absent for a new organisation. */
  readonly held?: ComponentChildren;
  readonly proposed: ComponentChildren;
}

export interface Confirmation {
  /** Names the organisations concerned. */
  readonly question: string;
  /** Without it, the answer chosen beside the buttons is shown. */
  readonly text?: string;
  readonly button: string;
}

export interface Detail {
  /** Of the organisation's page, if it has one. */
  readonly slug?: string | undefined;
  /** What accepting does. */
  readonly effect?: string;
  /** Asked in a dialog before the item is accepted. */
  readonly confirmation?: Confirmation;
  readonly warnings?: readonly (string | false | null)[];
  readonly lines?: readonly Line[];
  /** In place of the usual headings of what is held and what is proposed. */
  readonly heads?: readonly [string, string];
  /** Who proposes, and from which source. */
  readonly facts?: readonly (readonly [string, ComponentChildren])[];
  readonly more?: ComponentChildren;
  /** Above the comparison, where the buttons that stay in view cannot cover it. */
  readonly link?: ComponentChildren;
}

export interface Choice {
  /** Empty when none was given. */
  readonly reason: string;
  /** The form as it was sent, with the answers to `options`. */
  readonly form: Form;
  /** The answers to the origin's `amend` form; null for an item taken as it is. */
  readonly amended: Form | null;
  /** The author is not told by mail. */
  readonly isSilent?: boolean;
  readonly once: string;
}

/** Where waiting items come from. `accept`, `refuse` and `undo` run inside the transaction that keeps the decision. */
export interface Origin<Row = unknown, Receipt = unknown> {
  readonly id: OriginId;
  /** It has no items while this area is switched off. */
  readonly area?: Area;
  /** Its author is told of the decision by mail, with the reason. */
  readonly mails?: boolean;
  readonly maySkipMail?: boolean;
  /** How many people a decision on these rows may mail. By default one for each, if it `mails`. */
  countMailed?(visit: Visit, rows: readonly Row[]): number | Promise<number>;
  readonly refusals: Readonly<Record<string, Said>>;
  count(ctx: Ctx): Count;
  rows(ctx: Ctx): Promise<readonly Row[]>;
  item(row: Row, lang: Lang): Item;
  /** Changes with what is proposed. */
  version(row: Row): string;
  /** Rows of one group can be given to one action. Without it, actions get one row. */
  groupOf?(row: Row): string;
  show(visit: Visit, row: Row): Promise<Detail>;
  /** Above the list, when it is filtered on this origin: how its search stands. */
  status?(visit: Visit, online: OnlineRegister | null): Promise<ComponentChildren>;
  /** The pages that feed or configure it. */
  readonly links?: readonly Link[];
  /** What the team may still need of an item, given its id, once it is handled. */
  showHandled?(visit: Visit, id: string): Promise<Detail | null>;
  /** What to ask, or to warn of, before a selection is accepted. */
  options?(visit: Visit, rows: readonly Row[]): Promise<FormContent & Pick<Detail, 'warnings'>>;
  /** What to ask beside the buttons that accept or refuse one item. The answers are in the choice's `form`. */
  ask?(visit: Visit, row: Row): Promise<FormContent | null>;
  /** Null where there is nothing to correct or to choose. */
  amend?(visit: Visit, row: Row): Promise<FormContent | null>;
  accept(visit: Visit, rows: readonly [Row, ...Row[]], choice: Choice): Done<Decided<Receipt>>;
  refuse(visit: Visit, rows: readonly [Row, ...Row[]], choice: Choice): Done<Decided<Receipt>>;
  undo(visit: Visit, receipt: Receipt, once: string): Done<Undone>;
}

/** For an undo that may have been made already, on another page. */
export function unlessRepeated(
  done: Result<unknown, FormRefusal<string>>,
): Result<Undone, FormRefusal<string>> {
  const repeated = ['ALREADY_DONE', 'ALREADY_UNDONE', 'NOT_MERGED'];
  return done.ok || done.refusals.every((one) => repeated.includes(codeOf(one))) ? ok({}) : done;
}

export interface ProposedValue {
  /** The column of the table, which also names the form's field. */
  readonly key: string;
  readonly label: string;
  readonly text: string;
}

export function valueForm(
  values: readonly ProposedValue[],
): Required<Pick<FormContent, 'questions'>> & FormContent {
  return {
    questions: values.map(({ key, label, text }) => ({
      kind: text.length > 100 ? 'long' : 'text',
      name: key,
      label,
      autocomplete: 'off',
    })),
    values: Object.fromEntries(values.map(({ key, text }) => [key, text])),
  };
}

/** What the team typed in place of the proposed values. */
export function correctedCells(proposed: readonly ProposedValue[], amended: Form | null): TypedCell[] {
  return proposed
    .filter(({ key, text }) => amended && key in amended.values && amended.text(key) !== text)
    .map(({ key }) => ({ column: key, text: amended?.text(key) ?? '' }));
}

interface Settled extends Pick<Decided<unknown>, 'amendmentId' | 'notShown'> {
  /** The accepted values that the organisation's page shows. */
  readonly shown: readonly AcceptedValue[];
}

/** After accepting: writes the values that the team corrected, with the team as their source, in place of the accepted ones. */
export async function saveCorrected(
  visit: Visit,
  {
    actorId,
    proposed,
    accepted,
  }: { actorId: string; proposed: readonly ProposedValue[]; accepted: readonly AcceptedValue[] },
  { amended, once }: Choice,
): Done<Settled> {
  const cells = correctedCells(proposed, amended);
  const isCorrected = ({ field }: AcceptedValue): boolean => cells.some((cell) => cell.column === field);
  const sorted = await sortAccepted(
    visit,
    accepted.filter((one) => !isCorrected(one)),
  );
  if (cells.length === 0) return ok(sorted);
  // First, so that undoing the correction brings back the value from before the proposal.
  await withdrawCorrected(visit, accepted.filter(isCorrected));
  const saved = await saveCells(visit, {
    rows: [{ id: actorId, cells }],
    lang: visit.lang,
    once: `${once}/values`,
  });
  if (!saved.ok) return saved;
  const faults = [...(saved.value.detail[0]?.faults ?? [])];
  if (faults.length === 0) return ok({ ...sorted, amendmentId: saved.value.changeId });
  return refuse(...faults.map(([field, sentence]) => ({ code: 'VALUE_REFUSED', field, sentence })));
}

export function placeName(name: string, field?: Said): Said {
  return field ? { fr: `${name} (${field.fr})`, en: `${name} (${field.en})` } : { fr: name, en: name };
}

/** The cells that undoing this change left alone. */
export async function keptCells({ ctx }: Visit, changeId: string | null | undefined): Promise<Said[]> {
  const [change] = changeId ? await readChanges(ctx, changeId) : [];
  if (!change || change.skippedCount === 0) return [];
  const [names, fields] = [await namesOf(ctx, [change]), await readTableFields(ctx)];
  return change.skipped.map(({ actorId, key }) =>
    placeName(names.get(actorId) ?? '…', fields.find((one) => one.key === key)?.label),
  );
}

export type AcceptedValue = EnteredValue & { readonly name: string };

/** These accepted values, by whether the organisation's page shows them. */
async function sortAccepted(
  { ctx }: Visit,
  values: readonly AcceptedValue[],
): Promise<{ shown: AcceptedValue[]; notShown: Said[] }> {
  const instead = await shownInstead(ctx.db, values);
  return {
    shown: values.filter((one) => !instead.has(one.valueId)),
    notShown: values
      .filter((one) => instead.has(one.valueId))
      .map((one) => placeName(one.name, actorFieldNames[one.field])),
  };
}

/** Of the values that were shown once accepted, those that another has replaced. Call it before withdrawing them. */
export async function replacedSince({ ctx }: Visit, shown: readonly AcceptedValue[]): Promise<Said[]> {
  const instead = await shownInstead(ctx.db, shown);
  return shown
    .filter((one) => instead.has(one.valueId))
    .map((one) => placeName(one.name, actorFieldNames[one.field]));
}

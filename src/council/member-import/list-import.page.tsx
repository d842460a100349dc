// What the import and the renewal share: their upload, and what a file is compared with.

import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { bareAddress } from '#kit/base/pasted-address.ts';
import { refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { MailNote } from '#kit/forms/mail-note.tsx';
import { mailConditions } from '#kit/forms/mailed.ts';
import { formWords } from '#kit/forms/messages.ts';
import { notifies } from '#kit/forms/notify-question.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { openFaults, type Review } from '#kit/imports/review.ts';
import type { ImportFile, ImportResult, UploadPage } from '#kit/imports/spec.ts';
import { sentFormat } from '#kit/tables/text-format.ts';
import { MailNotice } from '#people/parts.tsx';
import { readErasedAddresses } from '#people/public.ts';
import { memberWords } from '../members/messages.ts';
import type { MembersFound } from '../members/queries.ts';
import {
  checkInvited,
  membersPath,
  noticeOf,
  ownMembersOf,
  substituteNoticeOf,
} from '../members/request.page.ts';
import type { Importing, JournalledSpec } from './import.actions.ts';
import { membersImportWords } from './import.messages.ts';
import { newGroupsOf, type Planned } from './import.rules.ts';
import type { ListedAssembly } from './import-rne.rules.ts';
import type { Roster } from './people.rules.ts';
import { reduceList, textOf } from './reduce.rules.ts';
import { readRoster } from './roster.queries.ts';
import { headedField, membersTarget } from './target.messages.ts';

export interface ListPlace {
  readonly visit: Visit;
  readonly members: MembersFound;
  /** The assemblies of the file that was just refused, when one must be chosen. */
  among: readonly ListedAssembly[];
}

export type ListSpec<Place extends ListPlace, Item> = JournalledSpec<Place, Item>;

export const listNames = { file: 'file', post: 'confirmation' } as const;

export async function loadPlace(visit: Visit): Promise<ListPlace> {
  return { visit, members: await ownMembersOf(visit), among: [] };
}

export function uploadFrame(
  { lang }: Visit,
  { members: { assembly } }: ListPlace,
): Pick<UploadPage, 'kicker' | 'crumbs' | 'closed'> {
  const w = inLang(memberWords, lang);
  return {
    kicker: assembly.name,
    crumbs: [
      { path: '/conseil', label: w.council },
      { path: membersPath, label: w.title },
    ],
    closed: assembly.standing === 'rehearsal' ? membersImportWords.rehearsalOnly[lang] : null,
  };
}

/** No department has more communes. */
const choicesMax = 1000;

export function assemblyQuestion(lang: Lang, among: readonly ListedAssembly[]): Question {
  const w = inLang(membersImportWords, lang);
  const asked = { name: 'assembly', label: w.assembly };
  if (among.length === 0 || among.length > choicesMax)
    return { ...asked, kind: 'text', hint: w.assemblyHint, optional: true, maxlength: 200 };
  const choices = among.map(({ code, name }) => ({
    value: code,
    label: code === '' ? name : `${name} (${code})`,
  }));
  return { ...asked, kind: 'picker', choices, prompt: formWords.choose[lang] };
}

export async function reduceUpload(
  _visit: Visit,
  place: ListPlace,
  bytes: Uint8Array,
  sent: Form,
): ImportResult<Uint8Array> {
  const { assembly, day } = place.members;
  if (assembly.standing === 'rehearsal') return refuse('IMPORT_NOT_IN_REHEARSAL');
  const target = membersTarget(assembly, 'import');
  const known = (heading: string): string | null => headedField(target, heading);
  const reduced = await reduceList(bytes, {
    known,
    assembly: sent.text('assembly'),
    today: day,
    ...sentFormat(sent),
  });
  if (reduced.ok) return reduced;
  place.among = reduced.refusals[0]?.among ?? [];
  return refuse(...reduced.refusals.map(({ code }) => ({ code, field: 'assembly' })));
}

/** The form is limited to 1 MB once encoded, and also holds the file. */
const textBytesMax = 200_000;

/** `text`: the columns that are read, as CSV. Null while a question is open, except `starts`, which may come with the text. */
export function listText(review: Review): { readonly text?: string } | null {
  if (openFaults(review).some(({ field }) => field !== 'starts')) return null;
  const { choices, questions } = review;
  const rows = review.rows.filter((row) => !row.hidden || questions.answers()['hidden'] === 'include');
  const columns = choices.columns.filter((one) => one.field !== null);
  const header = { line: Math.max(1, choices.headerLine), cells: columns.map((one) => one.heading) };
  const body = rows.map(({ line, cells, ragged }) => ({
    line,
    cells: [...columns.map(({ index }) => cells[index] ?? ''), ...(ragged ? ['…'] : [])],
  }));
  const text = textOf([header, ...body]);
  return Buffer.byteLength(text) > textBytesMax ? {} : { text };
}

/** Reads the assembly again, since a confirmation plans under the lock. */
export async function rosterFor(
  { ctx }: ActionContext,
  place: ListPlace,
  { rows, unreadRows }: ImportFile,
): Promise<Roster> {
  const visit = { ...place.visit, ctx };
  const cells = [...rows, ...unreadRows].flatMap((row) => [row.cell('email'), row.cell('substituteEmail')]);
  const emails = cells.flatMap((cell) => /[^\s<>]+@[^\s<>]+/.exec(bareAddress(cell).toLowerCase()) ?? []);
  if (visit.site.demo) await checkInvited(visit, emails);
  const roster = await readRoster(ctx.db, await ownMembersOf(visit), emails);
  const erased = emails
    .filter(await readErasedAddresses(ctx))
    .filter((email) => !roster.takenAddresses.has(email));
  return { ...roster, erasedAddresses: new Set(erased) };
}

export async function importingFor(
  tx: Tx,
  { ctx, viewer }: ActionContext,
  { visit }: ListPlace,
  sent: Form,
): Promise<Importing> {
  const isSilent = !notifies(sent);
  const { assembly } = await ownMembersOf({ ...visit, ctx: { ...ctx, db: readOnly(tx) } });
  return {
    assembly,
    grantedBy: viewer.acting?.id ?? '',
    at: ctx.now(),
    data: ctx.data,
    notice: isSilent ? null : noticeOf(visit, assembly),
    substituteNotice: isSilent ? null : substituteNoticeOf(visit, assembly),
  };
}

interface EffectsProps {
  readonly place: ListPlace;
  readonly people: readonly Planned[];
  readonly text: string;
}

/** What confirming does besides the rows. */
export function Effects({ place: { visit, members }, people, text }: EffectsProps): VNode {
  const groups = newGroupsOf(members.assembly, people);
  const to = people.filter((one) => one.email !== '').length;
  return (
    <>
      {groups.length > 0 && <p>{membersImportWords.newGroups[visit.lang](groups.join(', '))}</p>}
      <p>{text}</p>
      <MailNote visit={visit} mails={{ to, when: mailConditions.notified, atMost: true }} />
      <MailNotice visit={visit} />
    </>
  );
}

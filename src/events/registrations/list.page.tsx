import { inLang, type Lang } from '#kit/base/i18n.ts';
import { civilDay, civilDayIn } from '#kit/dates/instant.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { inviteAction, type List } from '#kit/lists/list.ts';
import { stateChoices } from '#kit/lists/states.ts';
import type { NoticeProps } from '#kit/ui/notice.tsx';
import { mailStatusColumn } from '#people/parts.tsx';
import { withoutConsentAmong } from '#register/public.ts';
import { ownEvent } from '../core/access.page.ts';
import { eventWords } from '../core/messages.ts';
import { registrants } from '../core/registrants.queries.ts';
import { registrationsPath, type TerritoryEvent } from '../core/rules.ts';
import { firstDayOf } from '../core/schedule.rules.ts';
import { questionColumns } from '../questions/columns.component.ts';
import { undoChange } from './actions.ts';
import { registrationExportNames } from './export-names.rules.ts';
import { toWaitingList } from './mailed.component.ts';
import { registrationRefusals, registrationWords } from './messages.ts';
import { readRegistrations } from './queries.ts';
import type { Registration } from './rules.ts';

export function personName({ name }: Registration, lang: Lang): string {
  return name ?? registrationWords.erased[lang];
}

export async function registrationList(visit: Visit, event: TerritoryEvent): Promise<List<Registration>> {
  const held = await readRegistrations(visit.ctx, event.id);
  const list = listOf(visit, event, held);
  const isAhead = civilDayIn(visit.ctx.now(), event.timeZone) < firstDayOf(event) && event.attended === null;
  return {
    ...list,
    columns: [
      ...list.columns.map((one) =>
        isAhead && one && one.type === 'choice' && one.id === 'presence' ? { ...one, cell: () => null } : one,
      ),
      ...(await questionColumns(visit, event.id, held)),
      await mailStatusColumn(visit, held),
    ],
  };
}

export function listOf(
  visit: Visit,
  event: Pick<TerritoryEvent, 'id' | 'title'>,
  held: readonly Registration[],
): List<Registration> {
  const { lang } = visit;
  const w = inLang(registrationWords, lang);
  const path = registrationsPath(event);
  return {
    path,
    title: event.title,
    fileName: 'inscrits',
    exportNames: registrationExportNames,
    count: w.count,
    rows: held.filter((row) => row.state !== 'removed'),
    key: (row) => row.id,
    name: (row) => personName(row, lang),
    columns: [
      {
        id: 'nom',
        head: w.name,
        type: 'text',
        value: (row) => row.name,
        cell: (row) => <a href={visit.href(`${path}/${row.id}`)}>{personName(row, lang)}</a>,
      },
      { id: 'organisation', head: w.organisation, type: 'text', value: (row) => row.organisation },
      { id: 'courriel', head: w.email, type: 'text', value: (row) => row.email },
      {
        id: 'etat',
        head: w.state,
        type: 'choice',
        filter: true,
        choices: stateChoices(w.states, { registered: 'good', waiting: 'waiting', cancelled: 'failed' }),
        value: (row) => row.state,
      },
      {
        id: 'presence',
        head: w.attendance,
        type: 'choice',
        filter: true,
        choices: stateChoices({ oui: w.present, non: w.notTicked }, { oui: 'good', non: 'neutral' }),
        value: (row) => (row.attended ? 'oui' : 'non'),
      },
      { id: 'date', head: w.registeredOn, type: 'date', value: (row) => civilDay(row.createdAt) },
    ],
    empty: { title: w.empty, text: w.emptyHint },
    actions: [
      { path: `${path}/selection/presence`, label: w.markPresent },
      inviteAction(path, lang),
      { path: `${path}/selection/retrait`, label: w.remove },
    ],
    recipients: async (rows) => {
      const emails = rows.flatMap((row) => row.email ?? []);
      const unwilling = await withoutConsentAmong(visit.ctx, registrants, emails);
      return rows.map((row) => ({
        hasNotAgreed: unwilling.has(row.email ?? ''),
        name: personName(row, lang),
        addresses: row.email === null ? [] : [row.email],
        personName: () => row.name,
        organisation: row.organisation,
        showAddresses: true,
        lang: row.lang,
        excluded: row.state === 'cancelled' ? w.states.cancelled : undefined,
      }));
    },
  };
}

export const undoForm: DeclaredForm<{ event: TerritoryEvent; changeId: string }> = fieldForm({
  load: async (visit) => ({ event: await ownEvent(visit), changeId: await hiddenField(visit, 'change') }),
  form: ({ lang }, { event, changeId }) => ({
    path: `${registrationsPath(event)}/annulation`,
    hidden: { change: changeId },
    button: { label: registrationWords.undo[lang], kind: 'secondary' },
  }),
  mails: (visit, { event }) => toWaitingList(visit, event),
  act: (visit, { event, changeId }, { once }) => undoChange(visit, event.id, changeId, once),
  refusals: registrationRefusals,
  back: (_, { event }) => `${registrationsPath(event)}?fait=annulation`,
});

/** What the last action did, and the button that undoes it. */
export async function changeNotice(visit: Visit, event: TerritoryEvent): Promise<NoticeProps | null> {
  const w = inLang(registrationWords, visit.lang);
  const [done, changeId] = ['fait', 'modification'].map((name) => visit.url.searchParams.get(name));
  if (done) return { kind: 'success', text: done === 'annulation' ? w.undone : eventWords.saved[visit.lang] };
  if (!changeId) return null;
  const rows = (await readRegistrations(visit.ctx, event.id)).filter((row) => row.changeId === changeId);
  if (!rows[0]) return { kind: 'info', role: 'status', text: w.noChange };
  return {
    kind: 'success',
    text: (rows[0].state === 'removed' ? w.removed : w.changed)(rows.length),
    children: <undoForm.Form visit={visit} thing={{ event, changeId }} />,
  };
}

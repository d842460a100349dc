// The forms of the bulk actions. Each carries the list's query, and finds the selection again when it is sent.

import { counted } from '#kit/base/grammar.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { type Result, refuse } from '#kit/base/result.ts';
import { type ActPage, type ActScreens, actScreens, type Sent } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Mails } from '#kit/forms/mailed.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { listWords } from '#kit/lists/messages.ts';
import { mapSelectedRows, selectedRows, withSelection } from '#kit/lists/rows.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import { visibilityKey } from '#register/actors/core/visibility.rules.ts';
import { withChange } from '#register/actors/fields/change.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { isMembershipKey } from '#register/community/memberships/cells.rules.ts';
import { ifNews, toMembers } from '#register/community/memberships/mailed.component.ts';
import { archivedList } from '../editing/archive.page.tsx';
import { archiveActors, confirmActors, giveValue } from './bulk.actions.ts';
import { actingOf, refuseStaleSelection, type Saved } from './change.actions.ts';
import { tablePath } from './change.rules.ts';
import { ColumnPicker, valueQuestions } from './give-value/questions.component.tsx';
import { ensureSector } from './give-value/sector.actions.ts';
import { listSeparator } from './grid.rules.ts';
import { nameOf, selectionTable } from './list.page.tsx';
import { countsText, tableRefusals, tableWords } from './messages.ts';

interface Selection {
  /** `seen`: what the action would overwrite. */
  readonly rows: readonly { readonly id: string; readonly name: string; readonly seen?: string }[];
  /** The table to return to. */
  readonly back: string;
}

interface BulkForm<Thing extends Selection> {
  readonly mails?: Mails<[Visit, Thing]>;
  load(visit: Visit): Promise<Thing>;
  page(lang: Lang, thing: Thing): Omit<ActPage, 'crumbs'>;
  act(visit: Visit, thing: Thing, sent: Sent): Promise<Result<Saved<unknown>, FormRefusal<FieldRefusal>>>;
}

const namesShown = 12;

function namesText(names: readonly string[], lang: Lang): string {
  const more = names.length > namesShown ? ` ${tableWords.andMore[lang](names.length - namesShown)}` : '';
  return names.slice(0, namesShown).join(', ') + more;
}

function bulkForm<Thing extends Selection>(bulk: BulkForm<Thing>): ActScreens {
  return actScreens({
    load: async (request: Visit) => {
      const visit = await withSelection(request);
      const thing = await bulk.load(visit);
      return { ...thing, list: visit.url.search, seen: sha256(JSON.stringify(thing.rows)) };
    },
    page: ({ lang }, thing) => {
      const { rows, back, list, seen } = thing;
      const names = rows.map((row) => row.name);
      const shown = bulk.page(lang, thing);
      return {
        ...shown,
        crumbs: [{ path: back, label: tableWords.title[lang] }],
        before: rows.length > 0 && (
          <>
            <Notice
              kind="info"
              title={counted(rows.length, lang, 'organisation')}
              text={namesText(names, lang)}
            />
            {shown.before}
          </>
        ),
        closed: rows.length === 0 ? listWords.noneSelected[lang] : null,
        hidden: { list, seen },
      };
    },
    mails: bulk.mails,
    act: (
      visit,
      thing,
      sent,
    ): Promise<Result<Saved<unknown>, FormRefusal<FieldRefusal | 'SELECTION_CHANGED'>>> =>
      sent.form.text('seen') === thing.seen
        ? bulk.act(visit, thing, sent)
        : refuseStaleSelection(visit, sent.once),
    refusals: tableRefusals,
    reloads: true,
    next: ({ changeId }, _, { back }) => withChange(back, changeId),
  });
}

export async function tableSelection(visit: Visit): Promise<Selection> {
  const table = await selectionTable(visit);
  const rows = await mapSelectedRows(visit, table, (actor) => ({ id: actor.id, name: nameOf(actor) }));
  return { rows, back: table.address };
}

function idsOf({ rows }: Selection, { once }: Sent): { ids: string[]; once: string } {
  return { ids: rows.map((row) => row.id), once };
}

function optionalText({ form }: Sent, name: string): Result<string, FormRefusal<FieldRefusal>> {
  const reader = new FormReader(form);
  return reader.result(reader.has(name) ? reader.text(name, 500) : '');
}

export const confirmationForm: ActScreens = bulkForm({
  load: tableSelection,
  page: (lang) => {
    const w = inLang(tableWords, lang);
    return {
      title: w.confirmTitle,
      lead: w.confirmLead,
      questions: [{ kind: 'text', name: 'lookedAt', label: w.lookedAt, optional: true, maxlength: 500 }],
      button: w.confirm,
    };
  },
  act: async (visit, selection, sent) => {
    const text = optionalText(sent, 'lookedAt');
    return text.ok
      ? confirmActors(visit, idsOf(selection, sent), text.value || tableWords.checkedByTeam.fr)
      : text;
  },
});

export const archiveForm: ActScreens = bulkForm({
  load: tableSelection,
  page: (lang) => {
    const { reason, reasonHint } = inLang(editWords, lang);
    return {
      title: tableWords.archiveTitle[lang],
      lead: tableWords.archiveLead[lang],
      questions: [{ kind: 'long', name: 'reason', label: reason, hint: reasonHint, optional: true }],
      button: tableWords.archive[lang],
    };
  },
  act: async (visit, selection, sent) => {
    const reason = optionalText(sent, 'reason');
    return reason.ok ? archiveActors(visit, idsOf(selection, sent), reason.value) : reason;
  },
});

export const restorationForm: ActScreens = bulkForm({
  load: async (visit) => {
    actingOf(visit);
    return { rows: await selectedRows(visit, await archivedList(visit)), back: tablePath };
  },
  page: (lang) => ({
    title: editWords.restoreSelection[lang],
    lead: tableWords.restoreLead[lang],
    button: tableWords.restore[lang],
  }),
  act: (visit, selection, sent) => archiveActors(visit, idsOf(selection, sent), null),
});

interface ValueSelection extends Selection {
  readonly field: Field;
  readonly picker: ActPage['before'];
}

/** No two organisations share these. */
const singleKeys = ['name', 'other_names', 'siren'];

export const valueForm: ActScreens = bulkForm<ValueSelection>({
  load: async (visit) => {
    const { lang, url } = visit;
    const usual = url.searchParams.get('act') === visibilityKey ? visibilityKey : 'domains';
    const key = url.searchParams.get('champ') ?? usual;
    const table = await selectionTable(visit, [key]);
    const fields = table.fields.filter((one) => one.editable && !singleKeys.includes(one.key));
    const field = found(fields.find((one) => one.key === key));
    const picker = <ColumnPicker visit={visit} fields={fields} current={field} />;
    const rows = await mapSelectedRows(visit, table, (actor) => ({
      id: actor.id,
      name: nameOf(actor),
      seen: field.show(field.read(actor), lang),
    }));
    return { rows, back: table.address, field, picker };
  },
  page: (lang, { field, picker }) => ({
    title: tableWords.setValueTitle[lang],
    before: picker,
    questions: valueQuestions(field, lang),
    values: { mode: 'add' },
    button: tableWords.save[lang],
  }),
  mails: ({ ctx }, { field, rows }) =>
    isMembershipKey(field.key)
      ? toMembers(
          ctx,
          rows.map((row) => row.id),
          ifNews,
        )
      : null,
  act: async (visit, { rows, field }, { form, once }) => {
    const { lang } = visit;
    const labels = new Map(field.choices.map((one) => [one.code, one.label[lang]]));
    const mode = (['add', 'remove'] as const).find((one) => one === form.text('mode'));
    const chosen = form.all('value').map((code) => labels.get(code) ?? code);
    const name = field.key === 'domains' && rows.length > 0 ? form.text('newSector') : '';
    if (name !== '' && mode !== 'remove') {
      const known = await ensureSector(visit, field, { name, chosen, once });
      if (!known.ok) return known;
    }
    const text = [...chosen, name].filter((one) => one !== '').join(listSeparator);
    const done = await giveValue(visit, { rows, cell: { column: field.key, text, mode }, lang, once });
    if (!done.ok) return done;
    const { fault, rows: refused } = done.value.detail;
    if (fault === null) return done;
    const names = refused.map((row) => row.name);
    const partly = `${countsText(done.value.counts, lang)} ${tableWords.notSavedFor[lang](namesText(names, lang))}`;
    const sentence = done.value.changeId === null ? fault : `${fault} ${partly}`;
    return refuse({ field: 'value', code: 'VALUE_REFUSED', sentence });
  },
});

import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { byField, type DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { inviteAction, type List, newsMailPath, type Recipient } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { listWords } from '#kit/lists/messages.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { closedAmong } from '#register/actors/core/closure.queries.ts';
import type { OpenPanel } from '#register/actors/core/panel.page.ts';
import { isTeam } from '#register/community/contacts/forms.page.tsx';
import { showContacts } from '#register/community/contacts/list.page.tsx';
import { contactWords } from '#register/community/contacts/messages.ts';
import { personsPath, refusalsImportPath } from '#register/community/contacts/paths.rules.ts';
import { subscribeSettingsWords } from '#register/community/subscribers/messages.ts';
import { subscribeSettingsPath } from '#register/community/subscribers/rules.ts';
import { type UndoneImport, undoPeopleImport } from './actions.ts';
import { personColumns, personLabel } from './columns.component.tsx';
import { editWords } from './edit.messages.ts';
import { personExportNames } from './export-names.rules.ts';
import { type PersonList, readPersonList } from './list.queries.ts';
import { groupsOf, type ListedPerson, whyNotMailed } from './list.rules.ts';
import { isOthersOnly, personReader } from './list-rows.page.ts';
import { leftOutWords, personWords, statusWords } from './messages.ts';
import { peopleImportWords } from './people-import.messages.ts';
import type { Registrants } from './queries.ts';
import { personResults } from './results.component.tsx';
import { personPaths } from './rules.ts';

async function postedImport(visit: Visit): Promise<string> {
  return found(isTeam(visit) ? await hiddenField(visit, 'import') : null);
}

function undonePath({ people, refusals }: UndoneImport): string {
  return `${personsPath}?annulation=${people}-${refusals}`;
}

function UndoneNotice({ visit: { url, lang } }: { visit: Visit }): VNode | null {
  const counts = /^(\d{1,7})-(\d{1,7})$/.exec(url.searchParams.get('annulation') ?? '');
  if (!counts) return null;
  return (
    <Notice kind="success" text={peopleImportWords.undone[lang](Number(counts[1]), Number(counts[2]))} />
  );
}

/** A refusal is the person's own word, so it outlives the import unless the team says that it was misread. */
export const undoPeopleForm: DeclaredForm<string> = fieldForm({
  load: postedImport,
  fields: {
    liftsRefusals: ask.tick(peopleImportWords.liftRefusals, { hint: peopleImportWords.liftHint }).or(false),
  },
  form: ({ lang }, id) => ({
    path: personsPath,
    hidden: { import: id, act: 'people' },
    folded: statusWords.undo[lang],
    intro: peopleImportWords.undoIntro[lang],
    button: { label: peopleImportWords.confirmUndo[lang], kind: 'danger' },
  }),
  act: ({ ctx }, id, { values }) => undoPeopleImport(ctx, id, values.liftsRefusals),
  next: undonePath,
  refusals: {},
  back: () => personsPath,
});

const undoRefusalsForm: DeclaredForm<string> = fieldForm({
  load: postedImport,
  form: ({ lang }, id) => ({
    path: personsPath,
    hidden: { import: id },
    button: { label: statusWords.undo[lang], kind: 'secondary' },
  }),
  act: ({ ctx }, id) => undoPeopleImport(ctx, id, true),
  refusals: {},
  back: () => personsPath,
});

/** A subscriber or a member is written to even if their organisation has closed. */
async function recipientsOf(
  visit: Visit,
  rows: readonly ListedPerson[],
  { statuses }: PersonList,
): Promise<Recipient[]> {
  const hasOwnTie = (row: ListedPerson): boolean => row.consent !== null || row.isRecentMember;
  const closed = await closedAmong(
    visit.ctx,
    rows.flatMap((row) => (hasOwnTie(row) ? (row.actorId ?? []) : [])),
  );
  return rows.map((row) => {
    // The mailing leaves out a refusal itself, and says which it is.
    const reason = row.email === null || statuses.has(row.email) ? null : whyNotMailed(row);
    return {
      name: personLabel(row, visit),
      addresses: row.email === null ? [] : [row.email],
      showAddresses: true,
      personName: () => row.name,
      organisation: row.organisation,
      actorId: hasOwnTie(row) && closed.has(row.actorId ?? '') ? null : row.actorId,
      ...(row.lang && { lang: row.lang }),
      groups: groupsOf(row),
      excluded: reason ? leftOutWords[reason][visit.lang] : undefined,
    };
  });
}

export async function personList(visit: Visit, registrants: Registrants): Promise<List<ListedPerson>> {
  if (!isTeam(visit)) throw new Stop('NOT_FOUND');
  const { ctx, lang } = visit;
  const w = inLang(personWords, lang);
  const people = await readPersonList(ctx, registrants);
  const list: List<ListedPerson> = {
    path: personsPath,
    title: w.title,
    fileName: 'personnes',
    exportNames: personExportNames,
    count: w.count,
    rows: (slice) => personReader(visit, people, list)(slice),
    keptParameters: ['contacts'],
    key: (row) => row.id,
    name: (row) => personLabel(row, visit),
    columns: personColumns(visit, people),
    empty: { title: w.empty, text: w.emptyHint, action: { path: personPaths.import, label: w.import } },
    actions: [
      inviteAction(personsPath, lang),
      { path: personPaths.tags, label: editWords.changeTags[lang] },
      { path: personPaths.status, label: contactWords.mailStatus[lang], isRare: true },
      { path: personPaths.removal, label: editWords.remove[lang], isRare: true },
    ],
    notMerged: ['prenom', 'relation', 'destinataire', 'accord', 'texte_accord', 'envois', 'langue'],
    recipients: (rows) => recipientsOf(visit, rows, people),
  };
  return list;
}

/** /territoire/personnes */
export function personsPage(registrants: Registrants): ActScreens {
  const show: Screen = async (visit) => {
    const list = await personList(visit, registrants);
    const { lang, url } = visit;
    const w = inLang(personWords, lang);
    const importId = url.searchParams.get('import') ?? '';
    const hasPeople = url.searchParams.has('personnes');
    const undoForm = hasPeople ? undoPeopleForm : undoRefusalsForm;
    const writeNews = { path: newsMailPath(personsPath), label: listWords.writeNews[lang], main: true };
    return page(visit, {
      title: w.title,
      heading: { lead: isOthersOnly(visit) ? w.others : w.lead },
      actions: [
        ...(visit.site.mail === 'none' ? [] : [writeNews]),
        { path: personPaths.add, label: editWords.add[lang] },
        { path: personPaths.import, label: w.import },
        { path: refusalsImportPath, label: contactWords.importRefusals[lang] },
        { path: subscribeSettingsPath, label: subscribeSettingsWords.title[lang] },
      ],
      body: (
        <>
          {isId(importId) && (
            <Notice kind="success" text={hasPeople ? w.imported : statusWords.imported[lang]}>
              <undoForm.Form visit={visit} thing={importId} />
            </Notice>
          )}
          <UndoneNotice visit={visit} />
          {await listView(visit, list)}
        </>
      ),
    });
  };
  return {
    upload: false,
    show,
    post: byField('act', { people: undoPeopleForm.postOn(show), '': undoRefusalsForm.postOn(show) }),
  };
}

/** GET /territoire/contacts. The others are below the list and not in it, so its mailings and its export leave them out. */
export function contactsAndOthers(
  registrants: Registrants,
): (visit: Visit, open: OpenPanel) => Promise<Response> {
  return async (visit, open) => {
    const query = (visit.url.searchParams.get('q') ?? '').slice(0, 254);
    return showContacts(visit, open, await personResults(visit, registrants, query, true));
  };
}

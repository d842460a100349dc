import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { toCsv } from '#kit/formats/csv.ts';
import { notifyQuestion } from '#kit/forms/notify-question.ts';
import { csvDownload } from '#kit/http/answers.ts';
import type { Screen } from '#kit/http/visit.ts';
import { refusalsIn } from '../core/form.rules.ts';
import { membersPath, ownMembersOf } from '../members/request.page.ts';
import { importMembers, writeList } from './import.actions.ts';
import { membersImportWords } from './import.messages.ts';
import { changesSomething, type Planned, planImport } from './import.rules.ts';
import {
  assemblyQuestion,
  Effects,
  importingFor,
  type ListPlace,
  type ListSpec,
  listNames,
  listText,
  loadPlace,
  reduceUpload,
  rosterFor,
  uploadFrame,
} from './list-import.page.tsx';
import { askingOn } from './questions.messages.ts';
import { blockedBy, previewRows } from './rows.messages.ts';
import { membersTarget } from './target.messages.ts';

export const importPath = `${membersPath}/import`;

function buttonIn(lang: Lang): (count: number, items: readonly Planned[]) => string {
  const w = inLang(membersImportWords, lang);
  return (count, items) =>
    items.every((one) => one.kind === 'member' && one.seating) ? w.confirm(count) : w.save(count);
}

export const membersImport: ListSpec<ListPlace, Planned> = {
  names: listNames,
  refusals: refusalsIn(membersImportWords),
  words: { apply: { fr: buttonIn('fr'), en: buttonIn('en') } },
  load: loadPlace,
  path: () => importPath,
  page: (visit, place) => {
    const w = inLang(membersImportWords, visit.lang);
    return {
      ...uploadFrame(visit, place),
      title: w.title,
      lead: w.lead,
      before: (
        <p>
          {w.columns}{' '}
          <a href={visit.href(`${membersPath}/modele.csv`)} data-turbo="false">
            {w.template}
          </a>
        </p>
      ),
      questions: [
        assemblyQuestion(visit.lang, place.among),
        notifyQuestion(membersImportWords.notify, visit.lang),
      ],
    };
  },
  reduce: reduceUpload,
  programFields: (_place, review) => listText(review),
  owner: (_hand, { members }) => members.assembly.id,
  target: (_hand, { members }) => membersTarget(members.assembly, 'import'),
  plan: async (hand, { place }, file) => {
    if (place.members.assembly.standing === 'rehearsal')
      return { items: [], rows: [], blocked: membersImportWords.IMPORT_NOT_IN_REHEARSAL };
    const plan = planImport(file, await rosterFor(hand, place, file), askingOn(file.ask, file.lang));
    return {
      items: plan.people.filter(changesSomething),
      rows: previewRows(plan, file.lang),
      blocked: blockedBy(plan),
    };
  },
  preview: ({ lang }, people, place) =>
    people.length === 0 ? null : (
      <Effects place={place} people={people} text={membersImportWords.confirmHint[lang]} />
    ),
  write: writeList,
  apply: async (tx, hand, { place, sent }, people) =>
    ok({
      added: [],
      events: await importMembers(tx, await importingFor(tx, hand, place, sent), people, hand.today),
    }),
  next: () => membersPath,
};

/** The first columns of the template: French, as the files of French offices are. */
const templateHeadings = ['Numéro de siège', 'Nom', 'Groupe', 'Début', 'E-mail'];

/** GET /conseil/membres/modele.csv: the columns, with one row to replace. */
export const downloadTemplate: Screen = async (visit) => {
  const { day } = await ownMembersOf(visit);
  const w = inLang(membersImportWords, visit.lang);
  return csvDownload(
    toCsv(templateHeadings, [[1, w.templateName, w.templateGroup, day, '']]),
    'membres-modele.csv',
  );
};

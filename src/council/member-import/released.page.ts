// Programs written for earlier releases send the list as CSV in the field `text`, without a preview.
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { plainWords } from '#kit/base/text.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { toCsv } from '#kit/formats/csv.ts';
import { csvDownload, redirect } from '#kit/http/answers.ts';
import type { Form } from '#kit/http/form.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { planRows, readDraft } from '#kit/imports/draft.ts';
import { fullName } from '#kit/imports/person-names.ts';
import { importUnpreviewed, postUnstored } from '#kit/imports/unstored-routes.ts';
import { SheetFault } from '#kit/tables/sheet.ts';
import { membersImportWords } from './import.messages.ts';
import { importPath, membersImport, releasedHeadings } from './import.page.tsx';
import { newGroupsOf, planImport } from './import.rules.ts';
import { type ListPlace, type ListSpec, loadPlace, rosterFor } from './list-import.page.tsx';
import { askingOn } from './questions.messages.ts';
import { renewal } from './renewal.page.tsx';
import { faultsByLine } from './rows.messages.ts';

/** `whyRefused` checks the other fields that such a program sends. */
function confirmation<Place extends ListPlace, Item>(
  spec: ListSpec<Place, Item>,
  whyRefused: (sent: Form, items: readonly Item[], place: Place) => string | null,
): Screen {
  const checked: ListSpec<Place, Item> = {
    ...spec,
    apply: (tx, hand, open, items) => {
      const code = whyRefused(open.sent, items, open.place);
      return code === null ? spec.apply(tx, hand, open, items, []) : Promise.resolve(refuse(code));
    },
  };
  return async (visit) => {
    const sent = await visit.form();
    const isReleased = sent.text('act') === '' && (sent.text('file') === '' || 'text' in sent.values);
    return isReleased ? importUnpreviewed(checked, visit, textOf(sent)) : postUnstored(spec, visit);
  };
}

function textOf(sent: Form): Uint8Array {
  return Buffer.from(sent.values['text'] ?? '');
}

/** POST …/import/confirmation. With `text`, `create` must name each new group. */
export const confirmImport: Screen = confirmation(membersImport, (sent, people, { members }) => {
  const accepted = new Set(sent.all('create').map(plainWords));
  const isAccepted = newGroupsOf(members.assembly, people).every((name) => accepted.has(plainWords(name)));
  return isAccepted ? null : 'GROUPS_NOT_ACCEPTED';
});

/** POST …/renouvellement/confirmation. With `text`, `renewals` must be the number of the last renewal. */
export const confirmRenewal: Screen = confirmation(renewal, (sent, [plan]) =>
  sent.text('renewals') === String((plan?.number ?? 0) - 1) ? null : 'PREVIEW_OUTDATED',
);

async function rowsFile(visit: Visit, place: ListPlace, sent: Form): Promise<Response> {
  const { lang } = visit;
  const w = inLang(membersImportWords, lang);
  const draft = { id: '', open: { place, id: '', sent }, bytes: textOf(sent), made: null };
  const { review } = await readDraft(membersImport, visit, draft, sent);
  const isWhole = sent.text('rows') === 'all';
  const { items } = await planRows<(string | number)[]>(review, lang, async (file) => {
    const roster = await rosterFor(actionContextOf(visit), place, file);
    const { people, remarks } = planImport(file, roster, askingOn(file.ask, lang));
    const faults = faultsByLine(remarks, lang);
    const rows = [...file.rows, ...file.unreadRows].sort((a, b) => a.line - b.line);
    const lines = rows.flatMap((row) => {
      const member = people.filter((one) => one.kind === 'member').find((one) => one.line === row.line);
      const name = fullName(row.cell('firstName'), row.cell('name'));
      const [number, group, ...rest] = ['number', 'group', 'starts', 'email'].map((field) => row.cell(field));
      const cells = [
        number || (member?.number ?? ''),
        name,
        group || (member?.seating?.group ?? ''),
        ...rest,
      ];
      const fault = faults.get(row.line);
      if (isWhole) return [cells];
      return fault === undefined ? [] : [[...cells, row.line, fault]];
    });
    return { items: lines, rows: [] };
  });
  if (isWhole) return csvDownload(toCsv(releasedHeadings, items), 'membres.csv');
  return csvDownload(toCsv([...releasedHeadings, w.line, w.reason], items), 'membres-a-corriger.csv');
}

/** POST …/import/refus: the rows of `text` to correct, each with its reason. With `rows=all`, every row. */
export const downloadRefused: Screen = async (visit) =>
  rowsFile(visit, await loadPlace(visit), await visit.form()).catch((error: unknown) => {
    if (error instanceof SheetFault) return redirect(visit, importPath);
    throw error;
  });

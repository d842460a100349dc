// What the grid's script reads and sends.

import { z } from 'zod';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { firstIssueOnly, jsonLimits, parseBoundedJson } from '#kit/formats/bounded-json.ts';
import { unguarded } from '#kit/formats/csv.ts';
import { idempotencyKey } from '#kit/forms/idempotency-key.tsx';
import { mailedText } from '#kit/forms/mailed.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Questions } from '#kit/imports/questions.ts';
import { readAddressQuestions } from '#people/public.ts';
import { visibilityKey } from '#register/actors/core/visibility.rules.ts';
import { addedActors, type CellPlace, effectOf } from '#register/actors/fields/change.rules.ts';
import { addressQuestionWords } from '#register/community/contacts/address-questions.messages.ts';
import { isContactKey } from '#register/community/contacts/cells.rules.ts';
import { addressQuestionsPath } from '#register/community/contacts/paths.rules.ts';
import { readContacts } from '#register/community/contacts/queries.ts';
import { untoldAmong } from '#register/community/memberships/announcements.queries.ts';
import { isMembershipKey } from '#register/community/memberships/cells.rules.ts';
import { toMembers } from '#register/community/memberships/mailed.component.ts';
import { stillPublishedText } from '#register/observatory/open-data/still-published.page.tsx';
import { saveCells } from './cells.actions.ts';
import { namesOf, readChanges } from './changes.queries.ts';
import { fieldsByKey, linkedKeys } from './columns.rules.ts';
import type { GridAnswer, GridBlock, GridQuestion, GridRow, TypedRow } from './grid.rules.ts';
import { gridBlock, gridRow, rowWith } from './grid-data.component.tsx';
import { type GridWords, gridWords } from './grid-words.rules.ts';
import { skippedText, undoAddress } from './history.page.tsx';
import { actorTable, tableSource } from './list.page.tsx';
import { memberTable } from './members.page.tsx';
import { countsText, tableWords } from './messages.ts';
import { readEditedRows, readTableFields } from './rows.queries.ts';
import { undoChange } from './undo.actions.ts';

const blockSize = 250;
/** After undoing more cells than this, the grid reads its rows again instead of being sent them. */
const undoneCellsMax = 5000;

function privateJson(body: GridAnswer | (GridBlock & { readonly words: GridWords })): Response {
  return Response.json(body, { headers: { 'cache-control': 'private, no-store' } });
}

/** GET /territoire/acteurs/lignes.json: the rows from `debut` on, under the list's own parameters. `liste=adherents` reads the members. */
export const readGridRows: Screen = async (visit) => {
  const { searchParams } = visit.url;
  const slice = {
    offset: Number(/^\d{1,9}$/.exec(searchParams.get('debut') ?? '')?.[0] ?? 0),
    limit: blockSize,
  };
  const block =
    searchParams.get('liste') === 'adherents'
      ? await gridBlock(visit, await memberTable(visit), slice)
      : await gridBlock(visit, tableSource(visit, await actorTable(visit)), slice);
  return privateJson({ ...block, words: inLang(gridWords, visit.lang) });
};

/** These rows' cells in these columns and in those that change with them, by id. */
async function latestRows(visit: Visit, edits: readonly CellPlace[]): Promise<Map<string, GridRow>> {
  if (edits.length === 0) return new Map();
  const keysOf = (some: readonly CellPlace[]): string[] => [
    ...new Set(some.flatMap(({ key }) => [key, ...linkedKeys(key)])),
  ];
  const [byRow, keys] = [Map.groupBy(edits, (one) => one.actorId), keysOf(edits)];
  const fields = fieldsByKey(await readTableFields(visit.ctx), keys);
  const actors = await readEditedRows(visit.ctx, [...byRow.keys()], keys, { withArchived: true });
  return new Map(
    [...actors].map(([id, actor]) => {
      const own = keysOf(byRow.get(id) ?? []).flatMap((key) => fields.get(key) ?? []);
      return [id, rowWith(visit, actor, own)];
    }),
  );
}

const typedCell = z.object({
  column: z.string().max(60),
  isTyped: z.boolean().default(true),
  text: z.string().transform((text) => unguarded(text.replaceAll('\u0000', '').toWellFormed())),
  seen: z.string().default(''),
});
const typedRows = z.array(z.object({ id: z.string().nullable(), cells: z.array(typedCell) }));

function readRows(json: string): TypedRow[] {
  try {
    return typedRows.parse(parseBoundedJson(json, { valuesMax: jsonLimits.largeValues }), firstIssueOnly);
  } catch {
    throw new Stop('BODY_UNREADABLE');
  }
}

function openQuestions({ asked }: Questions, lang: Lang): GridQuestion[] {
  return asked
    .filter((one) => one.answer === undefined)
    .map(({ name, label, options }) => ({
      name,
      label: label[lang],
      options: options.map((one) => ({ value: one.value, label: one.label[lang] })),
    }));
}

async function awaitsAddressCheck({ ctx }: Visit, actorIds: readonly string[]): Promise<boolean> {
  if (actorIds.length === 0) return false;
  const asked = new Set((await readAddressQuestions(ctx)).map((one) => one.email));
  return asked.size > 0 && (await readContacts(ctx, actorIds)).some((one) => asked.has(one.email));
}

/** POST /territoire/acteurs/cellules.json: the field `rows` holds the typed rows as JSON. A paste also sends `isPasted`, and any answers. */
export const saveGridCells: Screen = async (visit) => {
  const { lang } = visit;
  const form = await visit.form();
  const once = idempotencyKey(visit, form.text('once'), 100);
  const questions = new Questions(form);
  const ask = form.text('isPasted') ? questions.ask : undefined;
  const done = await saveCells(visit, { rows: readRows(form.text('rows')), lang, once, ask });
  if (!done.ok) return privateJson({ message: countsText({}, lang), undo: null, rows: [] });
  const { changeId, counts, detail: rows } = done.value;
  const wrong = rows.reduce((sum, row) => sum + row.faults.size, 0);
  const linked = await latestRows(
    visit,
    rows.flatMap(({ actor, shown }) =>
      [...shown.keys()].flatMap((key) =>
        actor && linkedKeys(key).length > 0 ? { actorId: actor.id, key } : [],
      ),
    ),
  );
  const members = rows.flatMap(({ actor, shown }) =>
    actor && [...shown.keys()].some(isMembershipKey) ? actor.id : [],
  );
  const mailed = await toMembers(visit.ctx, await untoldAmong(visit.ctx, members));
  const contacts = rows.flatMap(({ actor, shown }) =>
    actor && [...shown.keys()].some(isContactKey) ? actor.id : [],
  );
  const isAsked = await awaitsAddressCheck(visit, contacts);
  const sentences = [
    (changeId !== null || wrong === 0) && countsText(counts, lang),
    wrong > 0 && tableWords.notSaved[lang](wrong),
    rows.some((row) => row.hasSuccessor) && addressQuestionWords.cleared[lang],
    mailed?.to && visit.site.mail !== 'none' && mailedText(mailed, lang),
    changeId !== null &&
      rows.some((row) => row.shown.has(visibilityKey)) &&
      (await stillPublishedText(visit, changeId)),
    isAsked && addressQuestionWords.inTable[lang],
  ];
  return privateJson({
    message: sentences.filter(Boolean).join(' '),
    ...(isAsked && {
      link: { href: visit.href(addressQuestionsPath), text: addressQuestionWords.answerLink[lang] },
    }),
    undo: changeId && undoAddress(visit, changeId),
    rows: rows.map(({ actor, shown, faults }) => ({
      row:
        actor &&
        gridRow(
          visit,
          actor,
          [...shown, ...Object.entries(linked.get(actor.id)?.cells ?? {})],
          linked.get(actor.id)?.confidential,
        ),
      faults: Object.fromEntries(faults),
    })),
    ...(ask && { questions: openQuestions(questions, lang) }),
  });
};

/** POST /territoire/acteurs/annulation.json?modification=<id> */
export const undoInGrid: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const id = visit.url.searchParams.get('modification') ?? '';
  const done = await undoChange(visit, id);
  const cells = done.ok ? done.value : [];
  const change = found((await readChanges(ctx, id))[0]);
  const fields = await readTableFields(ctx);
  const isLarge = change.cellCount > undoneCellsMax;
  const edited = await latestRows(visit, isLarge ? [] : cells.filter((cell) => effectOf(cell) === 'edited'));
  const skipped = skippedText(change, { lang, fields, names: await namesOf(ctx, [change]) });
  return privateJson({
    message: `${tableWords.undone[lang]} ${skipped}`.trim(),
    undo: null,
    rows: [...edited.values()].map((row) => ({ row, faults: {} })),
    removed: [...addedActors(cells)],
    needsReload: isLarge || cells.some((cell) => cell.key === 'archived'),
  });
};

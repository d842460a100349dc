// The import of a newsletter tool's export that names no company. It keeps only the refusals.

import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { found } from '#kit/http/stop.ts';
import { quoteAddressLines, withAddressColumns } from '#kit/imports/address-lines.ts';
import { mailRefusalField } from '#kit/imports/mail-refusals/columns.ts';
import { joinAddressLists } from '#kit/imports/mail-refusals/lists.ts';
import { refusalWords } from '#kit/imports/mail-refusals/messages.ts';
import { type MailRefusal, refusalsOfRow } from '#kit/imports/mail-refusals/rows.ts';
import { askIfLater, standingRefusals } from '#kit/imports/mail-refusals/subscribed-since.ts';
import type { PreviewRow } from '#kit/imports/preview-rows.tsx';
import type { ImportFile, ImportPlan } from '#kit/imports/spec.ts';
import type { ImportTarget } from '#kit/imports/target.ts';
import type { UnstoredImportSpec } from '#kit/imports/unstored-routes.ts';
import { sentFormat } from '#kit/tables/text-format.ts';
import { unrecordedRefusals } from '#people/public.ts';
import { isTeam } from '#register/community/contacts/forms.page.tsx';
import { importedRefusals } from '#register/community/contacts/mail-refusals.actions.ts';
import { contactWords } from '#register/community/contacts/messages.ts';
import { personsPath, refusalsImportPath } from '#register/community/contacts/paths.rules.ts';
import { subscribedAmong } from '#register/community/contacts/subscribed.queries.ts';
import { importRefusals } from './actions.ts';
import { personWords, statusWords as w } from './messages.ts';
import { addressesOfRow, peopleTarget } from './people-import.rules.ts';

const target: ImportTarget = {
  name: 'mail-refusals',
  label: refusalWords.field,
  rowsMax: 20_000,
  required: [['email']],
  fields: [...peopleTarget.fields.filter(({ name }) => name === 'email'), mailRefusalField],
  review: withAddressColumns,
};

/** For each row. Tools also export their unsubscribed addresses alone, without a status. */
function refusalsOf({ rows, choices, ask, has }: ImportFile): MailRefusal[][] {
  if (has(mailRefusalField.name)) return rows.map((row) => refusalsOfRow(row.texts, choices.columns));
  const options = [
    { value: 'objected', label: w.allObjected },
    { value: 'dead', label: w.allDead },
  ] as const;
  const answer = ask({ name: 'all', label: w.wholeFile, options });
  const status = options.find((one) => one.value === answer)?.value;
  if (!status) return [];
  return rows.map((row) => addressesOfRow(row).map((email) => ({ email, status, since: null })));
}

async function planRefusals(ctx: Ctx, file: ImportFile): Promise<ImportPlan<MailRefusal>> {
  const byRow = refusalsOf(file);
  const standing = await standingRefusals(
    byRow.flat(),
    (emails) => subscribedAmong(ctx, emails),
    (_, person) => askIfLater(file.ask, person),
  );
  const [stands, unrecorded] = [new Set(standing), new Set(await unrecordedRefusals(ctx, standing))];
  const rows = file.rows.flatMap((row, at): PreviewRow[] => {
    const emails = addressesOfRow(row);
    if (emails.length === 0)
      return [
        { line: row.line, name: row.cell('email'), outcome: 'skipped', detail: w.noAddress[file.lang] },
      ];
    const byAddress = Map.groupBy(byRow[at] ?? [], (one) => one.email);
    return emails.map((email) => {
      const [named, own] = [{ line: row.line, name: email }, byAddress.get(email) ?? []];
      const added = own.find((one) => unrecorded.has(one));
      if (added) return { ...named, outcome: 'added', detail: refusalWords[added.status][file.lang] };
      if (own.some((one) => !stands.has(one)))
        return { ...named, outcome: 'unchanged', detail: refusalWords.subscribedSince[file.lang] };
      return {
        ...named,
        outcome: own.length > 0 ? 'unchanged' : 'empty',
        detail: (own.length > 0 ? w.known : refusalWords.allowed)[file.lang],
      };
    });
  });
  return { items: unrecorded.size > 0 ? standing : [], rows };
}

/** Its place is the territory's id. */
export const refusalsImport: UnstoredImportSpec<string, MailRefusal, never> = {
  names: { file: 'files', post: 'apercu' },
  refusals: {},
  words: { apply: { fr: () => refusalWords.record.fr, en: () => refusalWords.record.en } },
  load: (visit) => found(isTeam(visit) ? visit.ctx.territory : null).id,
  path: () => refusalsImportPath,
  page: ({ lang }) => ({
    title: contactWords.importRefusals[lang],
    lead: w.importLead[lang],
    crumbs: [{ path: personsPath, label: personWords.title[lang] }],
  }),
  owner: (_, territoryId) => territoryId,
  target: () => target,
  reduce: async (_visit, _place, whole, sent) => {
    const bytes = await quoteAddressLines(whole, sentFormat(sent));
    return ok(
      sent.text('feuille')
        ? bytes
        : await joinAddressLists(target, bytes, bytes === whole ? sentFormat(sent) : {}),
    );
  },
  plan: ({ ctx }, _, file) => planRefusals(ctx, file),
  write: ({ ctx }, write) => importRefusals(ctx, write),
  apply: async (tx, { ctx }, { id }, items) => {
    await importedRefusals.store(tx, ctx, items, id);
    return ok({ added: [], events: [] });
  },
  next: ({ id }) => `${personsPath}?import=${id}`,
};

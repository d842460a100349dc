import { piecesOf } from '#evidence/public.ts';
import { attachFiles, storeFiles } from '#intake/writes.ts';
import { newId } from '#kit/base/ids.ts';
import { numberIn } from '#kit/base/parse-number.ts';
import { ok } from '#kit/base/result.ts';
import { identifierDigits, isSiret } from '#kit/base/siren.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { recordAct } from '../ledger/record.actions.ts';
import { piecesSeal } from '../ledger/seals.rules.ts';
import type { Award } from '../model/application.rules.ts';
import { standings } from '../model/envelope.rules.ts';
import type { InKindRefusal } from './messages.ts';
import { type InKind, inKindSubject } from './rules.ts';
import type { InKindTables } from './tables.ts';

/** Adds a row to the book in kind, which may go with one of `awards`. It posts nothing to the ledger (L13). */
export async function recordInKind(hand: ActionContext, awards: readonly Award[], sent: Sent) {
  const typed = readRow(sent, awards, hand.today);
  if (!typed.ok) return typed;
  await storeFiles(hand.ctx, sent.files);
  const at = hand.ctx.now();
  const row = { ...typed.value, id: newId(at), at };
  const subject = inKindSubject(row.id);
  const done = await recordAct(hand, 'books.keep', sent, async (tx) => {
    await tx.withTables<InKindTables>().insertInto('funding.in_kind').values(row).execute();
    await attachFiles(tx, sent.files, {
      subject,
      slot: 'evidence',
      at,
      addedBy: `person/${hand.viewer.personId}`,
    });
    const pieces = piecesSeal(await piecesOf({ db: readOnly(tx) }, subject));
    const data = { pieces, quantity: row.quantity, cents: row.value_cents?.toString() ?? null };
    return ok({ event: 'contribution.recorded', subject, data });
  });
  return done.ok ? ok(row.standing) : done;
}

function readRow({ form, files }: Sent, awards: readonly Award[], today: string) {
  const read = new FormReader<InKindRefusal | 'SIRET_INVALID'>(form);
  const siret = (field: string) => {
    const digits = identifierDigits(form.text(field));
    if (digits && !isSiret(digits)) read.object(field, 'SIRET_INVALID');
    return digits || null;
  };
  const row = {
    standing: read.choice('standing', standings),
    what: read.text('what'),
    giver_name: read.text('giver'),
    giver_siret: siret('giverSiret'),
    beneficiary_name: read.text('beneficiary'),
    beneficiary_siret: siret('beneficiarySiret'),
    beneficiary_rna: form.text('beneficiaryRna').replace(/\s/g, '').toUpperCase() || null,
    award_id: read.optional('text', 'award'),
    quantity: String(numberIn(read.text('quantity'), 'count', form.lang, 2)),
    unit: read.text('unit', 60),
    value_cents: read.optional('amount', 'value'),
    method: read.has('method') ? read.text('method', 1000) : null,
    on_day: read.day('day', today),
    act: read.text('act'),
    evidence_url: read.has('url') ? read.text('url', 2000) : null,
    pieces: files.length,
  };
  const { quantity, evidence_url: url } = row;
  if (!(Number(quantity) > 0 && Number(quantity) < 1e10)) read.object('quantity', 'QUANTITY_INVALID');
  if (row.beneficiary_rna && !/^W\d{9}$/.test(row.beneficiary_rna))
    read.object('beneficiaryRna', 'RNA_INVALID');
  if (read.has('value') && !row.method) read.object('method', 'METHOD_REQUIRED');
  if (!url && files.length === 0) read.object('url', 'EVIDENCE_REQUIRED');
  if (url && !(/^https?:\/\//.test(url) && URL.canParse(url))) read.object('url', 'URL_INVALID');
  const own = awards.filter(
    (one) =>
      one.siret !== null &&
      one.siret === row.beneficiary_siret &&
      one.call.envelope.standing === row.standing,
  );
  if (row.award_id && !own.some((one) => one.id === row.award_id)) read.object('award', 'OTHER_AWARD');
  return read.result(row);
}

/** Takes a row out of every sum, once; it stays readable. */
export async function reverseInKind(hand: ActionContext, { id }: InKind, sent: Sent) {
  const read = new FormReader(sent.form);
  const typed = read.result({
    in_kind_id: id,
    reason: read.text('reason'),
    on_day: hand.today,
    at: hand.ctx.now(),
  });
  if (!typed.ok) return typed;
  return recordAct<'IN_KIND_REVERSED'>(
    hand,
    'books.keep',
    sent,
    async (tx) => {
      await tx
        .withTables<InKindTables>()
        .insertInto('funding.in_kind_reversal')
        .values(typed.value)
        .execute();
      return ok({ event: 'contribution.reversed', subject: inKindSubject(id) });
    },
    { in_kind_reversed_once: { field: null, code: 'IN_KIND_REVERSED' } },
  );
}

import { readFile } from 'node:fs/promises';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { notifies } from '#kit/forms/notify-question.ts';
import type { Objection } from '#kit/http/objection.ts';
import { sentEncoding } from '#kit/tables/encoding.ts';
import { tell } from '../applications/notify.actions.ts';
import { readEnvelopes } from '../ledger/envelopes.queries.ts';
import { holdEnvelopes } from '../ledger/locking.queries.ts';
import { recordAct } from '../ledger/record.actions.ts';
import type { Envelope, Standing } from '../model/envelope.rules.ts';
import { formatIban } from '../model/identifiers.rules.ts';
import { bankId } from '../model/order.rules.ts';
import { stopIfInterested } from '../model/rights.rules.ts';
import type { BankRefusal } from './messages.ts';
import { paymentOf } from './orders.actions.ts';
import type { Statement, StatementFormat } from './statement.rules.ts';
import { readStatementFiles } from './statement-file.rules.ts';
import { type ReconciledLine, reconciledLines } from './statements.queries.ts';
import type { BankTables } from './tables.ts';

/** How the file that a statement was read from is served. The encoding of a CFONB file is not known. */
export const originals: Readonly<Record<StatementFormat, { extension: string; mediaType: string }>> = {
  'camt.053': { extension: 'xml', mediaType: mediaTypes.xml },
  cfonb120: { extension: 'txt', mediaType: 'text/plain' },
};

/** Keeps the statements of a file that are new, and posts the payments that they prove. Answers in which books. */
export async function recordStatements(
  hand: ActionContext,
  sent: Sent,
): Promise<Result<Standing, Objection<BankRefusal>>> {
  const [file] = sent.files;
  if (!file) return refuse({ field: 'files', code: 'REQUIRED' });
  const read = await readStatementFiles(
    { name: file.name, bytes: await readFile(file.path) },
    sentEncoding(sent.form),
  );
  if (!read.ok) return read;
  const files = read.value.map((one) => ({ ...one, hash: sha256(one.bytes) }));
  const statements = files.flatMap((one) => one.statements);
  const named = (await readEnvelopes(hand.ctx)).filter(({ funder }) =>
    statements.some((one) => one.iban === funder.iban),
  );
  // A rehearsal that borrows a real account never gets its statements.
  const standing = named.some((one) => one.standing === 'real') ? 'real' : 'rehearsal';
  const envelopes = named.filter((one) => one.standing === standing);
  const faults = statements.flatMap((one) => faultsOf(one, envelopes, hand.today));
  const distinct = new Map(faults.map((one) => [one.text ?? one.code, one]));
  if (faults.length > 0) return refuse(...[...distinct.values()].slice(0, 20));
  for (const { hash, bytes, format } of files)
    await hand.ctx.files.put(hash, bytes, originals[format].mediaType);
  const done = await recordAct<BankRefusal>(
    hand,
    'books.keep',
    sent,
    async (tx) => {
      await holdEnvelopes(
        tx,
        envelopes.map((one) => one.id),
      );
      const added: string[] = [];
      for (const { statements, format, hash } of files)
        for (const one of statements)
          added.push(
            ...(await addIfNew(tx, one, { standing, format, file_sha256: hash, at: hand.ctx.now() })),
          );
      if (added.length === 0) return refuse({ field: 'files', code: 'STATEMENT_KNOWN' });
      const paid = [];
      // An older line is left alone: its payment may have been reversed on purpose.
      for (const { order, ...line } of await reconciledLines({ db: readOnly(tx) }, standing))
        if (order && line.finding === 'unposted' && !line.repeats && added.includes(line.statementId))
          paid.push({
            application: order.award,
            ...paymentOf(order, line.day, line.references[0] ?? bankId(order.id)),
          });
      if (notifies(sent.form))
        await tell(
          tx,
          paid.map(({ news, application }) => ({ ...news, hand, application })),
        );
      return ok({
        event: 'statement.recorded',
        subject: `funding/statement/${added[0]}`,
        data: { added },
        postings: paid.flatMap((one) => one.postings),
      });
    },
    { statement_says_one_thing: { field: 'files', code: 'STATEMENT_DIFFERS' } },
  );
  return done.ok ? ok(standing) : done;
}

function faultsOf({ iban, movements }: Statement, envelopes: readonly Envelope[], today: string) {
  const faults: Objection<BankRefusal>[] = [];
  if (!envelopes.some((one) => one.funder.iban === iban))
    faults.push({ field: 'files', code: 'ACCOUNT_UNKNOWN', text: formatIban(iban) });
  const early = movements.find((one) => one.day > today);
  if (early) faults.push({ field: 'files', code: 'BOOKED_AHEAD', day: early.day });
  return faults;
}

// A statement of PostgreSQL takes 65,535 parameters.
const linesAtOnce = 1000;

async function addIfNew(
  tx: Tx,
  statement: Statement,
  kept: { standing: Standing; format: StatementFormat; file_sha256: string; at: Date },
) {
  const { iban, reference, closesOn, opening, closing, movements } = statement;
  const db = tx.withTables<BankTables>();
  const id = newId(kept.at);
  const moved = movements.map((one) => `${one.day} ${one.cents} ${one.endToEndId}`).sort();
  const print = sha256([iban, closesOn, opening, ...moved].join('\n'));
  const balances = { closes_on: closesOn, opening_cents: opening, closing_cents: closing };
  const added = await db
    .insertInto('funding.statement')
    .values({ ...kept, ...balances, id, iban, reference, print })
    .onConflict((known) => known.constraint('statement_recorded_once').doNothing())
    .returning('id')
    .executeTakeFirst();
  if (!added) return [];
  const lines = movements.map(({ cents, label, ...one }) => ({
    id: newId(kept.at),
    statement_id: id,
    cents,
    label,
    on_day: one.day,
    end_to_end_id: one.endToEndId,
    bank_references: JSON.stringify(one.references),
  }));
  while (lines.length > 0)
    await db.insertInto('funding.statement_line').values(lines.splice(0, linesAtOnce)).execute();
  return [id];
}

/** Says, once, why a line of a statement answers no entry. It moves nothing in the books. */
export async function explainLine(hand: ActionContext, line: ReconciledLine, sent: Sent) {
  if (line.order) stopIfInterested(hand, line.order.award);
  const read = new FormReader<'NOTHING_TO_EXPLAIN'>(sent.form);
  if (line.finding === 'matched' || line.repeats || line.explanation) read.object(null, 'NOTHING_TO_EXPLAIN');
  const typed = read.result({ line_id: line.id, said: read.text('said', 2000), at: hand.ctx.now() });
  if (!typed.ok) return typed;
  return recordAct<'NOTHING_TO_EXPLAIN'>(
    hand,
    'books.keep',
    sent,
    async (tx) => {
      await tx.withTables<BankTables>().insertInto('funding.explanation').values(typed.value).execute();
      return ok({
        event: 'line.explained',
        subject: `funding/statement/${line.statementId}`,
        data: { line: line.id },
      });
    },
    { line_explained_once: { field: null, code: 'NOTHING_TO_EXPLAIN' } },
  );
}

import { inLang, type Lang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { formatAmount } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { mailConditions } from '#kit/forms/mailed.ts';
import { notifyQuestion } from '#kit/forms/notify-question.ts';
import { download } from '#kit/http/answers.ts';
import { worded } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { rehearsalNotice } from '../core/layout.component.tsx';
import { fundingWords } from '../core/messages.ts';
import { readEnvelopes } from '../ledger/envelopes.queries.ts';
import { booksShown, type Standing } from '../model/envelope.rules.ts';
import { formatIban } from '../model/identifiers.rules.ts';
import { inBooks, statementsPath } from '../model/paths.rules.ts';
import { keepsBooks, stopIfInterested, withAnyMandate } from '../model/rights.rules.ts';
import { BankLines, isUnexplained } from './lists.component.tsx';
import { bankRefusals as refusals, statementWords } from './messages.ts';
import { paymentCrumbs } from './orders.page.tsx';
import { statementsAfterGap } from './overlap.rules.ts';
import { explainLine, originals, recordStatements } from './statements.actions.ts';
import { reconciledLines, selectBankLines, selectStatements } from './statements.queries.ts';

const crumbsOf = (lang: Lang, standing: Standing) => [
  ...paymentCrumbs(lang, standing),
  { path: inBooks(statementsPath, standing), label: statementWords.statements[lang] },
];
const booksOf = async ({ url, ctx }: Visit) =>
  booksShown(url.searchParams.get('livres'), await readEnvelopes(ctx));
const idOf = ({ params: { id = '' } }: Visit) => found(isId(id) ? id : null);
const statementOf = async (visit: Visit) =>
  found(await selectStatements(visit.ctx).where('id', '=', idOf(visit)).executeTakeFirst());

export const showStatements: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(statementWords, lang);
  const standing = await booksOf(visit);
  const statements = await selectStatements(ctx).where('standing', '=', standing).execute();
  const lines = await reconciledLines(ctx, standing);
  const byStatement = Map.groupBy(lines, (one) => one.statementId);
  const gaps = statementsAfterGap(statements.toReversed(), lines);
  const rows = statements.map((one) => {
    const own = byStatement.get(one.id) ?? [];
    const matched = `${own.filter(({ finding }) => finding === 'matched').length} / ${own.length}`;
    return { ...one, matched, hasGap: gaps.has(one.id), overlaps: own.some((line) => line.repeats) };
  });
  return page(visit, {
    title: w.statements,
    heading: { lead: w.lead },
    crumbs: paymentCrumbs(lang, standing),
    notice: rehearsalNotice(standing, visit.lang),
    actions: withAnyMandate(actionContextOf(visit), keepsBooks)
      ? [{ path: inBooks(`${statementsPath}/depot`, standing), label: w.upload, main: true }]
      : [],
    body: (
      <>
        {rows.length > 0 && <BankLines visit={visit} caption={w.open} lines={lines.filter(isUnexplained)} />}
        <PagedTable
          visit={visit}
          id="releves"
          size={100}
          caption={w.recorded}
          empty={w.none}
          rows={rows}
          columns={[
            {
              head: w.statement,
              cell: (one) => (
                <>
                  <a href={visit.href(`${statementsPath}/${one.id}`)}>{one.reference}</a>
                  {one.hasGap && <p class="field-error">{w.gap}</p>}
                  {one.overlaps && <p class="muted">{w.overlaps}</p>}
                </>
              ),
            },
            { head: fundingWords.day[lang], cell: (one) => formatPartialDate(one.closesOn, lang) },
            { head: w.account, cell: (one) => formatIban(one.iban) },
            { head: w.opening, num: true, cell: (one) => formatAmount(one.opening, lang) },
            { head: w.closing, num: true, cell: (one) => formatAmount(one.closing, lang) },
            { head: w.matched, num: true, cell: (one) => one.matched },
          ]}
        />
      </>
    ),
  });
};

export const showStatement: Screen = async (visit) => {
  const w = inLang(statementWords, visit.lang);
  const { id, reference, standing, iban, opening, closing, closesOn } = await statementOf(visit);
  const lines = (await reconciledLines(visit.ctx, standing)).filter((one) => one.statementId === id);
  const said = { text: formatIban(iban), amount: opening, limit: closing, day: closesOn };
  return page(visit, {
    title: `${w.statement} ${reference}`,
    heading: { lead: worded(statementWords.summary, said, visit.lang) },
    crumbs: crumbsOf(visit.lang, standing),
    notice: rehearsalNotice(standing, visit.lang),
    actions: [{ path: `${statementsPath}/${id}/original`, label: w.original, main: true }],
    body: <BankLines visit={visit} caption={w.lines} lines={lines} />,
  });
};

export const downloadStatement: Screen = async (visit) => {
  const { sha256, closesOn, format } = await statementOf(visit);
  const { extension, mediaType } = originals[format];
  return download(found(await visit.ctx.files.get(sha256)), `releve-${closesOn}.${extension}`, mediaType);
};

export const statementForm = actScreens({
  refusals,
  files: { maxBytes: 2_000_000, allowed: ['xml'], anyType: true },
  load: booksOf,
  page: ({ lang }, standing) => {
    const w = inLang(statementWords, lang);
    return {
      title: w.upload,
      lead: w.uploadLead,
      crumbs: crumbsOf(lang, standing),
      questions: [
        { kind: 'files', name: 'files', label: w.file, hint: w.fileHint },
        notifyQuestion(statementWords.notify, lang),
      ],
      button: w.reconcile,
    };
  },
  mails: {
    to: { fr: 'chaque bénéficiaire payé', en: 'each beneficiary that was paid' },
    when: mailConditions.notified,
  },
  act: (visit, _standing, sent) => recordStatements(actionContextOf(visit), sent),
  next: (standing) => inBooks(statementsPath, standing),
});

export const explanationForm = actScreens({
  refusals,
  load: async (visit) => {
    const line = found(
      await selectBankLines(visit.ctx).where('line.id', '=', idOf(visit)).executeTakeFirst(),
    );
    const reconciled = found(
      (await reconciledLines(visit.ctx, line.standing)).find((one) => one.id === line.id),
    );
    if (reconciled.order) stopIfInterested(actionContextOf(visit), reconciled.order.award);
    return reconciled;
  },
  page: (visit, line) => {
    const w = inLang(statementWords, visit.lang);
    return {
      title: w.explain,
      lead: w.explainLead,
      crumbs: crumbsOf(visit.lang, line.standing),
      before: <BankLines visit={visit} caption={formatIban(line.iban)} lines={[line]} />,
      closed: isUnexplained(line) ? null : refusals.NOTHING_TO_EXPLAIN[visit.lang],
      questions: [{ kind: 'long', name: 'said', label: w.explanation }],
    };
  },
  act: (visit, line, sent) => explainLine(actionContextOf(visit), line, sent),
});

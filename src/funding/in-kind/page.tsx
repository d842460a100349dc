import type { ComponentChildren } from 'preact';
import { CommitmentCard } from '#evidence/parts.tsx';
import {
  findPiece,
  listCommitments,
  type Piece,
  pieceStream,
  piecesOf,
  pledgedAmount,
  sumAmounts,
} from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount, sumCents } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { readAwards } from '../applications/queries.ts';
import { fundingCrumb, fundingTabs, rehearsalNotice } from '../core/layout.component.tsx';
import { fundingWords } from '../core/messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { readEnvelopes } from '../ledger/envelopes.queries.ts';
import { type Award, presentName } from '../model/application.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import { booksShown, standings } from '../model/envelope.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { fundingPermissions, isInterested, keepsBooks, withAnyMandate } from '../model/rights.rules.ts';
import { recordInKind, reverseInKind } from './actions.ts';
import { AwardSearch, offeredAwards } from './award-choices.component.tsx';
import { inKindRefusals, inKindWords } from './messages.ts';
import { readInKind } from './queries.ts';
import { type InKind, inKindBookPath, inKindPath, inKindSubject } from './rules.ts';

type Props = { readonly visit: Visit; readonly rows: readonly InKind[] };

/** Two columns and no sum of both (FND-13). */
export function CashAndKind({ visit, rows, awards }: Props & { readonly awards: readonly Award[] }) {
  const { lang } = visit;
  const w = inLang(inKindWords, lang);
  const cash = ([first]: InKind[]) => {
    const siret = first?.beneficiary.siret;
    const amounts = awards.filter((one) => one.siret === siret).map((one) => awardTotals(one).committed);
    return formatAmount(siret ? sumCents(amounts) : null, lang);
  };
  const kind = (given: InKind[]) => {
    const { known, knownCount, unknownCount } = sumAmounts(given.map((one) => one.valueCents));
    if (unknownCount === 0) return formatAmount(known, lang);
    const text = `${unknownCount} ${unknownCount > 1 ? w.many : w.one}`;
    return knownCount === 0 ? w.unknown : worded(inKindWords.partly, { amount: known, text }, lang);
  };
  const counted = rows.filter((one) => !one.reversed);
  return (
    <DataTable
      caption={w.sides}
      note={worded(inKindWords.sidesNote, { day: actionContextOf(visit).today }, lang)}
      rows={[...Map.groupBy(counted, ({ beneficiary }) => beneficiary.siret ?? beneficiary.name).values()]}
      columns={[
        { head: fundingWords.beneficiary[lang], cell: ([first]) => first?.beneficiary.name },
        { head: w.cash, cell: cash },
        { head: w.kind, cell: kind },
      ]}
    />
  );
}

/** `pieces`: the files that this reader may open. */
export function InKindBook({ visit, rows, pieces }: Props & { readonly pieces: readonly Piece[] }) {
  const { lang } = visit;
  const w = inLang(inKindWords, lang);
  const link = (path: string, label: string) => <a href={visit.href(path)}>{label}</a>;
  const what = ({ id, what, quantity, unit, reversed }: InKind) =>
    lines(
      what,
      `${formatNumber(quantity, lang)} ${unit}`,
      reversed
        ? worded(inKindWords.reversed, { day: reversed.day, text: reversed.reason }, lang)
        : withAnyMandate(actionContextOf(visit), keepsBooks) &&
            link(`${inKindPath}/${id}/contrepassation`, w.reverse),
    );
  const value = ({ valueCents, method, reversed }: InKind) => {
    const said = valueCents === null ? w.unknown : formatAmount(valueCents, lang);
    return lines(reversed ? <s>{said}</s> : said, method);
  };
  const proof = ({ id, act, day, evidence, awardId }: InKind) =>
    lines(
      evidence.url ? <a href={evidence.url}>{act}</a> : act,
      formatPartialDate(day, lang),
      awardId && link(applicationPath(awardId), w.award),
      evidence.pieces > 0 && w.kept,
      ...pieces
        .filter((one) => one.subject === inKindSubject(id))
        .map((one) => link(`${inKindPath}/pieces/${one.id}`, one.filename)),
    );
  return (
    <DataTable
      caption={w.book}
      empty={w.none}
      rows={rows}
      columns={[
        { head: w.what, cell: what },
        { head: w.giver, cell: (one) => one.giver.name },
        { head: fundingWords.beneficiary[lang], cell: (one) => one.beneficiary.name },
        { head: w.value, cell: value },
        { head: w.evidence, cell: proof },
      ]}
    />
  );
}

function lines(first: ComponentChildren, ...rest: ComponentChildren[]) {
  return (
    <div>
      {first}
      {rest.filter(Boolean).map((one, rank) => (
        <div key={String(rank)}>
          <small class="muted">{one}</small>
        </div>
      ))}
    </div>
  );
}

/** The book in kind beside the cash, then the means that were promised without an amount (FND-13, FND-14). */
export const showInKind: Screen = async (visit) => {
  const { ctx, lang, viewer } = visit;
  const w = inLang(inKindWords, lang);
  const standing = booksShown(visit.url.searchParams.get('livres'), await readEnvelopes(ctx));
  const all = await readInKind(ctx);
  const rows = all.filter((one) => one.standing === standing);
  const other = all.find((one) => one.standing !== standing)?.standing;
  const awards = await readAwards(ctx, (call) => call.envelope.standing === standing);
  const opened = mayWithAny(viewer, fundingPermissions, 'books.audit')
    ? rows.filter((one) => one.evidence.pieces > 0)
    : [];
  const pieces = await Promise.all(opened.map((one) => piecesOf(ctx, inKindSubject(one.id))));
  const promises = (await listCommitments(ctx)).filter(
    (one) => pledgedAmount(one) === null && (one.kind === 'cash' || one.kind === 'in_kind'),
  );
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    tabs: fundingTabs(visit),
    notice: rehearsalNotice(standing, visit.lang),
    actions: withAnyMandate(actionContextOf(visit), keepsBooks)
      ? [{ path: `${inKindPath}/nouveau`, label: w.add, main: true }]
      : [],
    body: (
      <>
        {other && (
          <p>
            <a href={visit.href(inKindBookPath(other))}>{w[other]}</a>
          </p>
        )}
        <CashAndKind visit={visit} rows={rows} awards={awards} />
        <InKindBook visit={visit} rows={rows} pieces={pieces.flat()} />
        {promises.length > 0 && (
          <section class="stack" aria-labelledby="promis">
            <h2 id="promis">{w.promises}</h2>
            <p>{w.promisesLead}</p>
            <div class="columns">
              {promises.map((one) => (
                <CommitmentCard key={one.id} visit={visit} commitment={one} />
              ))}
            </div>
          </section>
        )}
      </>
    ),
  });
};

/** A file of this book, and of nothing else that the evidence keeps. */
export const downloadInKindPiece: Screen = async ({ ctx, params }) => {
  const piece = found(await findPiece(ctx, params['id'] ?? ''));
  if (!piece.subject.startsWith(inKindSubject(''))) throw new Stop('NOT_FOUND');
  return found(await pieceStream(ctx, piece));
};

const refusals = { ...fundingRefusals, ...inKindRefusals };

export const inKindForm = actScreens({
  load: async (visit) => {
    const hand = actionContextOf(visit);
    return (await readAwards(visit.ctx)).filter((one) => !isInterested(hand, one));
  },
  page: (visit, awards) => {
    const { lang } = visit;
    const w = inLang({ ...fundingWords, ...inKindWords }, lang);
    const choices = offeredAwards(visit, awards).map((one) => ({
      value: one.id,
      label: `${presentName(one)} — ${one.title}`,
    }));
    const evidence: Question[] = [
      { kind: 'day', name: 'day', label: w.day },
      { kind: 'text', name: 'act', label: w.act, hint: w.actHint },
      { kind: 'text', name: 'url', label: w.url },
      { kind: 'files', name: 'files', label: w.files, hint: w.filesHint },
    ];
    return {
      title: w.add,
      lead: w.addLead,
      before: <AwardSearch visit={visit} count={awards.length} />,
      crumbs: [fundingCrumb(lang), { path: inKindPath, label: w.title }],
      questions: [
        { kind: 'choice', name: 'standing', label: w.books, choices: choicesOf(w, standings) },
        { kind: 'text', name: 'what', label: w.what },
        { kind: 'text', name: 'giver', label: w.giver },
        { kind: 'text', name: 'giverSiret', label: w.giverSiret, optional: true },
        { kind: 'text', name: 'beneficiary', label: w.beneficiary },
        { kind: 'text', name: 'beneficiarySiret', label: w.beneficiarySiret, optional: true },
        { kind: 'text', name: 'beneficiaryRna', label: w.beneficiaryRna, hint: w.rnaHint, optional: true },
        { kind: 'choice', name: 'award', label: w.award, optional: true, choices },
        { kind: 'number', name: 'quantity', label: w.quantity },
        { kind: 'text', name: 'unit', label: w.unit, hint: w.unitHint },
        { kind: 'amount', name: 'value', label: w.value, hint: w.valueHint, optional: true },
        { kind: 'long', name: 'method', label: w.method, hint: w.methodHint },
        { kind: 'group', name: 'evidence', label: w.evidence, hint: w.evidenceHint, questions: evidence },
      ],
    };
  },
  act: (visit, awards, sent) => recordInKind(actionContextOf(visit), awards, sent),
  next: inKindBookPath,
  files: { maxBytes: 10 * 1024 * 1024, maxCount: 5, allowed: ['pdf', 'png', 'jpeg'] },
  refusals,
});

export const inKindReversalForm = actScreens({
  load: async ({ ctx, params }) => found((await readInKind(ctx)).find((one) => one.id === params['id'])),
  page: ({ lang }, { what, standing, reversed }) => ({
    title: inKindWords.reverseTitle[lang],
    lead: worded(inKindWords.reverseLead, { text: what }, lang),
    crumbs: [fundingCrumb(lang), { path: inKindBookPath(standing), label: inKindWords.title[lang] }],
    closed: reversed && refusals.IN_KIND_REVERSED[lang],
    questions: [{ kind: 'text', name: 'reason', label: inKindWords.reason[lang] }],
    button: inKindWords.reverse[lang],
  }),
  act: (visit, given, sent) => reverseInKind(actionContextOf(visit), given, sent),
  refusals,
});

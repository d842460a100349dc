import { DocumentBlocks } from '#council/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { download } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { programmeLetterhead } from '#people/public.ts';
import { duesOf } from '../applications/deadlines.rules.ts';
import { awardEffects, effectDefinitions } from '../awards/effects.component.ts';
import { fundingTabs } from '../core/layout.component.tsx';
import { fundingWords, instrumentNames, totalMeanings, totalNames } from '../core/messages.ts';
import { actSaid } from '../ledger/acts.rules.ts';
import { readLook, spendingTotals } from '../ledger/breakdown.rules.ts';
import { entryName } from '../ledger/entries.component.tsx';
import { entryWords } from '../ledger/messages.ts';
import { LookForm, ledgerSource, refuseLook } from '../ledger/position.component.tsx';
import { envelopePageWords, lookWords, portfolioWords } from '../ledger/position.messages.ts';
import type { Totals } from '../model/accounts.rules.ts';
import type { Award } from '../model/application.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import { formatIdentity } from '../model/beneficiary.rules.ts';
import { type Entry, signedCents } from '../model/entry.rules.ts';
import { repaidOf, repaidOfAll } from '../model/final-aid.rules.ts';
import { fundingPath } from '../model/paths.rules.ts';
import { auditWords } from './messages.ts';
import { type Audit, readAudit } from './report.queries.ts';

const heading = (text: string, level: 1 | 2 = 1): PdfBlock => ({ kind: 'heading', level, text });
const paragraph = (text: string): PdfBlock => ({ kind: 'paragraph', text });
const listOr = (none: string, items: string[]): PdfBlock =>
  items.length > 0 ? { kind: 'list', items } : paragraph(none);
const figures = ['authorised', ...spendingTotals] as const;

/** The auditor's report, for the page and the PDF alike. It holds only what is public. `detailed` are the awards described one by one. */
export function auditDocument(
  { lang, ctx, site, href }: Visit,
  audit: Audit,
  detailed = audit.awards,
): PdfDocument {
  const w = inLang(auditWords, lang);
  const subtitle = w.subtitle(formatPartialDate(audit.day, lang));
  const fictitious = audit.standing === 'rehearsal' ? [fundingWords.rehearsal[lang]] : [];
  const hasRepayments = repaidOfAll(audit.awards) > 0n;
  const defined = hasRepayments ? ([...figures, 'repaid'] as const) : figures;
  const meanings = defined.map((one) => ({ label: totalNames[one][lang], value: totalMeanings[one][lang] }));
  return {
    standard: 'ua-1',
    lang,
    title: w.title,
    subtitle,
    at: new Date(`${civilDay(ctx.now())}T00:00:00Z`),
    meta: [{ label: w.drawn, value: formatDay(ctx.now(), lang) }],
    footer: [w.title, subtitle, ...fictitious].join(' · '),
    blocks: [
      ...[...fictitious, ...(audit.moved ? [w.moved] : [])].map((text) => ({ kind: 'note', text }) as const),
      heading(w.sums),
      paragraph(ledgerSource(audit.day, lang)),
      sumsTable(audit, envelopePageWords.authorised[lang], figures, lang),
      sumsTable(audit, envelopePageWords.funded[lang], ['funded', 'paid', 'credits'], lang),
      ...(hasRepayments ? [repaidTable(audit, lang)] : []),
      heading(w.whom),
      paragraph((audit.awards.length > 0 ? portfolioWords.declared : lookWords.noAward)[lang]),
      ...detailed.flatMap((one) => awardBlocks(one, lang)),
      ...findings(audit, lang),
      heading(portfolioWords.definitions[lang]),
      { kind: 'facts', rows: [...meanings, ...effectDefinitions(audit.awards, lang)] },
      heading(w.proof),
      { kind: 'hash', label: w.head, value: audit.head },
      paragraph(w.check(site.publicUrl + href(`${fundingPath}/verification`))),
    ],
  };
}

function sumsTable(audit: Audit, caption: string, names: readonly (keyof Totals)[], lang: Lang): PdfBlock {
  const heads = { ...totalNames, funded: auditWords.funded, credits: auditWords.credits };
  const rows = [...audit.envelopes, { name: fundingWords.total, totals: audit.totals }];
  return {
    kind: 'table',
    caption,
    head: [fundingWords.envelope[lang], ...names.map((one) => heads[one][lang])],
    rows: rows.map(({ name, totals }) => [
      name[lang],
      ...names.map((one) => formatAmount(totals[one], lang)),
    ]),
  };
}

function repaidTable(audit: Audit, lang: Lang): PdfBlock {
  const rows = [...audit.envelopes, { ...audit, name: fundingWords.total }];
  return {
    kind: 'table',
    caption: totalNames.repaid[lang],
    head: [fundingWords.envelope[lang], totalNames.paid[lang], totalNames.repaid[lang]],
    rows: rows.map(({ name, totals, awards }) => [
      name[lang],
      formatAmount(totals.paid, lang),
      formatAmount(repaidOfAll(awards), lang),
    ]),
  };
}

function entrySaid(entry: Entry, lang: Lang): string {
  const name = `${entryName(entry, lang)} ${entryWords.numbered[lang](entry.seq)}`;
  return `${name}, ${formatPartialDate(entry.day, lang)}, ${formatAmount(signedCents(entry), lang)} (${actSaid(entry.act, lang)})`;
}

function awardBlocks(award: Award, lang: Lang): PdfBlock[] {
  const w = inLang(auditWords, lang);
  const { act, day, vote } = award.decision;
  const totals = awardTotals(award);
  const repaid = repaidOf(award);
  const voted = vote && `${vote.committee}, ${formatPartialDate(vote.day, lang)}. ${vote.wording[lang]}`;
  const rows = [
    award.siret === null
      ? { label: fundingWords.registration[lang], value: formatIdentity(award, lang) }
      : { label: 'SIRET', value: award.siret },
    { label: fundingWords.envelope[lang], value: award.call.envelope.name[lang] },
    { label: fundingWords.instrument[lang], value: instrumentNames[award.instrument][lang] },
    { label: w.decision, value: `${act}, ${formatPartialDate(day, lang)}` },
    { label: w.vote, value: voted ?? w.noVote },
    ...spendingTotals.map((one) => ({
      label: totalNames[one][lang],
      value: formatAmount(totals[one], lang),
    })),
    ...(repaid > 0n ? [{ label: totalNames.repaid[lang], value: formatAmount(repaid, lang) }] : []),
    ...awardEffects(award, lang),
  ];
  const moved = award.entries.filter(
    (one) => !['commitment', 'validation', 'order', 'void'].includes(one.kind),
  );
  return [
    heading(`${award.beneficiary} · ${award.title}`, 2),
    { kind: 'facts', rows },
    listOr(
      w.noPayment,
      moved.map((one) => entrySaid(one, lang)),
    ),
  ];
}

function findings({ awards, envelopes, reversals, closings, day }: Audit, lang: Lang): PdfBlock[] {
  const w = inLang(auditWords, lang);
  const named = (id: string) => envelopes.find((one) => one.id === id)?.name[lang];
  const late = awards.flatMap((award) =>
    duesOf(award, day)
      .filter((due) => due.stage === 'late')
      .map((due) => {
        const what = `${w[due.what]} ${due.rank || ''}`.trim();
        return `${award.beneficiary} · ${award.title} · ${what}, ${w.dueOn(formatPartialDate(due.day, lang))}`;
      }),
  );
  const reversed = reversals.map((one) => `${named(one.envelopeId)} · ${entrySaid(one, lang)}`);
  const closed = closings.map(
    (one) => `${named(one.envelopeId)} · ${w.through(formatPartialDate(one.through, lang))} (${one.act})`,
  );
  return [
    heading(w.late),
    listOr(w.noLate, late),
    heading(w.reversals),
    listOr(w.noReversal, reversed),
    heading(w.closings),
    listOr(w.noClosing, closed),
    paragraph(w.stillOpen),
  ];
}

/** GET /financements/rapport */
export const showAudit: Screen = async (visit) => {
  const w = inLang(auditWords, visit.lang);
  const look = readLook(visit);
  const audit = await readAudit(visit.ctx, look);
  const { rows, links } = paged(visit, audit.awards, { label: w.whom, size: 20 });
  const { title, subtitle, meta, blocks } = auditDocument(visit, audit, rows);
  const cut = blocks.findIndex((one) => one.kind === 'heading' && one.level === 1 && one.text === w.late);
  return page(visit, {
    title,
    tabs: fundingTabs(visit),
    status: look.status,
    actions: [
      { path: look.to(`${fundingPath}/rapport.pdf`), label: w.pdf, main: true },
      { path: `${fundingPath}/verification`, label: w.verify },
    ],
    body: (
      <>
        <LookForm visit={visit} look={look} position={audit} />
        <h2>{subtitle}</h2>
        {links && <Notice kind="info" text={w.inPages} />}
        <DocumentBlocks blocks={[{ kind: 'facts', rows: meta }, ...blocks.slice(0, cut)]} />
        {links}
        <DocumentBlocks blocks={blocks.slice(cut)} />
      </>
    ),
  });
};

/** GET /financements/rapport.pdf */
export const downloadAudit: Screen = async (visit) => {
  const look = readLook(visit);
  if (look.status !== 200) return refuseLook(look, visit.lang);
  const document = auditDocument(visit, await readAudit(visit.ctx, look));
  const pdf = await renderPdf(document, await programmeLetterhead(visit.ctx));
  return download(pdf, `rapport-financements-${look.day}.pdf`, 'application/pdf');
};

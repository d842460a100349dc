import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount, sumCents } from '#kit/base/money.ts';
import { ok } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { StoredImportSpec } from '#kit/imports/stored-routes.tsx';
import { DataTable } from '#kit/ui/data-table.tsx';
import { ApplicationTable } from '../applications/list.component.tsx';
import { applicationsById } from '../applications/queries.ts';
import { fundingCrumb } from '../core/layout.component.tsx';
import { instrumentNames } from '../core/messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { findEnvelope } from '../ledger/envelopes.queries.ts';
import { holdEnvelopes } from '../ledger/locking.queries.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { envelopePath } from '../model/paths.rules.ts';
import { keepsBooks, manages } from '../model/rights.rules.ts';
import { applyImport, type ImportEvent, undoImport, writeImport } from './actions.ts';
import { awardsTarget, columnNames, pastWords, undoRefusals } from './messages.ts';
import { type PlannedAward, planAwards } from './plan.actions.ts';
import type { ImportSource } from './rules.ts';

/** /financements/enveloppes/:slug/imports */
export const awardsImport: StoredImportSpec<Envelope, ImportSource, PlannedAward, ImportEvent> = {
  table: 'funding.past_import',
  undoHint: pastWords.undoHint,
  owner: (_, envelope) => envelope.id,
  refusals: { ...fundingRefusals, ...undoRefusals },
  words: pastWords,
  load: async (visit) => {
    const envelope = found(await findEnvelope(visit.ctx, visit.params['slug']));
    const hand = actionContextOf(visit);
    if (!keepsBooks(hand) && !manages(hand, envelope)) throw new Stop('FORBIDDEN');
    return envelope;
  },
  path: (envelope) => `${envelopePath(envelope)}/imports`,
  page: ({ lang }, envelope) => ({
    title: pastWords.title[lang],
    kicker: envelope.name[lang],
    lead: pastWords.lead[lang],
    crumbs: [fundingCrumb(lang), { path: envelopePath(envelope), label: envelope.name[lang] }],
  }),
  readSource: (_, envelope) => ok({ envelopeId: envelope.id }),
  owns: (envelope, source) => source.envelopeId === envelope.id,
  target: () => awardsTarget,
  plan: (hand, { place }, file) => planAwards(hand, place, file),
  preview,
  added: async (visit, { added }) => (
    <ApplicationTable
      visit={visit}
      id="aides"
      caption={pastWords.awards[visit.lang]}
      applications={await applicationsById(visit.ctx, added)}
    />
  ),
  write: writeImport,
  lock: (tx, envelope) => holdEnvelopes(tx, [envelope.id]),
  apply: applyImport,
  undo: undoImport,
};

function preview({ lang }: Visit, items: readonly PlannedAward[]): VNode {
  const [w, names] = [inLang(pastWords, lang), inLang(columnNames, lang)];
  const totals = {
    amount: sumCents(items.map((one) => one.cents)),
    limit: sumCents(items.map((one) => one.payment?.cents ?? 0n)),
  };
  return (
    <DataTable
      caption={w.toAdd}
      note={worded(pastWords.totals, totals, lang)}
      rows={items}
      columns={[
        { head: names.beneficiary, cell: (one) => one.beneficiary },
        { head: names.siret, cell: (one) => one.siret ?? '—' },
        { head: names.purpose, cell: (one) => one.purpose },
        { head: names.instrument, cell: (one) => instrumentNames[one.instrument][lang] },
        { head: names.amount, num: true, cell: (one) => formatAmount(one.cents, lang) },
        { head: names.day, cell: (one) => formatPartialDate(one.day, lang) },
        { head: names.paid, num: true, cell: (one) => formatAmount(one.payment?.cents ?? 0n, lang) },
        { head: names.paidOn, cell: ({ payment }) => (payment ? formatPartialDate(payment.day, lang) : '—') },
        { head: names.deMinimis, cell: (one) => (one.isDeMinimis ? w.yes : w.no) },
        { head: names.reference, cell: (one) => one.reference || '—' },
      ]}
    />
  );
}

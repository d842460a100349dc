import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { type Cents, formatAmount } from '#kit/base/money.ts';
import { ok } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { isOffered } from '#kit/context/areas.ts';
import { eachMandate } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { readValues } from '#kit/fields/submitted.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { StoredImportSpec } from '#kit/imports/stored-routes.tsx';
import { DataTable } from '#kit/ui/data-table.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { listOrganisations } from '#people/public.ts';
import { ApplicationTable } from '../applications/list.component.tsx';
import { applicationWords } from '../applications/messages.ts';
import { applicationsById } from '../applications/queries.ts';
import { fundingCrumb } from '../core/layout.component.tsx';
import { instrumentNames, totalNames } from '../core/messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { findEnvelope } from '../ledger/envelopes.queries.ts';
import { holdEnvelopes } from '../ledger/locking.queries.ts';
import type { Application } from '../model/application.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { envelopePath, inBooks } from '../model/paths.rules.ts';
import { keepsBooks, manages } from '../model/rights.rules.ts';
import { proposedYearlyDay } from '../model/yearly-report.rules.ts';
import { applyImport, type ImportEvent, undoImport, writeImport } from './actions.ts';
import { awardsTarget } from './columns.messages.ts';
import { pastWords, undoRefusals } from './messages.ts';
import { planAwards } from './plan.actions.ts';
import { namesTerritory } from './queries.ts';
import { type ImportSource, type Move, type PlannedAward, sumOf } from './rules.ts';

const yearlyField = ask.day(applicationWords.yearlyReportOn, { hint: pastWords.yearlyHint }).optional();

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
  page: ({ ctx, lang }, envelope) => ({
    title: pastWords.title[lang],
    kicker: envelope.name[lang],
    lead: pastWords.lead[lang],
    questions: yearlyField.parts.questions('yearlyReportOn', lang),
    values: { yearlyReportOn: proposedYearlyDay({ instrument: 'equity' }, civilDay(ctx.now())) ?? '' },
    crumbs: [fundingCrumb(lang), { path: envelopePath(envelope), label: envelope.name[lang] }],
  }),
  readSource: async (form, { id: envelopeId }, { ctx, lang }) => {
    const read = await readValues(
      { yearlyReportOn: yearlyField },
      { form, lang, today: civilDay(ctx.now()) },
    );
    if (!read.ok) return read;
    const { yearlyReportOn } = read.value;
    return ok({ envelopeId, followUp: { yearlyReportOn } });
  },
  owns: (envelope, source) => source.envelopeId === envelope.id,
  target: () => awardsTarget,
  plan: (hand, { place, stored }, file) => planAwards(hand, place, file, stored.source),
  preview,
  added: async (visit, { added, state }) => {
    const [id, label] = ['aides', pastWords.awards[visit.lang]];
    const { rows, links } = paged(visit, added, { label, parameter: id, anchor: id, size: 25 });
    const read = await applicationsById(visit.ctx, rows);
    const awards = read.toSorted((a, b) => rows.indexOf(a.id) - rows.indexOf(b.id));
    return (
      <>
        {state === 'applied' && (await territoriesStep(visit, added, awards[0]))}
        <ApplicationTable visit={visit} id={id} caption={label} applications={awards} />
        {links}
      </>
    );
  },
  write: writeImport,
  lock: (tx, envelope) => holdEnvelopes(tx, [envelope.id]),
  apply: applyImport,
  undo: undoImport,
};

/** Only the programme's office confirms the territory of an award. */
async function territoriesStep(
  visit: Visit,
  ids: readonly string[],
  first?: Application,
): Promise<VNode | null> {
  const { ctx, lang, viewer } = visit;
  const path = '/reseau/aides';
  if (!first || !isOffered(ctx, { path }) || !(await namesTerritory(ctx, ids))) return null;
  if (!(await listOrganisations(ctx)).some((one) => one.kind === 'programme_office')) return null;
  return (
    <p>
      {pastWords.territoriesNext[lang]}{' '}
      {eachMandate(viewer).some((one) => one.acting?.role === 'programme_office') && (
        <a href={visit.href(inBooks(path, first.call.envelope.standing))}>
          {pastWords.checkTerritories[lang]}
        </a>
      )}
    </p>
  );
}

/** The totals to check against the file's own, by year of the award and instrument. */
function preview({ lang }: Visit, items: readonly PlannedAward[]): VNode | null {
  if (items.length === 0) return null;
  const w = inLang(pastWords, lang);
  const groups = Map.groupBy(
    items,
    (one) => `${one.day.slice(0, 4)}, ${instrumentNames[one.instrument][lang]}`,
  );
  const rows = [...groups].sort(([a], [b]) => a.localeCompare(b));
  const total = (awards: readonly PlannedAward[], kind: Move['kind']): Cents =>
    sumOf(
      awards.flatMap((one) => one.moves),
      kind,
    );
  const amounts = [
    {
      head: totalNames.committed[lang],
      of: (awards: readonly PlannedAward[]) => total(awards, 'commitment') - total(awards, 'decommitment'),
    },
    { head: totalNames.paid[lang], of: (awards: readonly PlannedAward[]) => total(awards, 'past_payment') },
    ...(total(items, 'repayment') > 0n
      ? [
          {
            head: totalNames.returned[lang],
            of: (awards: readonly PlannedAward[]) => total(awards, 'repayment'),
          },
        ]
      : []),
  ];
  type Group = readonly [string, readonly PlannedAward[]];
  return (
    <DataTable<Group>
      caption={w.totals}
      rows={rows.length > 1 ? [...rows, [w.total, items]] : rows}
      columns={[
        { head: w.group, cell: ([name]) => name },
        { head: w.count, num: true, cell: ([, awards]) => awards.length },
        ...amounts.map(({ head, of }) => ({
          head,
          num: true,
          cell: ([, awards]: Group) => formatAmount(of(awards), lang),
        })),
      ]}
    />
  );
}

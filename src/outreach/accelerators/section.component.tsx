import type { ComponentChildren, JSX } from 'preact';
import { MethodLink } from '#evidence/parts.tsx';
import { publicAward, standings } from '#funding/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { hasArea } from '#kit/context/areas.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import {
  type Actor,
  factKinds,
  factText,
  isClosedOn,
  latestHeadcount,
  totalRaised,
} from '#register/public.ts';
import { cohortLinks, noted } from '../core/display.component.tsx';
import { words } from '../core/messages.ts';
import { raisedText } from '../core/raised.rules.ts';
import { linkedWords } from './linked.messages.ts';
import { acceleratorWords } from './messages.ts';
import { Money } from './money.component.tsx';
import { readAccelerator, readLinkedCompanies, type SupportedCompany } from './queries.ts';
import {
  type AcceleratorLedger,
  eachCompanyOnce,
  listingsBeside,
  type NetworkListing,
  type ReadNetworkSupport,
  type ReportedStartups,
} from './rules.ts';
import { jobsText, listingColumns, StartupOutcomes } from './startups.component.tsx';

const all = { ...words, ...acceleratorWords };

/** On an accelerator's page: the money it received, here or from the office, beside what its companies became. */
export function acceleratorSection(
  readNetwork: ReadNetworkSupport,
): (visit: Visit, actor: Actor) => Promise<ComponentChildren> {
  return async (visit, actor) => {
    const { ctx, viewer } = visit;
    if (actor.kind === 'academic' || actor.kind === 'cluster') return linkedCompanies(visit, actor);
    if (actor.kind !== 'accelerator') return null;
    const {
      ledger,
      companies: elsewhere = [],
      reported = null,
    } = actor.siren ? await readNetwork(ctx, actor.siren) : {};
    const hasLedger = hasArea(ctx, 'funding');
    if (!hasLedger && !ledger && elsewhere.length === 0) return linkedCompanies(visit, actor);
    const { awards, companies } = await readAccelerator(ctx, actor);
    const own =
      hasLedger && awards
        ? [{ office: null, day: civilDay(ctx.now()), awards: awards.map(publicAward) }]
        : [];
    const ledgers = ledger ? [...own, ledger] : own;
    const isEmpty =
      ledgers.every((one) => one.awards.length === 0) && companies.length + elsewhere.length === 0;
    const linked = isEmpty ? await linkedCompanies(visit, actor) : null;
    if (linked || (isEmpty && viewer.personId === null)) return linked;
    return (
      <AcceleratorResults
        visit={visit}
        ledgers={actor.siren ? ledgers : null}
        companies={companies}
        elsewhere={elsewhere}
        reported={reported}
      />
    );
  };
}

async function linkedCompanies(visit: Visit, actor: Actor): Promise<JSX.Element | null> {
  const companies = await readLinkedCompanies(visit.ctx, actor);
  if (companies.length === 0) return null;
  return (
    <section class="stack" aria-labelledby="linked-companies">
      <h2 id="linked-companies">{linkedWords.title[visit.lang]}</h2>
      <Companies visit={visit} companies={companies} showsLinks />
      <p>
        <a href={visit.href(`/acteurs?linkedTo=${actor.slug}`)}>{linkedWords.inDirectory[visit.lang]}</a>
      </p>
      <MethodLink visit={visit} section="origins" />
    </section>
  );
}

function jobsSentence(companies: readonly SupportedCompany[], day: string, lang: Lang): string | null {
  const active = companies.filter(({ actor }) => !isClosedOn(actor.activeUntil, day));
  const known = active.flatMap(({ facts }) => latestHeadcount(facts, day)?.number ?? []);
  const jobs = known.reduce((sum, count) => sum + count, 0);
  return jobs > 0 ? linkedWords.jobs[lang](formatNumber(jobs, lang), known.length, active.length) : null;
}

interface Props {
  readonly visit: Visit;
  /** Null without a SIREN: its awards cannot be looked for. */
  readonly ledgers: readonly AcceleratorLedger[] | null;
  readonly companies: readonly SupportedCompany[];
  readonly reported: ReportedStartups | null;
  readonly elsewhere: readonly NetworkListing[];
}

export function AcceleratorResults({ visit, ledgers, companies, elsewhere, reported }: Props): JSX.Element {
  const w = inLang(all, visit.lang);
  const sirens = new Set(companies.flatMap((one) => one.actor.siren ?? []));
  const others = eachCompanyOnce(listingsBeside(elsewhere, reported?.found ?? [])).filter(
    (one) => !sirens.has(one.siren ?? ''),
  );
  const hasCompanies = companies.length + others.length > 0 || reported !== null;
  const hasMoney = ledgers?.some(({ awards }) => awards.some((one) => one.standing === 'real'));
  const noMoney = ledgers?.some((one) => one.office) ? w.noNationalMoney : w.noMoney;
  return (
    <section class="stack" aria-labelledby="accelerator">
      <h2 id="accelerator">{w.title}</h2>
      {hasCompanies && <p>{w.noCause}</p>}
      {reported && <StartupOutcomes visit={visit} reported={reported} />}
      {!hasMoney && <p class="muted">{ledgers ? noMoney : w.noSiren}</p>}
      {standings.map((standing) =>
        ledgers?.map((ledger) => (
          <Money key={`${standing} ${ledger.office}`} visit={visit} ledger={ledger} standing={standing} />
        )),
      )}
      {companies.length > 0 && <Companies visit={visit} companies={companies} />}
      {others.length > 0 && <NetworkCompanies visit={visit} companies={others} />}
      {!hasCompanies && <p class="muted">{w.noCompany}</p>}
      <MethodLink visit={visit} section="accelerators" />
    </section>
  );
}

function NetworkCompanies({
  visit,
  companies,
}: {
  visit: Visit;
  companies: readonly NetworkListing[];
}): JSX.Element {
  const { lang } = visit;
  const w = inLang(all, lang);
  return (
    <PagedTable
      visit={visit}
      id="reseau"
      caption={w.inNetwork(companies.length)}
      note={w.inNetworkNote}
      rows={companies}
      columns={[
        ...listingColumns(visit),
        {
          head: w.raised,
          num: true,
          cell: ({ raisedCents }) =>
            raisedCents === null ? w.unknown : formatAmount(BigInt(raisedCents), lang),
        },
        { head: w.headcount, num: true, cell: (one) => jobsText(one.jobs, lang) },
      ]}
    />
  );
}

function Companies({
  visit,
  companies,
  showsLinks = false,
}: {
  visit: Visit;
  companies: readonly SupportedCompany[];
  showsLinks?: boolean;
}): JSX.Element {
  const { lang } = visit;
  const w = inLang(all, lang);
  const texts = showsLinks ? linkedWords : all;
  const day = civilDay(visit.ctx.now());
  const known = companies.filter((one) => totalRaised(one.facts, day).euroCents !== null).length;
  const raised = raisedText(
    companies.map((one) => one.facts),
    day,
    lang,
  );
  const selected = companies.filter((one) => one.cohorts.length > 0).length;
  const headcount = ({ facts }: SupportedCompany): string => {
    const fact = latestHeadcount(facts, day);
    return fact?.number == null ? w.unknown : `${factText(fact, lang)} (${fact.date.slice(0, 4)})`;
  };
  // A list of linked companies leaves out what is unknown.
  const shown = (text: string): string =>
    showsLinks && [w.unknown, formatAmount(null, lang)].includes(text) ? '—' : text;
  return (
    <>
      <p>
        {texts.summary[lang](companies.length, known, raised, selected)} {jobsSentence(companies, day, lang)}
      </p>
      <PagedTable
        visit={visit}
        id="entreprises"
        caption={texts.companies[lang]}
        note={worded(texts.companiesNote, { day }, lang)}
        rows={companies}
        columns={[
          {
            head: w.company,
            cell: ({ actor, since }) =>
              noted(
                <a href={visit.href(`/acteurs/${actor.slug}`)}>{actor.name}</a>,
                showsLinks ? null : since && w.since(formatPartialDate(since, lang)),
              ),
          },
          { head: w.raised, cell: (one) => shown(raisedText([one.facts], day, lang)) },
          { head: w.headcount, num: true, cell: (one) => shown(headcount(one)) },
          { head: w.outcome, cell: (one) => shown(outcomeText(one, lang)) },
          { head: w.cohorts, text: true, cell: (one) => cohortLinks(visit, one.cohorts) },
          showsLinks && {
            head: linkedWords.link[lang],
            cell: (one) => one.linkNames.map((name) => name[lang]).join(', '),
          },
        ]}
      />
    </>
  );
}

function outcomeText({ actor, facts }: SupportedCompany, lang: Lang): string {
  const events = [
    ...facts.exit.map(({ kind, date }) => ({ name: kind ? factKinds[kind] : all.exit, date })),
    ...(actor.activeUntil ? [{ name: all.ended, date: actor.activeUntil }] : []),
  ];
  return (
    events.map(({ name, date }) => `${name[lang]} (${date.slice(0, 4)})`).join(', ') || all.unknown[lang]
  );
}

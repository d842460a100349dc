import type { ComponentChildren, JSX } from 'preact';
import { instrumentName } from '#funding/parts.tsx';
import { type Award, applicationPath, type Standing, standings } from '#funding/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { type Actor, factKinds, factText, latestHeadcount, totalOf } from '#register/public.ts';
import { cohortLinks, noted } from '../core/display.component.tsx';
import { words } from '../core/messages.ts';
import { totalsOfAll } from '../core/outcome.rules.ts';
import { raisedText } from '../core/raised.rules.ts';
import { acceleratorWords } from './messages.ts';
import { readAccelerator, type SupportedCompany } from './queries.ts';

const all = { ...words, ...acceleratorWords };

/** On an accelerator's page: the public money it received, beside what its companies became. */
export async function acceleratorSection(visit: Visit, actor: Actor): Promise<ComponentChildren> {
  if (actor.kind !== 'accelerator') return null;
  const w = inLang(all, visit.lang);
  const { awards, companies } = await readAccelerator(visit.ctx, actor);
  if (!awards?.length && companies.length === 0 && visit.viewer.personId === null) return null;
  const of = (standing: Standing): Award[] =>
    (awards ?? []).filter((one) => one.call.envelope.standing === standing);
  return (
    <section class="stack" aria-labelledby="accelerator">
      <h2 id="accelerator">{w.title}</h2>
      {companies.length > 0 && <p>{w.noCause}</p>}
      {of('real').length === 0 && <p class="muted">{awards ? w.noMoney : w.noSiren}</p>}
      {standings.map((standing) => (
        <Money key={standing} visit={visit} caption={w[standing]} awards={of(standing)} />
      ))}
      {companies.length > 0 ? (
        <Companies visit={visit} companies={companies} />
      ) : (
        <p class="muted">{w.noCompany}</p>
      )}
    </section>
  );
}

/** The row null is the total. */
function Money({ visit, caption, awards }: { visit: Visit; caption: string; awards: Award[] }): JSX.Element {
  const { lang } = visit;
  const w = inLang(all, lang);
  const title = (one: Award): ComponentChildren =>
    noted(
      <a href={visit.href(applicationPath(one.id))}>{one.title}</a>,
      `${instrumentName(one.instrument, lang)}, ${formatPartialDate(one.decision.day, lang)}`,
    );
  return (
    <DataTable<Award | null>
      caption={caption}
      note={worded(all.moneyNote, { day: civilDay(visit.ctx.now()) }, lang)}
      rows={awards}
      {...(awards.length > 1 && { total: null })}
      columns={[
        { head: w.project, cell: (one) => (one ? title(one) : w.total) },
        ...(['committed', 'paid'] as const).map((name) => ({
          head: w[name],
          num: true,
          cell: (one: Award | null) => formatAmount(totalsOfAll(one ? [one] : awards)[name], lang),
        })),
      ]}
    />
  );
}

function Companies({
  visit,
  companies,
}: {
  visit: Visit;
  companies: readonly SupportedCompany[];
}): JSX.Element {
  const { lang } = visit;
  const w = inLang(all, lang);
  const day = civilDay(visit.ctx.now());
  const known = companies.filter((one) => totalOf(one.facts.round).euroCents !== null).length;
  const raised = raisedText(
    companies.flatMap((one) => one.facts.round),
    lang,
  );
  const selected = companies.filter((one) => one.cohorts.length > 0).length;
  const headcount = ({ facts }: SupportedCompany): string => {
    const fact = latestHeadcount(facts, day);
    return fact?.number == null ? w.unknown : `${factText(fact, lang)} (${fact.date.slice(0, 4)})`;
  };
  return (
    <>
      <p>{w.summary(companies.length, known, raised, selected)}</p>
      <PagedTable
        visit={visit}
        id="entreprises"
        caption={w.companies}
        note={worded(all.companiesNote, { day }, lang)}
        rows={companies}
        columns={[
          {
            head: w.company,
            cell: ({ actor, since }) =>
              noted(
                <a href={visit.href(`/acteurs/${actor.slug}`)}>{actor.name}</a>,
                since && w.since(formatPartialDate(since, lang)),
              ),
          },
          { head: w.raised, cell: (one) => raisedText(one.facts.round, lang) },
          { head: w.headcount, num: true, cell: headcount },
          { head: w.outcome, cell: (one) => outcomeText(one, lang) },
          { head: w.cohorts, text: true, cell: (one) => cohortLinks(visit, one.cohorts) },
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

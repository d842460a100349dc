import type { VNode } from 'preact';
import { inLang, untranslated } from '#kit/base/i18n.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { labelHolder } from '#label/public.ts';
import { ownSites } from '#people/public.ts';
import { holderPath } from '#proof/public.ts';
import { FigureLink } from '../members/figure.component.tsx';
import { networkPath, siteLink, yearOf } from '../model/member.rules.ts';
import { measureName, networkWords, valueText } from '../model/messages.ts';
import { totalsUpTo } from '../model/series.rules.ts';
import type { Total } from '../model/summary.rules.ts';
import { figuresFor, shownTotals, wholeTotals, withJobsFrom } from '../model/totals.rules.ts';
import { membersIn } from '../national/network.rules.ts';
import { readNetwork } from '../national/queries.ts';
import { shownMeasures } from '../national/table.component.tsx';
import { ownSummary, summaryTotals } from '../summary/queries.ts';
import { connectionSection, mayConnect } from './forms.page.tsx';
import { territoryWords } from './messages.ts';
import { findOffice } from './queries.ts';
import { awaitsCredential, type Medians, type Office } from './rules.ts';

function LabelCheck({ visit: { lang }, office }: { visit: Visit; office: Office }): VNode | null {
  const w = inLang(territoryWords, lang);
  const { label, name } = office.content;
  if (!label) return null;
  if (awaitsCredential(office)) return <Notice kind="info" text={w.credentialToCome} />;
  return (
    <Notice
      kind={label.isValid ? 'info' : 'warning'}
      title={label.isValid ? w.labelChecked : w.labelUnchecked}
    >
      <p>
        <strong lang={untranslated(label.title, lang)}>{label.title[lang]}</strong>.{' '}
        {label.isValid ? w.checkedWith(name, formatDay(office.readAt, lang)) : w.notInForce}{' '}
        {label.isValid && (
          <a href={siteLink(office.url, holderPath(labelHolder(label.slug)), lang)}>{w.credential}</a>
        )}
      </p>
    </Notice>
  );
}

interface Compared {
  readonly medians: Medians;
  readonly totals: readonly Total[];
  /** The address below which the territory's figures have their pages. */
  readonly url: string | null;
}

/** With the office that it follows, or else with this site's own network. Null when there is neither. */
async function comparedOf({ ctx, site }: Visit, office: Office | undefined): Promise<Compared | null> {
  const { territory } = ctx;
  if (!territory) return null;
  const network = office ? null : await readNetwork(ctx);
  const local = network &&
    membersIn(network).length > 0 && {
      raisedYear: network.years.raised,
      totals: network.directoryTotals,
      territoryTotals: network.totals,
    };
  const medians = office?.content ?? local;
  if (!medians) return null;
  const year = yearOf(civilDay(ctx.now()));
  // A team that applied here may keep its directory on another site.
  const linked = network?.territories.find((one) => one.label?.organisationId === territory.id)?.member;
  if (linked?.content && linked.kind !== 'hosted')
    return { medians, totals: totalsUpTo(linked, shownTotals(linked.content), year), url: linked.url };
  if ((await ownSites(ctx)).has(territory.id)) return null;
  // An office of an earlier release gives the medians of whole directories.
  const select = medians.territoryTotals ? shownTotals : wholeTotals;
  const totals = withJobsFrom(select(summaryTotals(await ownSummary({ ...ctx, territory }, site))), year);
  return { medians, totals, url: scopedPath('territory', territory, '/').replace(/\/$/, '') };
}

function Comparison({ visit: { ctx, lang }, compared }: { visit: Visit; compared: Compared }): VNode {
  const w = inLang(territoryWords, lang);
  const { raisedYear, territoryTotals: totals = compared.medians.totals } = compared.medians;
  const own = figuresFor(compared.totals, { latest: yearOf(civilDay(ctx.now())), raised: raisedYear });
  const median = (measure: (typeof shownMeasures)[number]): VNode | string => {
    const value = totals[measure].median;
    return value === null ? (
      <span class="unknown">{networkWords.unknown[lang]}</span>
    ) : (
      valueText(measure, value, lang)
    );
  };
  return (
    <DataTable
      caption={w.caption}
      note={w.medianNote}
      rows={shownMeasures}
      columns={[
        { head: w.figure, cell: (measure) => measureName(measure, raisedYear, lang) },
        {
          head: w.own,
          num: true,
          cell: (measure) => <FigureLink lang={lang} url={compared.url} total={own[measure]} />,
        },
        { head: w.median, num: true, cell: median },
        { head: w.among, num: true, cell: (measure) => totals[measure].territories },
      ]}
    />
  );
}

/** GET /territoire/reseau: the territory beside the network's median, and its label as checked. */
export const showOwnNetwork: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(territoryWords, lang);
  const office = await findOffice(ctx, ctx.territory?.id);
  const compared = await comparedOf(visit, office);
  const hasOwnSite = !compared && (await ownSites(ctx)).has(ctx.territory?.id ?? '');
  return page(visit, {
    title: w.title,
    description: w.lead,
    heading: { lead: compared ? w.lead : hasOwnSite ? w.keptElsewhere : w.none },
    body: (
      <>
        {office && <LabelCheck visit={visit} office={office} />}
        {compared && <Comparison visit={visit} compared={compared} />}
        {compared && (
          <p>
            {office && `${w.readOn(office.content.name, formatDay(office.readAt, lang))} `}
            <a href={siteLink(office?.url ?? '', networkPath, lang)}>{w.open}</a>
          </p>
        )}
        {mayConnect(visit) && (await connectionSection(visit))}
      </>
    ),
  });
};

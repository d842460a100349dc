import type { JSX } from 'preact';
import { type Cohort, cohortPath, findCohort, listCohorts } from '#champions/public.ts';
import { DocumentBlocks } from '#council/parts.tsx';
import { addressIn, inLang, type Lang, languages, type Said, untranslated } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatSiren } from '#kit/base/siren.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { download } from '#kit/http/answers.ts';
import { worded } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { LabelMention, Screen, Visit } from '#kit/http/visit.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { page } from '#kit/ui/page.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { letterheadOf, ownSites, programmeLetterhead } from '#people/public.ts';
import {
  ageDetail,
  asMinimum,
  type DirectoryMeasure,
  figureSaid,
  type HeadlineType,
  kindOf,
  latestWords,
  lowerBoundWords,
  perimeterName,
  periodSaid,
  sectorsOf,
  summaryIn,
  sumSaid,
  territoryWords,
  townSide,
} from '#register/public.ts';
import { missionPath, outreachPermissions, pressPath } from '../core/access.rules.ts';
import { missionCrumbs, whereAndWhen } from '../core/display.component.tsx';
import { words } from '../core/messages.ts';
import { delegatesOf } from '../core/model.rules.ts';
import { raisedText } from '../core/raised.rules.ts';
import { pressSettingsWords } from '../press/messages.ts';
import type { PressSettings } from '../press/queries.ts';
import { missionWords, pressWords } from './messages.ts';
import {
  type NetworkPress,
  networkPortrait,
  readNetworkPress,
  withEveryMember,
} from './network-press.component.ts';
import {
  cohortPortraitsMax,
  findMission,
  listTerritories,
  type PressFacts,
  readPressFacts,
} from './queries.ts';

const all = { ...words, ...missionWords, ...pressWords };
const heading = (level: 1 | 2, text: string): PdfBlock => ({ kind: 'heading', level, text });
const said = (text: string | null, lang?: Lang): PdfBlock[] =>
  text ? [{ kind: 'paragraph', text, lang }] : [];
const readIn = (text: string, day: string | null, lang: Lang) =>
  day ? worded(all.read, { text, day }, lang) : text;
const facts = (rows: readonly (readonly [string, string | null])[]): PdfBlock => ({
  kind: 'facts',
  rows: rows.flatMap(([label, value]) => (value ? [{ label, value }] : [])),
});

/** In the reader's language, else in the other one, marked as such. */
function withFallback(summary: Said<string | null>, lang: Lang): PdfBlock[] {
  const shown = summaryIn({ summary }, lang);
  return said(shown?.text ?? null, shown?.lang === lang ? undefined : shown?.lang);
}

function introductionBlocks({ introFr, introEn, name, email, phone }: PressSettings, lang: Lang): PdfBlock[] {
  const w = inLang(pressSettingsWords, lang);
  const contact = [
    heading(1, w.contact),
    facts([
      [w.name, name],
      [w.email, email],
      [w.phone, phone],
    ]),
  ];
  return [...withFallback({ fr: introFr || null, en: introEn || null }, lang), ...(email ? contact : [])];
}

const noNetwork: NetworkPress = { figures: null, companies: [] };

/** A cohort's companies are in its own order, wherever they are listed. */
function everyPortrait(
  visit: Visit,
  { mission, cohort, portraits }: PressFacts,
  { companies }: NetworkPress,
): PdfBlock[] {
  const here = cohort || companies.length === 0 ? portraits : [];
  const bySlug = new Map([
    ...here.map((one) => [one.actor.slug, portraitBlocks(visit, one)] as const),
    ...companies.map((one) => [one.slug, networkPortrait(visit, one)] as const),
  ]);
  const withoutProfile = mission ? delegatesOf(mission).filter((one) => !one.actor) : [];
  return [
    ...(cohort ? cohort.members.flatMap((one) => bySlug.get(one.slug) ?? []) : [...bySlug.values()].flat()),
    ...withoutProfile.flatMap(({ name, siren }) => [
      heading(2, name),
      facts([['SIREN', siren && formatSiren(siren)]]),
    ]),
  ];
}

/** The one document behind the page and the PDF. */
export function pressDocument(
  visit: Visit,
  known: PressFacts,
  territoryName?: string,
  network = noNetwork,
  label?: LabelMention | null,
): PdfDocument {
  const { lang } = visit;
  const { mission, cohort } = known;
  const w = inLang(all, lang);
  const at = visit.ctx.now();
  const territory = network.figures
    ? [
        heading(1, w.networkFigures),
        ...network.figures,
        facts([[w.source, visit.site.publicUrl + visit.href('/reseau')]]),
      ]
    : territoryBlocks(known, civilDay(at), lang, territoryName);
  const portraits = everyPortrait(visit, known, network);
  const chosen = network.companies.length > 0 ? w.networkChosen : w.chosen;
  const introduction = [
    ...said(label ? `${label.text[lang]} ${label.url}` : null),
    ...introductionBlocks(known.settings, lang),
  ];
  const subtitle = mission?.name ?? cohort?.title ?? (network.figures ? all.network : all.territory);
  const warnings = mission?.standing === 'rehearsal' ? [w.rehearsal] : [];
  return {
    standard: 'ua-1',
    lang,
    at,
    colour: visit.site.identity.colour,
    title: w.title,
    subtitle: subtitle[lang],
    subtitleLang: untranslated(subtitle, lang),
    meta: [],
    footer: [...warnings, worded(all.drawn, { day: civilDay(at) }, lang)].join(' '),
    blocks: mission
      ? [
          ...warnings.map((text): PdfBlock => ({ kind: 'note', text })),
          ...said(whereAndWhen(mission, lang)),
          heading(1, w.delegation),
          ...(portraits.length > 0 ? portraits : said(w.nobody)),
          ...introduction,
          ...territory,
        ]
      : cohort
        ? [
            ...introduction,
            heading(1, w.companies),
            ...said(
              w.ofCohort(
                known.portraits.length + network.companies.length,
                cohort.selected,
                cohort.owner.name,
                formatPartialDate(cohort.asOf, lang),
              ),
            ),
            facts([
              [
                cohort.callPath ? w.cohortCall : w.cohortRules,
                visit.site.publicUrl + visit.href(cohortPath(cohort)),
              ],
            ]),
            ...portraits,
            ...territory,
          ]
        : [
            ...introduction,
            ...territory,
            ...(portraits.length > 0 ? [heading(1, w.portraits), ...said(chosen)] : []),
            ...portraits,
          ],
  };
}

function companyBlocks(
  { companies, withoutTown, perimeter }: DirectoryMeasure,
  day: string,
  lang: Lang,
): PdfBlock[] {
  const w = inLang(territoryWords, lang);
  if (companies.length === 0) return [];
  const count = [formatNumber(companies.length, lang), withoutTown > 0 && w.withoutTown(withoutTown)];
  return [
    heading(2, w.companies),
    ...said(w.companiesDefinition),
    facts([
      [formatPartialDate(day, lang), count.filter(Boolean).join(', ')],
      [all.perimeter[lang], perimeterName(perimeter)[lang]],
    ]),
  ];
}

function companyCoverage(
  type: HeadlineType,
  known: number,
  { companies }: DirectoryMeasure,
  lang: Lang,
): string {
  const count = formatNumber(Math.max(known, companies.length), lang);
  return `${all.overCompanies[lang](known, count)} ${territoryWords[type][lang]}`;
}

/** What the territory means by a headcount. */
function ownDefinition(headcount: PressFacts['headcount'], lang: Lang): PdfBlock[] {
  if (!headcount) return [];
  const { name, definition } = headcount;
  return said(`${name[lang]} — ${definition[lang]}`, untranslated(definition, lang));
}

function territoryBlocks(
  { counts, kindCounts, totals, measured, headcount }: PressFacts,
  day: string,
  lang: Lang,
  name?: string,
): PdfBlock[] {
  const w = inLang(all, lang);
  const listed = formatNumber(counts.total, lang);
  const communes = counts.facets.commune
    .filter((one) => townSide({ communeCode: one.value }, measured.perimeter) === 'inside')
    .toSorted((a, b) => b.count - a.count)
    .flatMap(({ label, count }) => (label ? [`${label[lang]} (${formatNumber(count, lang)})`] : []));
  const rows = kindCounts.map(({ name, count }) => [name[lang], formatNumber(count, lang)]);
  return [
    heading(1, w.figures),
    ...(name ? [facts([[w.perimeter, name]])] : []),
    ...said(worded(all.counted, { day, text: listed }, lang)),
    ...said(communes.length > 0 ? worded(all.where, { text: communes.slice(0, 4).join(', ') }, lang) : null),
    ...(rows.length > 0
      ? [{ kind: 'table', caption: w.byKind, head: [w.kind, w.number], rows } as const]
      : []),
    ...companyBlocks(measured, day, lang),
    ...totals.flatMap(({ indicator, total, latest: known, isHeadline }) => [
      {
        kind: 'heading',
        level: 2,
        text: indicator.name[lang],
        lang: untranslated(indicator.name, lang),
      } as const,
      ...said(isHeadline ? null : w.partial),
      ...said(indicator.definition[lang], untranslated(indicator.definition, lang)),
      ...(indicator.type === 'headcount' ? ownDefinition(headcount, lang) : []),
      facts([
        [
          known && known.ages.length > 1
            ? latestWords.name[lang]
            : periodSaid(indicator.kind, String(known?.ages[0]?.year ?? total.year), lang),
          asMinimum(sumSaid(total.sum, indicator, lang), total, lang),
        ],
        [
          w.perimeter,
          indicator.type === null
            ? w.over(total.known, listed)
            : companyCoverage(indicator.type, total.known, measured, lang),
        ],
        [w.source, readIn(total.sources.join(' · '), total.readOn, lang)],
      ]),
      ...said(known && known.ages.length > 1 ? ageDetail(known, lang) : null),
      ...said(total.inBrackets ? lowerBoundWords.rule[lang] : null),
      ...said(total.contested > 0 ? w.contested : null),
    ]),
  ];
}

function portraitBlocks(
  visit: Visit,
  { actor, figures, cohorts, rounds, raised }: PressFacts['portraits'][number],
): PdfBlock[] {
  const { lang } = visit;
  const w = inLang(all, lang);
  // The last year of each indicator, rivals included.
  const items = figures.flatMap(({ indicator, years }) =>
    (years[0]?.figures ?? []).map(({ period, content, source, readOn }) =>
      [
        `${indicator.name[lang]}, ${periodSaid(indicator.kind, period, lang)}`,
        figureSaid(content, indicator, lang),
        readIn(source.publisher, readOn, lang),
      ].join(' — '),
    ),
  );
  const amount = raised.stated ? formatAmount(raised.quantity, lang) : raisedText(rounds, lang);
  const cited = raised.stated ? [raised.stated, ...rounds] : rounds;
  const roundSources = [...new Set(cited.map((one) => one.source.publisher))];
  return [
    heading(2, actor.name),
    ...withFallback(actor.summary, lang),
    facts([
      [w.kind, [kindOf(actor).name[lang], actor.commune].filter(Boolean).join(', ')],
      [
        w.domains,
        sectorsOf(actor)
          .map((one) => one.name[lang])
          .join(', '),
      ],
      [w.cohorts, cohorts.map((one) => one.title[lang]).join(', ')],
      [w.raised, cited.length > 0 ? `${amount} — ${roundSources.join(', ')}` : null],
      [w.until, actor.activeUntil && formatPartialDate(actor.activeUntil, lang)],
      [w.website, actor.website],
      [w.profile, visit.site.publicUrl + visit.href(`/acteurs/${actor.slug}`)],
      [w.source, readIn(actor.source.publisher, actor.source.consulted, lang)],
    ]),
    ...(items.length > 0 ? [{ kind: 'list', items } as const] : []),
  ];
}

async function load(visit: Visit) {
  const { slug } = visit.params;
  const mission = slug === undefined ? null : found(await findMission(visit.ctx, slug));
  const territories = await listTerritories(visit.ctx);
  const { searchParams } = visit.url;
  const named = mission ? null : searchParams.get('cohorte');
  const cohort = named ? await withEveryMember(visit, found(await findCohort(visit.ctx, named))) : null;
  const picked = cohort ? searchParams.getAll('entreprise') : [];
  const asked = searchParams.get('territoire');
  const own = visit.path.startsWith(pressPath) ? visit.ctx.territory : null;
  const territory = asked
    ? found(territories.find((one) => one.slug === asked))
    : (territories.find((one) => one.id === (own?.id ?? mission?.owner?.id ?? cohort?.owner.id)) ??
      territories.find((one) => one.main));
  const scoped = { ...visit.ctx, ...(territory && { territory }) };
  const choice = cohort && { cohort, picked };
  const facts = await readPressFacts(scoped, mission, choice);
  const isNational = !asked && !own && !mission?.owner && cohort?.owner.kind !== 'territory';
  const network = await readNetworkPress(visit, { isNational, isMission: mission !== null, choice });
  const presented = network.figures ? undefined : territory;
  const moved = await ownSites(visit.ctx);
  const query = new URLSearchParams([
    ...(asked ? [['territoire', asked]] : []),
    ...(cohort ? [['cohorte', cohort.slug], ...picked.map((slug) => ['entreprise', slug])] : []),
  ]);
  return {
    mission,
    facts,
    territory,
    issuerId: mission ? mission.owner?.id : (cohort?.owner.id ?? presented?.id),
    kit: pressDocument(
      visit,
      facts,
      territory?.name,
      network,
      presented && (await visit.site.labelMention?.(visit.ctx, presented.id)),
    ),
    shown: [...facts.portraits.map((one) => one.actor), ...network.companies].map((one) => one.slug),
    query: query.size > 0 ? `?${query}` : '',
    others: own || mission?.owner ? [] : territories.filter((one) => one !== presented && !moved.has(one.id)),
    cohorts: mission ? [] : await listCohorts(scoped),
  };
}

interface PickerProps {
  readonly visit: Visit;
  readonly cohorts: readonly Cohort[];
  readonly facts: PressFacts;
  /** The slugs of the companies that are presented. */
  readonly shown: readonly string[];
}

function CohortPicker({ visit, cohorts, facts: { cohort }, shown }: PickerProps): JSX.Element {
  const w = inLang(all, visit.lang);
  const { rows, links } = paged(visit, cohort?.members ?? [], { label: w.companies, size: 150 });
  const elsewhere = shown.filter(
    (slug) => visit.url.searchParams.has('entreprise', slug) && !rows.some((one) => one.slug === slug),
  );
  return (
    <>
      {cohorts.length > 0 && (
        <details class="no-print">
          <summary>{w.presentCohort}</summary>
          <ul class="stack" data-gap="small">
            {cohorts.map(({ slug, title }) => (
              <li key={slug}>
                <a href={visit.href(`${visit.path}?cohorte=${slug}`)}>{title[visit.lang]}</a>
              </li>
            ))}
          </ul>
        </details>
      )}
      {cohort && rows.length > 0 && (
        <details class="no-print" open={visit.url.searchParams.has('page')}>
          <summary>{w.pickCompanies}</summary>
          <form class="form" method="get" action={visit.href(visit.path)}>
            <input type="hidden" name="cohorte" value={cohort.slug} />
            {elsewhere.map((slug) => (
              <input key={slug} type="hidden" name="entreprise" value={slug} />
            ))}
            <fieldset>
              <legend>{w.companies}</legend>
              <p class="field-hint">{w.atMost(cohortPortraitsMax)}</p>
              {rows.map(({ slug, name }) => (
                <div key={slug} class="choice">
                  <input
                    id={`pick-${slug}`}
                    type="checkbox"
                    name="entreprise"
                    value={slug}
                    checked={shown.includes(slug)}
                  />
                  <label for={`pick-${slug}`}>{name}</label>
                </div>
              ))}
            </fieldset>
            {links}
            <div class="form-actions">
              <button type="submit" class="button">
                {w.present}
              </button>
            </div>
          </form>
        </details>
      )}
    </>
  );
}

export const showPressKit: Screen = async (visit) => {
  const { lang } = visit;
  const { mission, kit, query, others, cohorts, facts, territory, shown } = await load(visit);
  const mayEdit = territory && mayWithAny(visit.viewer, outreachPermissions, 'press.edit', territory.id);
  return page(visit, {
    title: kit.title,
    heading: { lead: kit.footer },
    ...(mission && {
      crumbs: missionCrumbs(lang, mission, { path: missionPath(mission), label: mission.name[lang] }),
    }),
    actions: [
      mayEdit && {
        path: scopedPath('territory', territory, `${pressPath}/modifier`),
        label: pressSettingsWords.edit[lang],
      },
    ],
    notice: mayEdit &&
      visit.url.searchParams.has('enregistre') && { kind: 'success', text: pressSettingsWords.saved[lang] },
    body: (
      <>
        <p class="row no-print">
          {languages.map((one) => (
            <a
              key={one}
              class="button"
              data-kind="secondary"
              lang={one}
              href={addressIn(one, scopedPath('territory', visit.ctx.territory, `${visit.path}.pdf${query}`))}
            >
              {pressWords.download[one]}
            </a>
          ))}
        </p>
        {others.length > 0 && (
          <details class="no-print">
            <summary>{pressWords.otherTerritories[lang]}</summary>
            <ul class="stack" data-gap="small">
              {others.map(({ slug, name }) => (
                <li key={slug}>
                  <a href={visit.href(`${visit.path}?territoire=${slug}`)}>{name}</a>
                </li>
              ))}
            </ul>
          </details>
        )}
        <CohortPicker visit={visit} cohorts={cohorts} facts={facts} shown={shown} />
        <h2>{kit.subtitle}</h2>
        <div class="prose">
          <DocumentBlocks blocks={kit.blocks} />
        </div>
      </>
    ),
  });
};

export const showPressKitPdf: Screen = async (visit) => {
  const { kit, issuerId } = await load(visit);
  const letterhead = await (issuerId ? letterheadOf(visit.ctx, issuerId) : programmeLetterhead(visit.ctx));
  return download(
    await renderPdf(kit, letterhead),
    `${slugOf(`${kit.title} ${kit.subtitle}`)}.pdf`,
    'application/pdf',
  );
};

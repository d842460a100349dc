import type { VNode } from 'preact';
import { findCohort, listCohorts } from '#champions/public.ts';
import { DocumentBlocks } from '#council/parts.tsx';
import { MethodLink } from '#evidence/parts.tsx';
import type { MethodSection } from '#evidence/public.ts';
import { withAnyMandate } from '#funding/public.ts';
import { addressIn, inLang, languages } from '#kit/base/i18n.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { download } from '#kit/http/answers.ts';
import { worded } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderHandout } from '#kit/pdf/handout.ts';
import { NoteList } from '#kit/ui/block.tsx';
import { Fold } from '#kit/ui/fold.tsx';
import { page } from '#kit/ui/page.tsx';
import { ownSites, programmeLetterhead } from '#people/public.ts';
import { headlineFigures, LargeFigures, RoundsDownloads } from '#register/parts.tsx';
import { brochureLetterhead, noteText } from '#register/public.ts';
import { missionPath, outreachPermissions, pressPath, runsMission } from '../core/access.rules.ts';
import { missionCrumbs } from '../core/display.component.tsx';
import type { Mission } from '../core/model.rules.ts';
import { checksNotice } from '../missions/checks.page.tsx';
import { readDelegateCards } from '../missions/delegation.queries.ts';
import { pressWords } from '../missions/messages.ts';
import { missionPreview } from '../missions/mission.page.tsx';
import { findMission, listTerritories } from '../missions/queries.ts';
import { missionFigures } from '../missions/result-figures.component.ts';
import { pressSettingsWords } from '../press/messages.ts';
import { all } from './blocks.component.ts';
import {
  delegationName,
  introductionBlocks,
  type PressKit,
  sourceBlocks,
  territoryIntroduction,
} from './document.component.ts';
import { missionPressDocument } from './mission-document.page.ts';
import { readNetworkPress, withEveryMember } from './network.component.ts';
import { CohortPicker } from './picker.component.tsx';
import { cohortChoice, readPressFacts, recentMission } from './queries.ts';
import { PressCompanies, PressContact, PressFindings, RecentMission } from './summary.component.tsx';
import { pressDocument } from './territory-document.page.ts';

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
  const choice = cohort && (await cohortChoice(visit.ctx, cohort, picked));
  const facts = await readPressFacts(scoped, mission, choice);
  const isNational = !asked && !own && !mission?.owner && cohort?.owner.kind !== 'territory';
  const network = await readNetworkPress(visit, { isNational, isMission: mission !== null, choice });
  const presented = network.figures ? undefined : territory;
  const moved = await ownSites(visit.ctx);
  const query = new URLSearchParams([
    ...(asked ? [['territoire', asked]] : []),
    ...(cohort ? [['cohorte', cohort.slug], ...picked.map((slug) => ['entreprise', slug])] : []),
  ]);
  const href = (path: string): string => addressIn(visit.lang, scopedPath('territory', territory, path));
  const ofMission =
    mission &&
    missionFigures(mission, civilDay(visit.ctx.now()), visit.lang, visit.href(missionPath(mission)));
  const kit: PressKit = {
    recent: mission || cohort ? null : await recentMission(visit.ctx, isNational, presented?.id),
    visit,
    known: facts,
    network,
    territoryName: territory?.name,
    label: presented && (await visit.site.labelMention?.(visit.ctx, presented.id)),
    figures:
      ofMission ??
      (network.figures
        ? network.figures
            .flatMap((block) => (block.kind === 'figures' ? block.items : []))
            .slice(0, 4)
            .map((one) => ({ ...one, href: visit.href('/reseau') }))
        : await headlineFigures({ ...visit, ctx: scoped, href })),
  };
  return {
    mission,
    facts,
    territory,
    scoped,
    href,
    issuerId: mission
      ? (mission.owner?.id ?? mission.holderId ?? undefined)
      : (cohort?.owner.id ?? presented?.id),
    kit,
    shown: [...facts.portraits.map((one) => one.actor), ...network.companies].map((one) => one.slug),
    query: query.size > 0 ? `?${query}` : '',
    others: own || mission?.owner ? [] : territories.filter((one) => one !== presented && !moved.has(one.id)),
    cohorts: mission ? [] : await listCohorts(scoped),
  };
}

function Downloads({ visit, query }: { visit: Visit; query: string }): VNode {
  const { name, logo } = visit.site.identity;
  const path = scopedPath('territory', visit.ctx.territory, `${visit.path}.pdf${query}`);
  return (
    <p class="row no-print">
      {languages.map((one) => (
        <a key={one} class="button" data-kind="secondary" lang={one} href={addressIn(one, path)}>
          {pressWords.download[one]}
        </a>
      ))}
      {logo && (
        <a class="button" data-kind="secondary" href={logo} download={`logo-${slugOf(name)}`}>
          {pressWords.logo[visit.lang]}, {name}
        </a>
      )}
    </p>
  );
}

function methodSectionOf({ known, network }: PressKit): MethodSection {
  if (known.mission) return 'missions';
  return network.figures ? 'network' : 'territory';
}

async function teamChecks(visit: Visit, mission: Mission): Promise<VNode | null> {
  if (!withAnyMandate(actionContextOf(visit), (context) => runsMission(context, mission))) return null;
  return checksNotice({ visit, mission, cards: await readDelegateCards(visit.ctx, mission) });
}

export const showPressKit: Screen = async (visit) => {
  const { lang } = visit;
  const { mission, kit, query, others, cohorts, facts, territory, shown, href } = await load(visit);
  const mayEdit = territory && mayWithAny(visit.viewer, outreachPermissions, 'press.edit', territory.id);
  const w = inLang(all, lang);
  const subject = mission ? delegationName(kit, mission) : facts.cohort?.title[lang];
  return page(visit, {
    title: mission ? `${w.title} · ${mission.name[lang]}` : w.title,
    ...(mission && missionPreview(visit, mission)),
    heading: { kicker: subject ?? (kit.network.figures ? w.network : territory?.name) },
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
        {mission && (await teamChecks(visit, mission))}
        <div class="lead">
          <DocumentBlocks blocks={introductionBlocks(kit)} />
        </div>
        <LargeFigures lang={lang} figures={kit.figures} />
        <MethodLink visit={visit} section={methodSectionOf(kit)} />
        <PressContact kit={kit} />
        <Downloads visit={visit} query={query} />
        {facts.roundsYear && !kit.network.figures && (
          <RoundsDownloads visit={{ lang, href }} year={facts.roundsYear} />
        )}
        <PressFindings kit={kit} />
        <RecentMission kit={kit} />
        <PressCompanies kit={kit} />
        {mission && <DocumentBlocks blocks={territoryIntroduction(kit)} />}
        {facts.findings.length > 0 && !kit.network.figures && (
          <NoteList notes={facts.findings.map((one) => noteText(one, lang))} />
        )}
        <Fold title={<h2>{w.sources}</h2>}>
          <p>{worded(all.drawn, { day: civilDay(visit.ctx.now()) }, lang)}</p>
          <div class="prose">
            <DocumentBlocks blocks={sourceBlocks(kit)} />
          </div>
        </Fold>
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
      </>
    ),
  });
};

export const showPressKitPdf: Screen = async (visit) => {
  const { kit, issuerId, mission, scoped } = await load(visit);
  const document = mission ? await missionPressDocument(kit, mission) : await pressDocument(kit, scoped);
  const letterhead = await (issuerId ? brochureLetterhead(visit, issuerId) : programmeLetterhead(visit.ctx));
  return download(
    await renderHandout(document, letterhead),
    `${slugOf(`${all.title[visit.lang]} ${mission ? document.title : document.subtitle}`)}.pdf`,
    'application/pdf',
  );
};

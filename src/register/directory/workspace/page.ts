import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { noneIfMemoryShort } from '#kit/base/memory-room.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { SourceWithCards } from '#kit/http/home-cards.ts';
import type { Visit } from '#kit/http/visit.ts';
import {
  type ChangeKind,
  groupedTab,
  type KeyFigure,
  rareTab,
  setting,
  shortcut,
  type Task,
  type Tool,
  tab,
} from '#kit/http/workspace.ts';
import { sections } from '#kit/http/workspace-sections.ts';
import { mailingsPath, newsMailPath, ownMailPath } from '#kit/lists/list.ts';
import { listWords } from '#kit/lists/messages.ts';
import { readAddressQuestions } from '#people/public.ts';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import { overviewWords } from '#register/actors/company-facts/messages.ts';
import { countingPath } from '#register/actors/core/counting.rules.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { settingsWords } from '#register/actors/core/settings.messages.ts';
import { mergeAccessWords } from '#register/actors/duplicates/access.messages.ts';
import { countMatchesToReview } from '#register/actors/matching/queue.queries.ts';
import { countStale } from '#register/actors/updates/review.queries.ts';
import { companySettingsPath, duesSettingsPath } from '#register/community/companies/settings.rules.ts';
import { addressQuestionWords } from '#register/community/contacts/address-questions.messages.ts';
import { addressQuestionsPath, personsPath } from '#register/community/contacts/paths.rules.ts';
import { membersPath } from '#register/community/memberships/rules.ts';
import { subscribeSettingsWords } from '#register/community/subscribers/messages.ts';
import { subscribeSettingsPath } from '#register/community/subscribers/rules.ts';
import { accessReviewPath } from '#register/for-companies/access/merge.page.ts';
import { readUnreviewedAccess } from '#register/for-companies/access/merge.queries.ts';
import { introductionWords } from '#register/for-companies/introductions/messages.ts';
import { queuePath as introductionsPath } from '#register/for-companies/introductions/rules.ts';
import {
  introductionFigures,
  introductionTasks,
} from '#register/for-companies/introductions/workspace.component.ts';
import { companySettingsWords } from '#register/for-companies/own-page/settings.messages.ts';
import { campaignWords } from '#register/for-companies/survey/messages.ts';
import { findingsPath } from '#register/imports/discovery/finding.rules.ts';
import { searchWords } from '#register/imports/discovery/messages.ts';
import { findingsPath as keptFindingsPath } from '#register/observatory/findings/kept.rules.ts';
import { findingWords } from '#register/observatory/findings/messages.ts';
import { checkedFindings, hasFewActors } from '#register/observatory/findings/queries.ts';
import { mapSettingsWords } from '#register/observatory/settings/map.messages.ts';
import { summariesPath } from '#register/observatory/settings/summaries-path.rules.ts';
import { taxonomyWords } from '#register/observatory/settings/taxonomy.messages.ts';
import { translationsPath, translationWords } from '#register/observatory/settings/translations.messages.ts';
import { untranslatedNames } from '#register/observatory/settings/translations.queries.ts';
import { columnWords } from '#register/team-table/columns/messages.ts';
import { countDoubts } from '#register/team-table/counting/doubts.queries.ts';
import { doubtsPath } from '#register/team-table/counting/list.page.tsx';
import { countingWords } from '#register/team-table/counting/messages.ts';
import { exposureWords } from '#register/team-table/exposures/messages.ts';
import { exposuresPath } from '#register/team-table/exposures/page.tsx';
import { countExposures } from '#register/team-table/exposures/queries.ts';
import { largeDirectoryCard, standingCards } from '../case/home.component.tsx';
import { downloadWords } from '../download/messages.ts';
import { followUpRows } from '../follow-ups/home.page.tsx';
import { inboxPath, originIds } from '../inbox/decision.rules.ts';
import { inboxWords } from '../inbox/messages.ts';
import { inboxTasks } from '../inbox/origins.page.ts';
import { countToTranslate } from '../translations/queries.ts';
import { communityFigures, communityHappenings } from './community.page.ts';
import { unpaidDuesTasks, unreachableDuesTasks } from './dues.page.ts';
import { countListed, draftImports, hasActors, listedName } from './queries.ts';

const tools: readonly Tool[] = [
  shortcut('/acteurs/nouveau', editWords.add),
  shortcut('/acteurs/imports/nouveau', editWords.importSpreadsheet),
  tab('inbox', inboxPath, inboxWords.title),
  tab('directory', '/territoire/acteurs', { fr: 'Tableau', en: 'Table' }),
  tab('directory', '/acteurs', { fr: 'Annuaire public', en: 'Public directory' }, ['/acteurs', '/vues']),
  rareTab('directory', introductionsPath, introductionWords.title),
  rareTab('directory', '/acteurs/imports', { fr: 'Imports', en: 'Imports' }),
  rareTab('directory', '/territoire/logos/import', { fr: 'Importer des logos', en: 'Import logos' }),
  rareTab('directory', summariesPath, translationWords.title),
  rareTab('directory', '/acteurs/a-revoir', { fr: 'À revoir', en: 'To review' }),
  rareTab('directory', '/acteurs/rapprochements', { fr: 'SIREN à retrouver', en: 'Find SIRENs' }),
  rareTab('directory', '/territoire/liens-personnels', { fr: 'Liens personnels', en: 'Personal links' }),
  rareTab('directory', '/territoire/archives', { fr: 'Archives', en: 'Archive' }),
  tab('people', personsPath, sections.people.label),
  tab('people', '/territoire/contacts', { fr: 'Contacts', en: 'Contacts' }),
  tab('mail', mailingsPath, { fr: 'Tous les envois', en: 'All mailings' }),
  { ...tab('mail', newsMailPath(personsPath), listWords.writeNews), needsMail: true },
  tab('mail', ownMailPath, { fr: 'Mes courriels non partis', en: 'My unsent e-mails' }),
  tab('memberships', membersPath, sections.memberships.label),
  groupedTab('collection', 'surveys', '/territoire/enquetes', campaignWords.title),
  groupedTab('standing', 'figures', '/acteurs/tableau', { fr: 'Tableau de bord', en: 'Dashboard' }, [
    '/acteurs/tableau',
  ]),
  groupedTab('standing', 'figures', '/acteurs/comparaison', { fr: 'Comparaison', en: 'Comparison' }, [
    '/acteurs/comparaison',
  ]),
  groupedTab('standing', 'figures', keptFindingsPath, findingWords.title),
  groupedTab('collection', 'figures', '/acteurs/faits-entreprises', overviewWords.title),
  groupedTab('collection', 'figures', countingPath, countingWords.tab),
  setting('/territoire/perimetre/modifier', settingsWords.editPerimeter, {
    fr: 'Les communes qui composent votre territoire.',
    en: 'The municipalities that make up your territory.',
  }),
  setting('/territoire/registre', settingsWords.describe, {
    fr: 'L’introduction de l’annuaire et ses notes de méthode.',
    en: 'The directory’s introduction and methodology notes.',
  }),
  setting(`${findingsPath}/reglages`, searchWords.title, {
    fr: 'Les entreprises, comptes et annonces légales à chercher dans les données ouvertes.',
    en: 'The companies, accounts and legal notices to look for in open data.',
  }),
  { ...setting(duesSettingsPath, companySettingsWords.dues, companySettingsWords.duesLead), area: 'members' },
  setting(companySettingsPath, companySettingsWords.title, companySettingsWords.lead),
  setting(subscribeSettingsPath, subscribeSettingsWords.title, subscribeSettingsWords.lead),
  setting('/territoire/colonnes', columnWords.title, {
    fr: 'Ajoutez vos propres colonnes aux organisations, privées ou publiques.',
    en: 'Add your own columns to organisations, private or public.',
  }),
  setting('/territoire/taxonomie', taxonomyWords.title, {
    fr: 'Ajoutez vos propres domaines et types pour classer les organisations.',
    en: 'Add your own sectors and types to classify organisations.',
  }),
  setting(
    '/acteurs/indicateurs',
    { fr: 'Indicateurs des organisations', en: 'Organisation indicators' },
    {
      fr: 'Ce que vous mesurez pour chaque organisation, comme l’effectif.',
      en: 'What you measure for each organisation, such as headcount.',
    },
  ),
  setting('/territoire/carte', mapSettingsWords.title, {
    fr: 'Le fond de carte et la position des adresses.',
    en: 'The base map and address locations.',
  }),
  setting('/territoire/contours', settingsWords.contours, {
    fr: 'Importez les limites des communes depuis un fichier.',
    en: 'Import municipal boundaries from a file.',
  }),
  setting(
    '/donnees/registre',
    { fr: 'Versions de l’annuaire', en: 'Versions of the directory' },
    {
      fr: 'Publiez une copie datée de l’annuaire en données ouvertes.',
      en: 'Publish a dated copy of the directory as open data.',
    },
  ),
];

const changes: readonly ChangeKind[] = [
  {
    event: 'actor.added',
    path: '/acteurs',
    label: { fr: 'Organisation créée', en: 'Organisation added' },
    find: findProfile,
  },
  {
    event: 'actor.edited',
    path: '/acteurs',
    label: { fr: 'Organisation modifiée', en: 'Organisation edited' },
    find: findProfile,
  },
  {
    event: 'actor.archived',
    path: '/territoire/archives',
    label: { fr: 'Organisation archivée', en: 'Organisation archived' },
  },
  {
    event: 'actors.changed',
    path: '/territoire/acteurs/historique',
    label: { fr: 'Tableau modifié', en: 'Table edited' },
  },
  {
    event: 'actors.merged',
    path: '/acteurs',
    label: { fr: 'Doublons fusionnés', en: 'Duplicates merged' },
    find: findProfile,
  },
  {
    event: 'import.applied',
    path: '/acteurs/imports',
    label: { fr: 'Tableur importé', en: 'Spreadsheet imported' },
  },
  { event: 'import.undone', path: '/acteurs/imports', label: { fr: 'Import annulé', en: 'Import undone' } },
  {
    event: 'company_facts.imported',
    path: '/acteurs/faits-entreprises',
    label: { fr: 'Levées de fonds et chiffres importés', en: 'Funding and figures imported' },
  },
];

/** Both roles of a territory's team have every tool of the register but the download. None of its tasks has a deadline. */
export const workspace: SourceWithCards = {
  dependsOn: ['register', 'sirene', 'champions'],
  // An empty directory has its first steps instead.
  taskRows: async (visit) =>
    isTeam(visit) && (await hasActors(visit.ctx)) ? [await followUpRows(visit)] : [],
  summaries: async (visit) =>
    isTeam(visit) && (await hasFewActors(visit.ctx)) ? noneIfMemoryShort(standingCards(visit)) : [],
  cards: async (visit) => {
    const { ctx } = visit;
    if (!isTeam(visit) || (await hasFewActors(ctx))) return [];
    const readTasks = async (): Promise<Task[]> => [
      ...(await inboxTasks(ctx, ['doublons'])),
      ...(await directoryChecks(ctx)),
    ];
    return [await largeDirectoryCard(visit, readTasks)];
  },
  happenings: async (ctx, viewer) =>
    ctx.territory && may(viewer, registerPermissions, 'actor.edit') ? communityHappenings(ctx) : [],
  changes: (viewer) => (may(viewer, registerPermissions, 'actor.edit') ? changes : []),
  figures: async (ctx, viewer) =>
    ctx.territory && may(viewer, registerPermissions, 'actor.edit') ? figures(ctx) : [],
  tools: (viewer) => [
    ...(may(viewer, registerPermissions, 'actor.edit') ? tools : []),
    ...(may(viewer, registerPermissions, 'territory.download')
      ? [setting('/territoire/donnees', downloadWords.title, downloadWords.lead)]
      : []),
  ],
  tasks: async (ctx, viewer, isForHome) => {
    if (!ctx.territory || !may(viewer, registerPermissions, 'actor.edit')) return [];
    const hasCard = isForHome && !(await hasFewActors(ctx));
    // Asked at once, so that the caches share one look at the journal.
    const [drafts, matches, inbox, introductions, exposures, checks] = await Promise.all([
      draftImports(ctx, ctx.territory.id),
      countMatchesToReview(ctx),
      inboxTasks(ctx, hasCard ? originIds.filter((id) => id !== 'doublons') : originIds),
      introductionTasks(ctx),
      countExposures(ctx, ctx.territory.id),
      hasCard ? [] : directoryChecks(ctx),
    ]);
    return [
      ...queue(accessReviewPath, (await readUnreviewedAccess(ctx)).length, mergeAccessWords.reviewTitle),
      ...queue(addressQuestionsPath, (await readAddressQuestions(ctx)).length, addressQuestionWords.title),
      ...(await unreachableDuesTasks(ctx)),
      ...queue(exposuresPath, exposures, exposureWords.title),
      ...checks.filter((one) => !one.isHousekeeping),
      ...drafts.map(({ id, title }) => ({
        path: `/acteurs/imports/${id}`,
        label: { fr: `Terminer l’import « ${title} »`, en: `Finish importing “${title}”` },
        due: null,
      })),
      ...inbox,
      ...introductions,
      ...(await unpaidDuesTasks(ctx)),
      ...queue('/acteurs/rapprochements', matches, {
        fr: 'Vérifier les SIREN proposés',
        en: 'Check proposed SIRENs',
      }),
      ...checks.filter((one) => one.isHousekeeping),
    ];
  },
};

function isTeam({ ctx, viewer }: Visit): boolean {
  return Boolean(ctx.territory) && may(viewer, registerPermissions, 'actor.edit');
}

/** The tasks that take a read of every organisation, duplicates apart. */
async function directoryChecks(ctx: Ctx): Promise<Task[]> {
  const [staleByKind, untranslated, summaries, doubts] = await Promise.all([
    countStale(ctx, civilDay(ctx.now())),
    untranslatedNames(ctx),
    countToTranslate(ctx),
    countDoubts(ctx, civilDay(ctx.now())),
  ]);
  const stale = [...staleByKind.values()].reduce((a, b) => a + b, 0);
  const withdrawn = (await noneIfMemoryShort(checkedFindings(ctx))).filter(
    (one) => one.withdrawal || one.isTitleStale,
  );
  return [
    ...queue(keptFindingsPath, withdrawn.length, findingWords.task),
    ...housekeeping(doubtsPath, doubts, countingWords.task),
    ...housekeeping('/acteurs/a-revoir', stale, {
      fr: 'Revoir les informations anciennes',
      en: 'Review old information',
    }),
    ...housekeeping(
      summaries > 0 ? summariesPath : translationsPath,
      summaries + untranslated.length,
      translationWords.task,
    ),
  ];
}

function queue(path: string, count: number, { fr, en }: Said): Task[] {
  return count === 0
    ? []
    : [{ path, label: { fr: `${fr} (${count})`, en: `${en} (${count})` }, due: null, count }];
}

function housekeeping(path: string, count: number, label: Said): Task[] {
  return queue(path, count, label).map((task) => ({ ...task, isHousekeeping: true }));
}

async function figures(ctx: Ctx): Promise<KeyFigure[]> {
  const { all, startups } = await countListed(ctx);
  return [
    {
      path: '/acteurs',
      label: sections.directory.label,
      value: all,
      note: {
        fr: `dont ${counted(startups, 'fr', 'start-up', 'start-up')}`,
        en: `including ${counted(startups, 'en', 'start-up')}`,
      },
    },
    ...(await communityFigures(ctx)),
    ...(await introductionFigures(ctx)),
  ];
}

async function findProfile(ctx: Ctx, subject: string): Promise<{ name: string; path: string } | null> {
  const actor = await listedName(ctx, subject.split('/')[2] ?? '');
  return actor && { name: actor.name, path: `/acteurs/${actor.slug}` };
}

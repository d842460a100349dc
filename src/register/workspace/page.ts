import type { Said } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Task, Tool, WorkspaceSource } from '#kit/http/workspace.ts';
import { overviewWords } from '../company-facts/messages.ts';
import { waitingRequests } from '../company-facts/requests.queries.ts';
import { registerPermissions } from '../core/permissions.ts';
import { settingsWords } from '../core/settings.messages.ts';
import { mergeWords } from '../duplicates/messages.ts';
import { editWords } from '../editing/messages.ts';
import { listImports } from '../imports/queries.ts';
import { logoWords } from '../logos/messages.ts';
import { waitingLogos } from '../logos/queries.ts';
import { matchingWords } from '../matching/messages.ts';
import { matchTotals } from '../matching/queue.queries.ts';
import { viewWords } from '../saved-views/messages.ts';
import { mapSettingsWords } from '../settings/map.messages.ts';
import { taxonomyWords } from '../settings/taxonomy.messages.ts';
import { correctionWords } from '../updates/corrections.messages.ts';
import { countWaiting } from '../updates/corrections.queries.ts';
import { proposalWords } from '../updates/proposals.messages.ts';
import { keptProposals } from '../updates/proposals.queries.ts';
import { reviewWords } from '../updates/review.messages.ts';
import { countStale } from '../updates/review.queries.ts';

const tools: readonly Tool[] = [
  { path: '/acteurs/nouveau', label: editWords.add },
  { path: '/acteurs/imports/nouveau', label: { fr: 'Importer un tableur', en: 'Import a spreadsheet' } },
  { path: '/acteurs/imports', label: { fr: 'Historique des imports', en: 'Import history' } },
  { path: '/acteurs/faits-entreprises', label: overviewWords.title },
  { path: '/acteurs/rapprochements', label: matchingWords.title },
  { path: '/acteurs/doublons', label: mergeWords.title },
  { path: '/acteurs/propositions', label: proposalWords.short },
  { path: '/acteurs/a-revoir', label: reviewWords.title },
  { path: '/acteurs/corrections', label: correctionWords.short },
  { path: '/territoire/logos', label: logoWords.queue },
  { path: '/territoire/archives', label: editWords.archived },
  { path: '/acteurs/indicateurs', label: { fr: 'Indicateurs des acteurs', en: 'Indicators of actors' } },
  { path: '/vues', label: viewWords.title },
  { path: '/donnees/registre', label: { fr: 'Versions du registre', en: 'Versions of the register' } },
  { path: '/territoire/perimetre/modifier', label: settingsWords.editPerimeter },
  { path: '/territoire/registre', label: settingsWords.describe },
  { path: '/territoire/taxonomie', label: taxonomyWords.title },
  { path: '/territoire/carte', label: mapSettingsWords.title },
  { path: '/territoire/contours', label: settingsWords.contours },
];

/** Both roles of a territory's team have every tool of the register. None of its tasks has a deadline. */
export const workspace: WorkspaceSource = {
  tools: (viewer) => (may(viewer, registerPermissions, 'actor.edit') ? tools : []),
  tasks: async (ctx, viewer) => {
    if (!ctx.territory || !may(viewer, registerPermissions, 'actor.edit')) return [];
    const drafts = (await listImports(ctx.db, ctx.territory.id)).filter((one) => one.state === 'draft');
    const proposals = (await keptProposals(ctx)).proposals.filter((one) => one.state !== 'later');
    const stale = [...(await countStale(ctx, civilDay(ctx.now()))).values()].reduce((a, b) => a + b, 0);
    return [
      ...drafts.map(({ id, source }) => ({
        path: `/acteurs/imports/${id}`,
        label: { fr: `Terminer l’import « ${source.title} »`, en: `Finish importing “${source.title}”` },
        due: null,
      })),
      ...queue('/acteurs/corrections', await countWaiting(ctx), {
        fr: 'Répondre aux corrections demandées',
        en: 'Answer requested corrections',
      }),
      ...queue('/territoire/logos', (await waitingLogos(ctx)).length, logoWords.queue),
      ...queue('/acteurs/faits-entreprises', (await waitingRequests(ctx)).length, overviewWords.task),
      ...queue('/acteurs/rapprochements', (await matchTotals(ctx)).states.to_review ?? 0, {
        fr: 'Vérifier les SIREN proposés',
        en: 'Check proposed SIRENs',
      }),
      ...queue('/acteurs/propositions', proposals.length, {
        fr: 'Examiner les changements du répertoire Sirene',
        en: 'Review changes in the Sirene register',
      }),
      ...queue('/acteurs/a-revoir', stale, { fr: 'Revoir les fiches anciennes', en: 'Review old profiles' }),
    ];
  },
};

function queue(path: string, count: number, { fr, en }: Said): Task[] {
  return count === 0 ? [] : [{ path, label: { fr: `${fr} (${count})`, en: `${en} (${count})` }, due: null }];
}

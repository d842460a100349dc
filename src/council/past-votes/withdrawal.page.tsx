import type { VNode } from 'preact';
import { CorrectionLink, correctionScreens } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { type DescriptionHead, groupDescriptionKind, listDescriptions } from '../assemblies/queries.ts';
import { ownPublicAssembly } from '../assemblies/scope.page.ts';
import { deliberationPermissions } from '../core/permissions.ts';
import { deliberationWords } from '../deliberations/messages.ts';
import { deliberationKind, readDeliberations } from '../deliberations/queries.ts';
import { withdrawDescription, withdrawPastDeliberation } from './actions.ts';
import { pastWords, withdrawalWords } from './messages.ts';

const descriptionsPath = '/conseil/groupes/description';

const words = {
  caption: { fr: 'Descriptions des groupes enregistrées', en: 'Saved descriptions of the groups' },
  actions: { fr: 'Actions', en: 'Actions' },
  lead: {
    fr: 'Cette description des groupes ne sera plus affichée. Pour la corriger, retirez-la, puis saisissez-la de nouveau. Les délibérations qui la citent ne changent pas.',
    en: 'This description of the groups will no longer be shown. To correct it, withdraw it and enter it again. Resolutions that cite it do not change.',
  },
} as const;

export function descriptionList(visit: Visit, descriptions: readonly DescriptionHead[]): VNode {
  const w = inLang(words, visit.lang);
  return (
    <DataTable
      caption={w.caption}
      rows={descriptions}
      columns={[
        { head: pastWords.sourceTitle[visit.lang], cell: (one) => one.title },
        {
          head: w.actions,
          cell: ({ id, title, isWithdrawn }) => (
            <CorrectionLink
              visit={visit}
              path={`${descriptionsPath}/${id}`}
              about={title}
              label={isWithdrawn ? 'restore' : 'withdraw'}
            />
          ),
        },
      ]}
    />
  );
}

/** /conseil/groupes/description/:id */
export const descriptionWithdrawal: ActScreens = correctionScreens({
  load: async (visit) => {
    const assembly = await ownPublicAssembly(visit);
    const all = await listDescriptions(visit.ctx, assembly.id);
    return { ...found(all.find((one) => one.id === visit.params['id'])), assemblyId: assembly.id };
  },
  page: ({ lang, path }, { id, title }) => ({
    record: { kind: groupDescriptionKind, id, title: { fr: title, en: title }, listedOn: path },
    crumbs: [{ path: descriptionsPath, label: pastWords.groupsTitle[lang] }],
    lead: words.lead[lang],
    isPrivate: true,
  }),
  act: ({ ctx }, { assemblyId }, request) => withdrawDescription(ctx, assemblyId, request),
  refusals: {},
});

/** /conseil/deliberations/:slug/retrait: only for a resolution that was voted outside Totem. */
export const pastDeliberationWithdrawal: ActScreens = correctionScreens({
  load: async ({ ctx, viewer, params }) => {
    const [one] = await readDeliberations(ctx, {
      column: 'slug',
      value: params['slug'] ?? '',
      withdrawn: true,
    });
    const isOwn = may(viewer, deliberationPermissions, 'deliberation.complete', one?.assembly.organisationId);
    if (one?.standing !== 'historical' || !isOwn) throw new Stop('NOT_FOUND');
    return one;
  },
  page: ({ lang }, { id, slug, title }) => ({
    record: { kind: deliberationKind, id, title, listedOn: `/conseil/deliberations/${slug}` },
    crumbs: [
      { path: '/conseil/deliberations', label: deliberationWords.deliberations[lang] },
      { path: `/conseil/deliberations/${slug}`, label: title[lang] },
    ],
    ownsPage: true,
    lead: withdrawalWords.lead[lang],
  }),
  act: ({ ctx }, deliberation, request) => withdrawPastDeliberation(ctx, deliberation, request),
  refusals: { NUMBER_TAKEN: withdrawalWords.NUMBER_TAKEN },
});

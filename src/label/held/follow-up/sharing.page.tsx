import type { VNode } from 'preact';
import type { Commitment } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { ownDossier } from '../../candidature/candidatures/access.page.ts';
import { externalCall } from '../../candidature/candidatures/external.queries.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { commitmentLabel } from '../../candidature/commitments/resolution.component.tsx';
import { dossierCommitments } from '../../candidature/commitments/status.queries.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { shareCommitments } from './sharing.actions.ts';
import { sharingWords } from './sharing.messages.ts';
import { type Withheld, withheldByDefault } from './withheld.component.ts';

interface Sharing extends Withheld {
  readonly candidature: Candidature;
  readonly commitments: readonly Commitment[];
  /** Null until the lead has chosen. */
  readonly shared: readonly Commitment[] | null;
}

/** Null unless the office that the territory follows has given this dossier its label. */
async function sharingOf({ ctx }: Visit, candidature: Candidature): Promise<Sharing | null> {
  const record = candidature.isExternal ? await externalCall(ctx, candidature.id) : null;
  if (!record?.office_record || record.decision !== 'awarded') return null;
  const commitments = await dossierCommitments(ctx, candidature.id);
  const ids = record.shared_commitments;
  return {
    candidature,
    commitments,
    ...(await withheldByDefault(ctx, commitments)),
    shared: ids && commitments.filter((one) => ids.includes(one.id)),
  };
}

export const sharingForm = fieldForm({
  load: async (visit): Promise<Sharing> => found(await sharingOf(visit, await ownDossier(visit))),
  fields: (_, { commitments }) => ({
    shared: ask
      .several(
        sharingWords.field,
        commitments,
        (one, lang) => ({ value: one.id, label: commitmentLabel(one, lang) }),
        { hint: sharingWords.hint },
      )
      .ifBlank<readonly Commitment[]>([]),
  }),
  form: ({ lang }, { candidature, commitments, shared, withheld, reason }) => ({
    intro: withheld.length > 0 && reason[lang],
    path: `/candidatures/${candidature.slug}/externe`,
    hidden: { act: 'share' },
    saved: { shared: shared ?? commitments.filter((one) => !withheld.includes(one)) },
    button: { label: sharingWords[shared ? 'save' : 'publish'][lang], kind: 'secondary' },
  }),
  act: ({ ctx }, { candidature }, { values, key }) =>
    shareCommitments(
      ctx,
      candidature.id,
      values.shared.map((one) => one.id),
      key,
    ),
  refusals: {},
  back: (_, { candidature }) => `/candidatures/${candidature.slug}/suivi`,
});

export async function sharingSection(visit: Visit, candidature: Candidature): Promise<VNode | null> {
  const sharing = await sharingOf(visit, candidature);
  if (!sharing?.commitments.length) return null;
  const w = inLang(sharingWords, visit.lang);
  const isLead = may(visit.viewer, labelPermissions, 'candidature.file', candidature.organisationId);
  return (
    <section class="stack no-print" aria-labelledby="transmis">
      <h2 id="transmis">{w.title}</h2>
      <p>{w.count(sharing.shared?.length ?? 0, sharing.commitments.length)}</p>
      {isLead ? <sharingForm.Form visit={visit} thing={sharing} /> : <p>{w.leadOnly}</p>}
    </section>
  );
}

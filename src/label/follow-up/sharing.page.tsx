import type { VNode } from 'preact';
import { type Commitment, commitmentsOf } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { ownDossier } from '../candidatures/access.page.ts';
import { externalCall } from '../candidatures/external.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { labelPermissions } from '../core/permissions.ts';
import { pledgeWords } from '../letters/pledge.messages.ts';
import { unnamedPledges } from '../letters/pledge.queries.ts';
import { shareCommitments } from './sharing.actions.ts';
import { sharingWords } from './sharing.messages.ts';

interface Sharing {
  readonly candidature: Candidature;
  readonly commitments: readonly Commitment[];
  readonly unnamed: readonly Commitment[];
  /** Null until the lead has chosen. */
  readonly shared: readonly Commitment[] | null;
}

/** Null unless the office that the territory follows has given this dossier its label. */
async function sharingOf({ ctx }: Visit, candidature: Candidature): Promise<Sharing | null> {
  const record = candidature.isExternal ? await externalCall(ctx, candidature.id) : null;
  if (!record?.office_record || record.decision !== 'awarded') return null;
  const commitments = await commitmentsOf(ctx, `label/candidature/${candidature.id}`);
  const ids = record.shared_commitments;
  return {
    candidature,
    commitments,
    unnamed: await unnamedPledges(ctx, commitments),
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
        ({ id, wording, owner }, lang) => ({ value: id, label: `${wording[lang] ?? wording.fr} (${owner})` }),
        { hint: sharingWords.hint },
      )
      .ifBlank<readonly Commitment[]>([]),
  }),
  form: ({ lang }, { candidature, commitments, shared, unnamed }) => ({
    intro: unnamed.length > 0 && pledgeWords.unnamed[lang](unnamed.map((one) => one.owner).join(', ')),
    path: `/candidatures/${candidature.slug}/externe`,
    hidden: { act: 'share' },
    ...(shared
      ? { saved: { shared } }
      : { values: { shared: commitments.filter((one) => !unnamed.includes(one)) } }),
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

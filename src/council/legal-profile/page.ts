import { correctionScreens } from '#evidence/parts.tsx';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { legalProfileKind, readLegalProfile } from '../assemblies/profile.queries.ts';
import { readRenewals } from '../assemblies/renewals.queries.ts';
import { ownPublicAssembly } from '../assemblies/scope.page.ts';
import { refusalsIn } from '../core/form.rules.ts';
import { profileWords } from '../law/profile.messages.ts';
import { legalProfileField } from '../members/assembly-fields.component.tsx';
import { memberFormWords } from '../members/messages.ts';
import type { ProfileTables } from '../model/member.tables.ts';
import { correctLegalProfile } from './actions.ts';
import { legalProfileRefusals, legalProfileWords } from './messages.ts';

/** /conseil/assemblee/correction. Once the assembly is renewed, its number of seats is corrected with the renewal. */
export const legalProfileCorrection: ActScreens = correctionScreens({
  load: async (visit) => {
    const { id } = await ownPublicAssembly(visit);
    const db = visit.ctx.db.withTables<ProfileTables>();
    return { id, saved: await readLegalProfile(db, id), isRenewed: (await readRenewals(db, id)).length > 0 };
  },
  fields: ({ lang }, { saved, isRenewed }) =>
    legalProfileField(lang, { seats: isRenewed ? saved.seats : undefined, isCorrection: true }),
  page: ({ lang, path }, { id, saved: { name, ...saved } }) => ({
    record: { kind: legalProfileKind, id, title: { fr: name, en: name }, listedOn: path },
    crumbs: [{ path: '/conseil/regles', label: profileWords.title[lang] }],
    lead: legalProfileWords.lead[lang],
    saved,
    withdrawable: false,
    isPrivate: true,
  }),
  act: ({ ctx, viewer }, _, request) => correctLegalProfile(ctx, viewer, request),
  refusals: { ...refusalsIn(memberFormWords), ...legalProfileRefusals },
});

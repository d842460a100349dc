import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField, Label } from '#kit/fields/form-field.ts';
import { ifMailed } from '#kit/forms/mail-outcome.ts';
import { toOne } from '#kit/forms/mailed.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { hiddenFromDemo, mayInvite } from '#people/public.ts';
import { ownDossier } from '../candidatures/access.page.ts';
import { carryLetterLink } from '../letters/link-cookie.page.ts';
import { endEditor, inviteEditor } from './editors.actions.ts';
import { accessWords, teamRefusals, teamWords } from './messages.ts';
import { readingAddress } from './reading.page.tsx';
import { closeReading, lendDraft } from './reading-links.actions.ts';
import { invitedRoles, readingDays } from './rules.ts';

export const teamPath = ({ params }: Visit): string => `/candidatures/${params['slug']}/dossier/equipe`;

/** A reading link opens nothing that the lead cannot read, so they may hand it over themselves. */
export const showsReadingLink = ({ site }: Visit): boolean => site.demo || site.mail === 'none';

const onTeamPage = { refusals: teamRefusals, back: teamPath };

/** The row that a button is about. */
async function rowIn(visit: Visit, field: string): Promise<string> {
  await ownDossier(visit);
  return hiddenField(visit, field);
}

function emailField(hint: Label): FormField<string> {
  return ask.email(teamWords.email, { hint, autocomplete: 'off' }).codes({ default: 'EMAIL_INVALID' });
}

/** Invites an editor. Each personal detail says what it is used for. */
export const editorInvitation = fieldForm({
  ...onTeamPage,
  load: ownDossier,
  fields: {
    name: ask
      .text(teamWords.name, { hint: teamWords.nameHint, max: 200 })
      .codes({ default: 'NAME_REQUIRED' }),
    email: emailField(teamWords.emailHint),
    role: ask
      .one(
        teamWords.access,
        invitedRoles,
        (value, lang) => ({
          value,
          label: accessWords[value].name[lang],
          hint: accessWords[value].opens[lang],
        }),
        { kind: 'radio' },
      )
      .named('access')
      .ifBlank('territory_writer' as const),
  },
  form: (visit) => ({
    path: teamPath(visit),
    values: { role: 'territory_writer' as const },
    button: {
      label: ifMailed(visit, teamWords.invite[visit.lang], teamWords.add[visit.lang]),
      name: 'act',
      value: 'invite',
    },
  }),
  mails: toOne,
  act: async (visit, { slug }, { values, once }) => {
    const { ctx, viewer, lang, site } = visit;
    if (!(await mayInvite(visit, values.email))) return refuse({ field: 'email', code: 'DEMO_ADDRESS' });
    const done = await inviteEditor(ctx, viewer, {
      ...values,
      slug,
      lang,
      once,
      publicUrl: site.publicUrl,
    });
    return done.ok
      ? done
      : refuse(...done.refusals.map((code) => (typeof code === 'string' ? { field: 'email', code } : code)));
  },
});

export const editorRemoval = fieldForm({
  ...onTeamPage,
  load: (visit) => rowIn(visit, 'mandate'),
  form: (visit, mandate) => ({
    path: teamPath(visit),
    hidden: { mandate },
    folded: teamWords.end[visit.lang],
    button: { label: teamWords.endNow[visit.lang], kind: 'danger', name: 'act', value: 'end' },
  }),
  act: async (visit, mandateId) => {
    if ((await hiddenFromDemo(visit)).has(mandateId)) throw new Stop('NOT_FOUND');
    return ok(await endEditor(visit.ctx, visit.viewer, { slug: visit.params['slug'] ?? '', mandateId }));
  },
});

export const readerInvitation = fieldForm({
  ...onTeamPage,
  load: ownDossier,
  fields: (visit: Visit) => ({
    reader: ask
      .text(teamWords.reader, { hint: teamWords.readerHint, max: 200 })
      .codes({ default: 'READER_REQUIRED' }),
    readerEmail: emailField(ifMailed(visit, teamWords.readerEmailHint[visit.lang], '')),
    days: ask
      .one(
        teamWords.days,
        readingDays,
        (days, lang) => ({ value: String(days), label: teamWords.daysOf[lang](days) }),
        {
          width: 'short',
          prompt: false,
        },
      )
      .ifBlank(14),
  }),
  form: (visit) => ({
    path: teamPath(visit),
    values: { days: 14 as const },
    button: {
      label: ifMailed(visit, teamWords.lend[visit.lang], teamWords.createLink[visit.lang]),
      kind: 'secondary',
      name: 'act',
      value: 'lend',
    },
  }),
  mails: toOne,
  act: (visit, { slug }, { values, once }) => {
    const linkTo = (secret: string): string => readingAddress(visit, secret);
    return lendDraft(visit.ctx, visit.viewer, { ...values, slug, lang: visit.lang, once, linkTo });
  },
  headers: (visit, secret: string) =>
    carryLetterLink(visit, teamPath(visit), secret, showsReadingLink(visit)),
});

export const readerRemoval = fieldForm({
  ...onTeamPage,
  load: (visit) => rowIn(visit, 'link'),
  form: (visit, link) => ({
    path: teamPath(visit),
    hidden: { link },
    button: { label: teamWords.close[visit.lang], kind: 'quiet', name: 'act', value: 'close' },
  }),
  act: async ({ ctx, viewer, params }, linkId) =>
    ok(await closeReading(ctx, viewer, { slug: params['slug'] ?? '', linkId })),
});

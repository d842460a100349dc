import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { readForm } from '#kit/http/form.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { hiddenFromDemo, mayInvite } from '#people/public.ts';
import { ownDossier } from '../candidatures/access.page.ts';
import { carryLetterLink } from '../letters/link-cookie.page.ts';
import { endEditor, inviteEditor } from './editors.actions.ts';
import { teamRefusals, teamWords } from './messages.ts';
import { readingAddress } from './reading.page.tsx';
import { closeReading, lendDraft } from './reading-links.actions.ts';
import { editorForm, readerForm, readingDays } from './rules.ts';

export const teamPath = ({ params }: Visit): string => `/candidatures/${params['slug']}/dossier/equipe`;

const onTeamPage = { refusals: teamRefusals, back: teamPath };

/** The row that a button is about. */
async function rowIn(visit: Visit, field: string): Promise<string> {
  await ownDossier(visit);
  return (await visit.form()).text(field);
}

/** Invites an editor. Each personal detail says what it is used for. */
export const editorInvitation = declareForm({
  ...onTeamPage,
  load: ownDossier,
  form: (visit) => {
    const w = inLang(teamWords, visit.lang);
    return {
      path: teamPath(visit),
      questions: [
        { kind: 'text', name: 'name', label: w.name, hint: w.nameHint, maxlength: 200 },
        { kind: 'email', name: 'email', label: w.email, hint: w.emailHint, autocomplete: 'off' },
      ],
      button: { label: w.invite, name: 'act', value: 'invite' },
    };
  },
  act: async (visit, { slug }, { form, once }) => {
    const { ctx, viewer, lang, site } = visit;
    const read = readForm(form, editorForm);
    if (!read.ok) return read;
    if (!(await mayInvite(visit, read.value.email))) return refuse({ field: 'email', code: 'DEMO_ADDRESS' });
    const done = await inviteEditor(ctx, viewer, {
      ...read.value,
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

export const editorRemoval = declareForm({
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

export const readerInvitation = declareForm({
  ...onTeamPage,
  load: ownDossier,
  form: (visit) => {
    const w = inLang(teamWords, visit.lang);
    const choices = readingDays.map((one) => ({ value: String(one), label: w.daysOf(one) }));
    return {
      path: teamPath(visit),
      values: { days: '14' },
      questions: [
        { kind: 'text', name: 'reader', label: w.reader, hint: w.readerHint, maxlength: 200 },
        { kind: 'email', name: 'readerEmail', label: w.email, hint: w.readerEmailHint, autocomplete: 'off' },
        { kind: 'choice', name: 'days', label: w.days, width: 'short', choices, prompt: false },
      ],
      button: { label: w.lend, kind: 'secondary', name: 'act', value: 'lend' },
    };
  },
  act: async (visit, { slug }, { form, once }) => {
    const read = readForm(form, readerForm);
    if (!read.ok) return read;
    const linkTo = (secret: string): string => readingAddress(visit, secret);
    return lendDraft(visit.ctx, visit.viewer, { ...read.value, slug, lang: visit.lang, once, linkTo });
  },
  headers: (visit, secret: string) => carryLetterLink(visit, teamPath(visit), secret),
});

export const readerRemoval = declareForm({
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

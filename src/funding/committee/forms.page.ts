import { statutesSay } from '#council/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { refuse } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { hiddenFromDemo, mayInvite, personCards } from '#people/public.ts';
import { fundingWords } from '../core/messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { findEnvelope } from '../ledger/envelopes.queries.ts';
import { mayConstitute, quorums } from '../model/committee.rules.ts';
import { namedAt } from '../model/recount.rules.ts';
import { manages, stopIfInterested } from '../model/rights.rules.ts';
import { committeeNotice, putOnSitting } from './agenda.actions.ts';
import { committeeCrumbs } from './detail.page.tsx';
import { constituteCommittee, nameMember, revokeNaming } from './members.actions.ts';
import { committeeRefusals, committeeWords } from './messages.ts';
import { agendaItem } from './note.component.ts';
import { committeeFiles, committeeOf, draftOf, ownPendingApplication, unnamedMembers } from './queries.ts';

const refusals = { ...fundingRefusals, ...committeeRefusals };

/** Offered for a rehearsal envelope in demo mode. */
const fictitious = Object.fromEntries([
  ['act', 'Décision d’essai constituant le comité'],
  ['quorum', 'more_than_half'],
  ['member-1-presides', 'yes'],
  ...[
    'Ministère chargé du numérique',
    'Opérateur',
    'Personnalité qualifiée',
    'Personnalité qualifiée',
  ].flatMap((capacity, index) => [
    [`member-${index + 1}-name`, `Membre ${index + 1} du comité (fictif)`],
    [`member-${index + 1}-email`, `comite-${index + 1}@exemple.invalid`],
    [`member-${index + 1}-capacity`, capacity],
  ]),
]);

async function load(visit: Visit, may: typeof mayConstitute) {
  const envelope = found(await findEnvelope(visit.ctx, visit.params['slug']));
  if (!may(actionContextOf(visit), envelope)) throw new Stop('FORBIDDEN');
  const isPlayed = visit.site.demo && envelope.standing === 'rehearsal';
  return { envelope, isPlayed, committee: await committeeOf(visit.ctx, envelope) };
}

async function loadForOperator(visit: Visit): ReturnType<typeof load> {
  const loaded = await load(visit, mayConstitute);
  const own = await ownPendingApplication(actionContextOf(visit), loaded.envelope);
  if (own) stopIfInterested(actionContextOf(visit), own);
  return loaded;
}

function noticeText(visit: Visit, name: 'notice' | 'earliest'): string {
  const { required, earliest } = committeeNotice(actionContextOf(visit).today);
  return worded(committeeWords[name], { text: `${required}`, day: earliest }, visit.lang);
}

export const constitutionForm = actScreens({
  load: loadForOperator,
  page: (visit, { envelope, committee, isPlayed }) => {
    const { lang } = visit;
    const w = inLang(committeeWords, lang);
    const questions: Question[] = [
      ...(['name', 'email', 'capacity'] as const).map(
        (name): Question => ({
          kind: name === 'email' ? 'email' : 'text',
          name,
          label: w[name],
          autocomplete: 'off',
        }),
      ),
      { kind: 'tick', name: 'presides', label: w.presides },
    ];
    return {
      title: w.constitute,
      lead: `${w.constituteLead} ${noticeText(visit, 'notice')}`,
      crumbs: committeeCrumbs(envelope, lang),
      closed: committee && refusals.COMMITTEE_EXISTS[lang],
      values: isPlayed ? fictitious : {},
      questions: [
        { kind: 'rows', name: 'member', label: w.member, hint: w.capacityHint, more: w.oneMore, questions },
        {
          kind: 'choice',
          name: 'quorum',
          label: w.quorum,
          hint: w.counting,
          choices: choicesOf(inLang(statutesSay.quorum, lang), quorums),
        },
        { kind: 'tick', name: 'castingVote', label: w.castingVote },
        { kind: 'text', name: 'act', label: w.act, hint: fundingWords.actHint[lang] },
      ],
    };
  },
  act: async (visit, { envelope, isPlayed }, sent) => {
    for (const field of new FormReader(sent.form).rows('member').map((row) => `${row}email`))
      if (!(await mayInvite(visit, sent.form.text(field).toLowerCase())))
        return refuse({ field, code: 'DEMO_ADDRESS' } as const);
    return constituteCommittee(actionContextOf(visit), envelope, sent, isPlayed);
  },
  refusals,
});

export const agendaForm = actScreens({
  load: async (visit) => {
    const { envelope, committee } = await load(visit, manages);
    const files = committee ? await committeeFiles(actionContextOf(visit), envelope, committee) : [];
    // A form sent twice finds the meeting that it created. Its date and time must still be read the same way.
    const sentMeeting = visit.request.method === 'POST' && (await visit.form()).text('day') !== '';
    return { envelope, committee, sentMeeting, files: files.filter((one) => one.hearing === 'waiting') };
  },
  page: (visit, { envelope, committee, sentMeeting, files }) => {
    const { lang } = visit;
    const w = inLang(committeeWords, lang);
    const draft = draftOf(committee);
    const questions = files.map(
      ({ proposal, title, beneficiary }): Question => ({
        kind: 'tick',
        name: `file-${proposal.id}`,
        label: `${title}, ${beneficiary}, ${formatAmount(proposal.cents, lang)}`,
      }),
    );
    const meeting: Question[] = [
      {
        kind: 'day',
        name: 'day',
        label: w.day,
        hint: `${noticeText(visit, 'notice')} ${noticeText(visit, 'earliest')}`,
      },
      { kind: 'hour', name: 'hour', label: w.hour },
      { kind: 'text', name: 'place', label: w.place },
    ];
    const hint = draft ? `${w.joinsDraft} ${w.counting}` : w.counting;
    const whyNone = committee ? w.noFiles : refusals.NO_COMMITTEE[lang];
    return {
      title: w.refer,
      lead: w.referLead,
      crumbs: committeeCrumbs(envelope, lang),
      closed: files.length === 0 ? whyNone : null,
      hidden: { draft: draft?.id ?? '' },
      values: { hour: '14:30', ...Object.fromEntries(questions.map((one) => [one.name, 'yes'])) },
      questions: [
        { kind: 'group', name: 'agenda', label: w.files, hint, questions },
        ...(draft && !sentMeeting ? [] : meeting),
      ],
    };
  },
  act: (visit, { envelope }, sent) => putOnSitting(actionContextOf(visit), envelope, sent, agendaItem),
  refusals,
});

export const namingForm = actScreens({
  load: async (visit) => {
    const { envelope, committee } = await loadForOperator(visit);
    const hidden = await hiddenFromDemo(visit);
    const seated = committee ? await unnamedMembers(visit.ctx, committee) : [];
    return { envelope, seated: seated.filter((one) => !hidden.has(one.personId)) };
  },
  page: ({ lang }, { envelope, seated }) => {
    const w = inLang({ ...fundingWords, ...committeeWords }, lang);
    const choices = seated.map((one) => ({
      value: one.personId,
      // The address first: a long name, which the secretariat types, would push it out of sight.
      label: `${one.email ?? w.unknown}, ${one.name ?? w.unknown}`,
    }));
    return {
      title: w.nameMember,
      lead: w.nameLead,
      crumbs: committeeCrumbs(envelope, lang),
      closed: seated.length === 0 ? w.allNamed : null,
      questions: [
        { kind: 'picker', name: 'person', label: w.member, choices },
        { kind: 'text', name: 'capacity', label: w.capacity, hint: w.capacityHint },
        { kind: 'tick', name: 'presides', label: w.takesChair },
        { kind: 'text', name: 'act', label: w.namingAct },
      ],
    };
  },
  act: async (visit, { envelope }, sent) => {
    await stopIfHidden(visit, sent.form.text('person'));
    return nameMember(actionContextOf(visit), envelope, sent);
  },
  refusals,
});

export const revocationForm = actScreens({
  load: async (visit) => {
    const { envelope, committee } = await loadForOperator(visit);
    const hidden = await hiddenFromDemo(visit);
    const named = namedAt(committee?.namings ?? [], visit.ctx.now()).filter(
      (one) => !hidden.has(one.personId),
    );
    const ids = named.map((one) => one.personId);
    return { envelope, named, names: await personCards(visit.ctx, ids) };
  },
  page: ({ lang }, { envelope, named, names }) => {
    const w = inLang({ ...fundingWords, ...committeeWords }, lang);
    const choices = named.map((one) => ({
      value: one.personId,
      label: `${names.get(one.personId)?.name ?? w.unknown}, ${one.capacity}`,
    }));
    return {
      title: w.revoke,
      lead: w.revokeLead,
      crumbs: committeeCrumbs(envelope, lang),
      closed: named.length === 0 ? w.noneNamed : null,
      questions: [
        { kind: 'picker', name: 'person', label: w.member, choices },
        { kind: 'text', name: 'act', label: w.revokingAct, hint: w.revokingHint },
      ],
    };
  },
  act: async (visit, { envelope }, sent) => {
    await stopIfHidden(visit, sent.form.text('person'));
    return revokeNaming(actionContextOf(visit), envelope, sent);
  },
  refusals,
});

async function stopIfHidden(visit: Visit, personId: string): Promise<void> {
  if ((await hiddenFromDemo(visit)).has(personId)) throw new Stop('NOT_FOUND');
}

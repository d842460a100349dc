import { untypedCorrectionScreens } from '#evidence/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { memberName } from '../model/member-list.rules.ts';
import { addressOf, sittingCrumbs } from '../sittings/request.page.ts';
import { adoptMinutes, correctAdoption } from './adoption.actions.ts';
import { adoptionKind, signatureField, voteFields, votesOf } from './adoption.rules.ts';
import { memberBy } from './build.rules.ts';
import { recordRefusals, recordWords } from './messages.ts';
import { findMinutes, type LaterSitting, listLaterSittings } from './queries.ts';
import { keptSittingOf } from './request.page.ts';

/** /conseil/seances/:slug/proces-verbal/approbation: which later sitting adopted the minutes, and how. */
export const adoptionForm: ActScreens = actScreens({
  load: async (visit) => {
    const sitting = await keptSittingOf(visit, 'minutes.adopt');
    const { life } = await findMinutes(visit.ctx, sitting);
    const version = life.versions.at(-1)?.version;
    if (version === undefined || (life.adoption !== null && visit.request.method !== 'POST'))
      throw new Stop('NOT_FOUND');
    return { sitting, version, later: await listLaterSittings(visit.ctx, sitting) };
  },
  page: (visit, { sitting, version, later }) => {
    const { lang } = visit;
    const w = inLang(recordWords, lang);
    return {
      title: w.adoptTitle,
      lead: w.adoptLead(version),
      button: w.adopt,
      crumbs: sittingCrumbs(visit, sitting, [
        { path: addressOf(sitting, '/proces-verbal'), label: w.draftMinutes },
      ]),
      before: later.length === 0 && <Notice kind="warning" text={w.noLater} />,
      hidden: { version: String(version) },
      questions: adoptionQuestions(lang, later),
    };
  },
  act: async (visit, { sitting }, { form, once }) => {
    const votes = votesOf(form);
    if (!votes.ok) return votes;
    return await adoptMinutes(visit.ctx, visit.viewer, {
      slug: sitting.slug,
      version: Number(form.text('version')),
      adoptingSlug: form.text('adopting'),
      corrections: form.text('corrections') || null,
      votes: votes.value,
      once,
    });
  },
  refusals: recordRefusals,
});

function adoptionQuestions(lang: Lang, later: readonly LaterSitting[]): Question[] {
  const w = inLang(recordWords, lang);
  const choices = later.map((one) => ({
    value: one.slug,
    label: `${one.title[lang]}, ${formatDay(one.openedAt, lang)}`,
  }));
  return [
    { kind: 'choice', name: 'adopting', label: w.adopting, choices, prompt: w.choose },
    {
      kind: 'long',
      name: 'corrections',
      label: w.corrections,
      hint: w.correctionsHint,
      lines: 6,
      optional: true,
    },
    { kind: 'note', name: 'votes', label: w.voteHint },
    ...voteFields.map((name): Question => ({ kind: 'number', name, label: w[name], optional: true })),
  ];
}

/** /conseil/seances/:slug/proces-verbal/correction: the adoption and the dates of the signatures, until publication. */
export const adoptionCorrection: ActScreens = untypedCorrectionScreens({
  load: async (visit) => {
    const sitting = await keptSittingOf(visit, 'minutes.adopt');
    const minutes = await findMinutes(visit.ctx, sitting);
    const adoption = found(minutes.life.adoption);
    const later = await listLaterSittings(visit.ctx, sitting);
    return { sitting, minutes, adoption, signatures: minutes.life.signatures, later };
  },
  page: (visit, { sitting, minutes, adoption, signatures, later }) => {
    const { lang } = visit;
    const w = inLang(recordWords, lang);
    const path = addressOf(sitting, '/proces-verbal');
    const member = memberBy(minutes.record);
    const isPublished = minutes.state === 'published';
    const dates = signatures.map(
      (one): Question => ({
        kind: 'day',
        name: signatureField(one),
        label: w.signedOn(
          memberName(member(one.seatId), lang),
          one.capacity === 'president' ? w.chairing : w.secretary,
        ),
      }),
    );
    return {
      record: { kind: adoptionKind, id: sitting.id, title: recordWords.adoptTitle, listedOn: path },
      crumbs: sittingCrumbs(visit, sitting, [{ path, label: w.minutes }]),
      lead: isPublished ? undefined : w.correctAdoptionLead,
      closed: isPublished ? w.adoptionFinal : null,
      withdrawable: false,
      questions: [...adoptionQuestions(lang, later), ...dates],
      saved: {
        adopting: adoption.by.slug,
        corrections: adoption.corrections ?? '',
        ...Object.fromEntries(voteFields.map((name) => [name, String(adoption.votes?.[name] ?? '')])),
        ...Object.fromEntries(signatures.map((one) => [signatureField(one), one.signedOn])),
      },
    };
  },
  act: ({ ctx, viewer }, shown, request) => correctAdoption(ctx, viewer, shown, request),
  refusals: { ...recordRefusals, MINUTES_PUBLISHED: recordWords.adoptionFinal },
});

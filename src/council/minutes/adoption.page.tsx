import { inLang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { addressOf } from '../sittings/request.page.ts';
import { type Adoption, adoptMinutes } from './adoption.actions.ts';
import type { RecordRefused } from './checks.rules.ts';
import { recordRefusals, recordWords } from './messages.ts';
import { findMinutes, listLaterSittings } from './queries.ts';
import { keptSittingOf, recordCrumbs } from './request.page.ts';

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
    const choices = later.map((one) => ({
      value: one.slug,
      label: `${one.title[lang]}, ${formatDay(one.openedAt, lang)}`,
    }));
    return {
      title: w.adoptTitle,
      lead: w.adoptLead(version),
      button: w.adopt,
      crumbs: recordCrumbs(visit, sitting, [
        { path: addressOf(sitting, '/proces-verbal'), label: w.draftMinutes },
      ]),
      before: later.length === 0 && <Notice kind="warning" text={w.noLater} />,
      hidden: { version: String(version) },
      questions: [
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
        ...names.map((name): Question => ({ kind: 'number', name, label: w[name], optional: true })),
      ],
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

const names = ['for', 'against', 'abstain'] as const;

/** The three numbers, or none: half a result is asked about, never completed. */
function votesOf(form: Form): Result<Adoption['votes'], RecordRefused> {
  const given = names.filter((name) => form.text(name) !== '');
  if (given.length === 0) return { ok: true, value: null };
  const wrong = given.filter((name) => !/^\d{1,3}$/.test(form.text(name)));
  const missing = names.filter((name) => form.text(name) === '');
  const refusals: RecordRefused[] = [
    ...wrong.map((field) => ({ field, code: 'VOTES_INVALID' as const })),
    ...missing.map((field) => ({ field, code: 'VOTES_INCOMPLETE' as const })),
  ];
  if (refusals.length > 0) return { ok: false, refusals };
  const [inFavour = 0, against = 0, abstain = 0] = names.map((name) => Number(form.text(name)));
  return { ok: true, value: { for: inFavour, against, abstain } };
}

import { inLang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { ok } from '#kit/base/result.ts';
import { civilDay, formatHour } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { fieldScreens, type WithValues } from '#kit/fields/field-form.ts';
import type { ActPage } from '#kit/forms/act-screens.tsx';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { assemblyOfOrganisation } from '../assemblies/queries.ts';
import { refusalsIn } from '../core/form.rules.ts';
import { convocationNotice } from '../law/notice.rules.ts';
import type { NoticeType, ProfileName } from '../law/profile.rules.ts';
import { type Draft, hasCarriedItem } from '../model/draft.rules.ts';
import { type DraftFault, type PlanTyped, plannedFor } from './form.rules.ts';
import { preparationWords } from './messages.ts';
import { draftCrumbs, draftOf, preparationPath } from './request.page.ts';
import { draftSitting, replanSitting } from './sitting.actions.ts';
import { type PlanAnswers, planFields } from './sitting-fields.component.ts';

export interface PlanPage extends Omit<ActPage, 'questions' | 'saved' | 'values'> {
  readonly profile: ProfileName;
  /** What the form starts with; null for a new sitting. */
  readonly draft:
    | (Pick<Draft, 'titleFr' | 'titleEn' | 'venue' | 'place' | 'urgencyReason' | 'notice'> & {
        readonly plannedAt: Date | null;
      })
    | null;
  /** A second convocation is nothing else: its kind is not asked. */
  readonly kinds: readonly NoticeType[];
}

interface PlanAct {
  load(visit: Visit): Promise<PlanPage>;
  /** Answers the slug of the draft. */
  act(
    visit: Visit,
    given: { slug: string; plan: PlanTyped; once: string },
  ): Promise<Result<string, DraftFault>>;
  /** Where the same form sent twice leads, if not back. */
  readonly repeated?: string;
}

/** A form for the title, day, hour, place and kind of convocation of a sitting. It leads to the draft. */
export function planScreens({ load, act, repeated }: PlanAct): ActScreens {
  return fieldScreens({
    load,
    fields: (visit, { profile, kinds }) =>
      planFields(kinds, preparationWords.dayHint[visit.lang](earliest(visit, profile, kinds))),
    page: pageOf,
    act: async (visit, _page, { values: { schedule, ...answers }, once }) => {
      const plan = { ...answers, ...plannedFor(schedule) };
      const done = await act(visit, { slug: visit.params['slug'] ?? '', plan, once });
      if (done.ok) return ok(preparationPath(done.value));
      return repeated && done.refusals.some((one) => one.code === 'ALREADY_DONE') ? ok(repeated) : done;
    },
    refusals: refusalsIn(preparationWords),
    next: (path: string) => path,
  });
}

function pageOf({ lang }: Visit, { draft, kinds, ...shown }: PlanPage): WithValues<ActPage, PlanAnswers> {
  const planned = draft?.plannedAt;
  const only = kinds.length === 1 ? kinds[0] : undefined;
  return {
    button: preparationWords.create[lang],
    ...shown,
    hidden: only && { notice: only },
    saved: {
      titleFr: draft?.titleFr,
      titleEn: draft?.titleEn,
      schedule: {
        day: planned ? civilDay(planned) : '',
        hour: planned ? formatHour(planned, 'fr') : '',
        venue: draft?.venue ?? 'hall',
        place: draft?.place ?? '',
      },
      notice: kinds.find((kind) => kind === draft?.notice) ?? only ?? 'first',
      urgencyReason: draft?.urgencyReason,
    },
  };
}

/** The first lawful day, so that nobody has to count. */
function earliest(visit: Visit, profile: ProfileName, kinds: readonly NoticeType[]): string {
  const w = inLang(preparationWords, visit.lang);
  const second = kinds.includes('second');
  const today = civilDay(visit.ctx.now());
  const days = { sent: today, sitting: today, newItems: 0 };
  const { earliest: day } = convocationNotice({ profile, notice: second ? 'second' : 'first', ...days });
  const said = formatPartialDate(day, visit.lang);
  return second ? w.daySecond(said) : w.dayFirst(said);
}

/** /conseil/seances/nouvelle: the secretariat begins a sitting. */
export const newSittingForm: ActScreens = planScreens({
  load: newSittingPage,
  act: (visit, { plan, once }) => draftSitting(visit.ctx, visit.viewer, { plan, once }),
});

/** /conseil/seances/:slug/preparation/seance: the date, the place, the kind of convocation. */
export const replanForm: ActScreens = planScreens({
  load: planPage,
  act: async (visit, given) => {
    const done = await replanSitting(visit.ctx, visit.viewer, given);
    return done.ok ? ok(given.slug) : done;
  },
});

async function newSittingPage(visit: Visit): Promise<PlanPage> {
  const w = inLang(preparationWords, visit.lang);
  const assembly = found(await assemblyOfOrganisation(visit.ctx, visit.viewer.acting?.organisationId ?? ''));
  return {
    title: w.newTitle,
    lead: w.newLead,
    kicker: assembly.name,
    crumbs: [{ path: '/conseil/seances', label: w.sittings }],
    profile: assembly.profile,
    draft: null,
    kinds: ['first', 'urgent'],
  };
}

async function planPage(visit: Visit): Promise<PlanPage> {
  const w = inLang(preparationWords, visit.lang);
  const draft = await draftOf(visit);
  const kinds =
    draft.follows !== null && hasCarriedItem(draft) ? (['second'] as const) : (['first', 'urgent'] as const);
  return {
    title: w.editPlan,
    lead: w.newLead,
    kicker: draft.assembly.name,
    crumbs: draftCrumbs(visit, draft),
    profile: draft.assembly.profile,
    draft,
    kinds,
    button: w.save,
  };
}

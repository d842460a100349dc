import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import type { OnlineRegister } from '#sirene/public.ts';
import { findActor } from '../actors/actor.queries.ts';
import { MatchCandidates } from './candidates.component.tsx';
import { type AddUnitRefusal, addUnit } from './decisions.actions.ts';
import { isHeard, matchingCrumbs, postedText } from './layout.page.tsx';
import { OnlineAsking, OnlineHeard } from './online.component.tsx';
import { onlineForm } from './online.page.ts';
import { answeredOnline, heardUnits } from './online.queries.ts';
import { unitLinkWords, unitRefusals } from './units.messages.ts';

const fieldOf: Readonly<Record<AddUnitRefusal, string | null>> = {
  NOTHING_CHOSEN: 'siren',
  TWO_UNITS: 'siren',
  SIREN_KEY_WRONG: 'siren',
  NOT_IN_REFERENCE: 'siren',
  ALREADY_LINKED: 'siren',
  NOT_A_UNIT_STANDS: null,
  FROM_UNREAD: 'from',
  UNTIL_UNREAD: 'until',
  DATES_REVERSED: 'until',
};

const unitForm = declareForm<{ slug: string; hasCandidates?: boolean }, AddUnitRefusal, string>({
  load: ({ params: { slug = '' } }) => ({ slug }),
  form: ({ lang }, { slug, hasCandidates }) => {
    const w = inLang(unitLinkWords, lang);
    const label = hasCandidates ? w.otherSiren : w.siren;
    return {
      path: `/acteurs/${slug}/unites`,
      questions: [
        { kind: 'text', name: 'siren', label, hint: w.sirenHint, width: 'medium', maxlength: 20 },
        { kind: 'date', name: 'from', label: w.fromDate, hint: w.dateHint, optional: true },
        { kind: 'date', name: 'until', label: w.untilDate, hint: w.dateHint, optional: true },
      ],
      button: w.save,
    };
  },
  act: async ({ ctx, viewer }, { slug }, { form, once }) => {
    const done = await addUnit(ctx, viewer, {
      slug,
      typed: form.text('siren'),
      chosen: form.text('entendue'),
      from: form.text('from'),
      until: form.text('until'),
      once,
    });
    if (done.ok) return done;
    return refuse(
      ...done.refusals.map((one) => (typeof one === 'string' ? { code: one, field: fieldOf[one] } : one)),
    );
  },
  refusals: unitRefusals,
  back: (_, { slug }) => `/acteurs/${slug}#unites`,
});

/** /acteurs/:slug/unites: links a legal unit, with the dates of the link. Only `ask` calls the online register. */
export function unitScreens(register: OnlineRegister | null): Record<'show' | 'post' | 'ask', Screen> {
  const asking = onlineForm(register, 'further_unit');
  const show = async (visit: Visit): Promise<Response> => {
    const { lang, ctx } = visit;
    const w = inLang(unitLinkWords, lang);
    const { slug = '' } = visit.params;
    const { actor } = found(await findActor(ctx, slug));
    const heard = await heardUnits(ctx, slug);
    const online = heard === null ? null : await answeredOnline(ctx, heard, new Set());
    const hasCandidates = online !== null && online.units.length > 0;
    const chosen = await postedText(visit, 'entendue');
    const candidates = hasCandidates && (
      <div id="candidats">
        <MatchCandidates visit={visit} candidates={[]} online={online} chosen={chosen} name="entendue" />
      </div>
    );
    return page(visit, {
      title: w.addTitle(actor.name),
      heading: { lead: w.addLead },
      crumbs: matchingCrumbs(visit, { path: `/acteurs/${slug}`, label: actor.name }),
      body: (
        <>
          {online !== null && isHeard(visit) && <OnlineHeard visit={visit} candidates={[]} online={online} />}
          <section>
            <unitForm.Form visit={visit} thing={{ slug, hasCandidates }} intro={candidates} />
          </section>
          <OnlineAsking
            visit={visit}
            Form={asking.Form}
            host={register?.host ?? null}
            actor={actor}
            list="to_review"
            candidates={[]}
            online={online}
          />
        </>
      ),
    });
  };
  return { show, post: unitForm.postOn(show), ask: asking.postOn(show) };
}

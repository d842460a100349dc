import { inLang } from '#kit/base/i18n.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { preparationWords } from '../agenda/messages.ts';
import type { PlanPage } from '../agenda/plan.page.ts';
import { planScreens } from '../agenda/plan.page.ts';
import { draftOf } from '../agenda/request.page.ts';
import { sittingCrumbs, sittingOf } from '../sittings/request.page.ts';
import { leftWithoutQuorum } from './checks.rules.ts';
import { cancellationWords } from './messages.ts';
import { conveneAnew, reconveneSitting } from './reconvene.actions.ts';

/** /conseil/seances/:slug/nouvelle-date: from a cancelled sitting to another one. */
export const newDateForm: ActScreens = planScreens({
  load: newDatePage,
  act: (visit, given) => conveneAnew(visit.ctx, visit.viewer, given),
});

async function newDatePage(visit: Visit): Promise<PlanPage> {
  const { lang } = visit;
  const w = inLang({ ...preparationWords, ...cancellationWords }, lang);
  const before = await draftOf(visit);
  const sitting = await sittingOf(visit);
  return {
    title: w.anewTitle,
    lead: w.anewLead,
    kicker: sitting.assembly.name,
    crumbs: sittingCrumbs(visit, sitting),
    before:
      sitting.state === 'cancelled' ? (
        <section class="panel" aria-labelledby="taken-up">
          <h2 class="panel-title" id="taken-up">
            {w.anewItems}
          </h2>
          <ul>
            {sitting.items.map((item) => (
              <li key={item.id}>
                {w.item(item.rank)}
                {lang === 'fr' ? ' : ' : ': '}
                {item.title[lang]}
              </li>
            ))}
          </ul>
        </section>
      ) : (
        <Notice kind="warning" text={w.NOT_CANCELLED} />
      ),
    profile: before.assembly.profile,
    draft: { ...before, plannedAt: null },
    kinds: before.follows === null ? ['first', 'urgent'] : ['second'],
  };
}

/** /conseil/seances/:slug/seconde-convocation: from a sitting that missed its quorum to the second one. */
export const secondConvocationForm: ActScreens = planScreens({
  load: secondConvocationPage,
  act: (visit, given) => reconveneSitting(visit.ctx, visit.viewer, given),
  repeated: '/conseil/seances',
});

async function secondConvocationPage(visit: Visit): Promise<PlanPage> {
  const w = inLang(preparationWords, visit.lang);
  const before = await draftOf(visit);
  const sitting = await sittingOf(visit);
  const left = leftWithoutQuorum(sitting);
  return {
    title: w.secondTitle,
    lead: w.secondLead,
    kicker: sitting.assembly.name,
    crumbs: sittingCrumbs(visit, sitting),
    before:
      left.length === 0 ? (
        <Notice kind="warning" text={w.NOTHING_LEFT} />
      ) : (
        <section class="panel" aria-labelledby="left">
          <h2 class="panel-title" id="left">
            {w.secondItems}
          </h2>
          <ul>
            {left.map((item) => (
              <li key={item.id}>
                {w.fromItem(item.rank)}
                {visit.lang === 'fr' ? ' : ' : ': '}
                {item.title[visit.lang]}
              </li>
            ))}
          </ul>
        </section>
      ),
    profile: before.assembly.profile,
    draft: {
      ...before,
      titleFr: preparationWords.secondName.fr(before.titleFr),
      titleEn: before.titleEn === null ? null : preparationWords.secondName.en(before.titleEn),
      plannedAt: null,
    },
    kinds: ['second'],
  };
}

import { inLang } from '#kit/base/i18n.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { acceptRepeat } from '../core/form.rules.ts';
import { conducts } from '../sittings/conduct.rules.ts';
import { addressOf, sittingCrumbs, sittingOf } from '../sittings/request.page.ts';
import { convocationRefusals, convocationWords, urgencyWords } from './messages.ts';
import { findConvocation } from './queries.ts';
import { ruleUrgency } from './urgency.actions.ts';

const rulings = ['accepted', 'postponed_in_part', 'postponed'] as const;

/** /conseil/seances/:slug/urgence: the council rules on the urgency of its convocation, at the opening. */
export const rulingForm: ActScreens = actScreens({
  load: async (visit) => {
    const sitting = await sittingOf(visit);
    if (!conducts(sitting, visit.viewer)) throw new Stop('NOT_FOUND');
    const convocation = found(await findConvocation(visit.ctx, sitting.id));
    if (convocation.notice !== 'urgent') throw new Stop('NOT_FOUND');
    return { sitting, reason: convocation.urgencyReason };
  },
  page: (visit, { sitting, reason }) => {
    const { lang } = visit;
    const w = inLang({ ...convocationWords, ...urgencyWords }, lang);
    const items = sitting.items
      .filter((item) => item.state === 'scheduled')
      .map(
        ({ rank, title }): Question => ({
          kind: 'tick',
          name: `rank-${rank}`,
          label: `${rank}. ${title[lang]}`,
        }),
      );
    return {
      kicker: sitting.title[lang],
      title: w.urgencyTitle,
      lead: w.urgencyLead,
      crumbs: sittingCrumbs(visit, sitting),
      before: (
        <dl class="facts">
          <Fact term={w.reason}>{reason}</Fact>
        </dl>
      ),
      questions: [
        { kind: 'long', name: 'account', label: w.account, lines: 4, maxlength: 2000 },
        {
          kind: 'choice',
          name: 'outcome',
          label: w.outcome,
          choices: rulings.map((value) => ({ value, label: w[value] })),
        },
        {
          kind: 'group',
          name: 'ranks',
          label: w.ranks,
          questions: items,
          when: { name: 'outcome', is: ['postponed_in_part'] },
        },
      ],
      button: w.rule,
    };
  },
  act: async ({ ctx, viewer }, { sitting }, { form, once }) =>
    acceptRepeat(
      await ruleUrgency(ctx, viewer, {
        slug: sitting.slug,
        outcome: rulings.find((one) => one === form.text('outcome')) ?? null,
        account: form.text('account').slice(0, 2000),
        ranks: ranksOf(form),
        once,
      }),
    ),
  refusals: convocationRefusals,
  next: (_done, { viewer }, { sitting }) =>
    addressOf(sitting, viewer.acting?.role === 'council_secretariat' ? '/secretariat' : '/bureau'),
});

/** One box per item, named by its rank: `rank-3`. */
function ranksOf(form: Form): number[] {
  return Object.keys(form.values).flatMap((name) => {
    const rank = /^rank-(\d{1,3})$/.exec(name)?.[1];
    return rank === undefined ? [] : [Number(rank)];
  });
}

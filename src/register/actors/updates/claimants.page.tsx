import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { toOne } from '#kit/forms/mailed.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { answerClaimant } from './claimants.actions.ts';
import { claimantWords } from './claimants.messages.ts';
import { findClaimant, listClaimants } from './claimants.queries.ts';

export const claimantsPath = '/territoire/liens-personnels';

/** GET /territoire/liens-personnels */
export const showClaimants: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(claimantWords, lang);
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    crumbs: directoryCrumbs(visit.lang),
    body: (
      <>
        <PagedTable
          visit={visit}
          id="liens"
          caption={w.title}
          hideCaption
          empty={{ title: w.empty, text: w.emptyHint }}
          rows={await listClaimants(ctx, ctx.now())}
          columns={[
            {
              head: w.email,
              cell: (one) => <a href={visit.href(`${claimantsPath}/${one.id}`)}>{one.email}</a>,
            },
            { head: w.profile, cell: (one) => <bdi>{one.name}</bdi> },
            { head: w.state, cell: (one) => w[one.state] },
            { head: w.expiresOn, cell: (one) => formatDay(one.expiresAt, lang) },
          ]}
        />
        <p class="muted">{w.confirmation}</p>
      </>
    ),
  });
};

/** /territoire/liens-personnels/:id */
export const claimantForm: ActScreens = actScreens({
  load: async ({ ctx, params }: Visit) => found(await findClaimant(ctx, params['id'] ?? '', ctx.now())),
  page: (visit, { slug, name, email, state }) => {
    const w = inLang(claimantWords, visit.lang);
    return {
      title: w.check,
      lead: w.checkLead,
      crumbs: [{ path: claimantsPath, label: w.title }],
      before: (
        <dl class="facts">
          <Fact term={w.profile}>
            <a href={visit.href(`/acteurs/${slug}`)}>{name}</a>
          </Fact>
          <Fact term={w.email}>{email}</Fact>
          <Fact term={w.state}>{w[state]}</Fact>
        </dl>
      ),
      questions: [
        { kind: 'choice', name: 'answer', label: w.question, choices: choicesOf({ yes: w.yes, no: w.no }) },
      ],
      button: w.save,
    };
  },
  mails: toOne,
  act: async ({ ctx, viewer }, { id }, { form, once }) => {
    const read = new FormReader(form);
    const answer = read.result(read.choice('answer', ['yes', 'no']));
    return answer.ok ? answerClaimant(ctx, viewer, { id, confirmed: answer.value === 'yes', once }) : answer;
  },
  refusals: {},
});

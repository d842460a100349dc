import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { answerClaimant } from '#register/actors/updates/claimants.actions.ts';
import { claimantWords } from '#register/actors/updates/claimants.messages.ts';
import { claimantsPath } from '#register/actors/updates/claimants.page.tsx';
import {
  type Claimant,
  listClaimants,
  unconfirmedClaimantCount,
} from '#register/actors/updates/claimants.queries.ts';
import type { Decided, Done } from './actions.ts';
import { inboxWords } from './messages.ts';
import { type Origin, unlessRepeated } from './origin.page.ts';
import { reopenClaimant } from './reopen.actions.ts';

async function answer(
  { ctx, viewer }: Visit,
  id: string,
  confirmed: boolean,
  once: string,
): Done<Decided<string>> {
  const done = await answerClaimant(ctx, viewer, { id, confirmed, once });
  return done.ok ? ok({ receipt: id }) : done;
}

/** The holders of a personal link whose address proves nothing. */
export const claimants: Origin<Claimant, string> = {
  id: 'personnes',
  refusals: {},
  count: (ctx) => unconfirmedClaimantCount(ctx, ctx.now()),
  rows: async (ctx) => (await listClaimants(ctx, ctx.now())).filter((one) => one.state === 'unconfirmed'),
  countMailed: (_, rows) => rows.length,
  item: ({ id, name, email }, lang) => ({
    id,
    name,
    subject: inboxWords.personalLink[lang],
    from: email,
    day: null,
  }),
  version: (row) => row.id,
  show: async ({ lang, href }, { slug, email, expiresAt }) => {
    const w = inLang(claimantWords, lang);
    return {
      slug,
      effect: `${w.question} ${w.checkLead}`,
      lines: [{ label: w.state, held: w.unconfirmed, proposed: w.by_team }],
      facts: [
        [w.email, email],
        [w.expiresOn, formatDay(expiresAt, lang)],
      ],
      more: (
        <p>
          <a href={href(claimantsPath)}>{inboxWords.allLinks[lang]}</a>
        </p>
      ),
    };
  },
  accept: (visit, [{ id }], { once }) => answer(visit, id, true, once),
  refuse: (visit, [{ id }], { once }) => answer(visit, id, false, once),
  undo: async ({ ctx }, id) => unlessRepeated(await reopenClaimant(ctx, id)),
};
